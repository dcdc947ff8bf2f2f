/**
 * Builds one round of faults from steps that name their victims by state, and wait at the service's own pace.
 *
 * A round is a short sequence of related faults against one of the user's roles. A pattern in rounds.ts scripts it by
 * calling these methods, which append to `actions`; nothing runs yet. Times are multiples of the measured failover
 * time, and an "answer" is a response that a client receives.
 */

import type { FaultRandom } from '../../../core/plugin/declarations/storms.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { hostsWithRole, type OwnRole, type ScenarioUnderTest } from '../subject.ts';
import { untilState } from './fault-generator.ts';
import { ODDS } from './odds.ts';
import { drawFailovers, type Pace, untilAnswers } from './pace.ts';
import { type RoleUse, systemOf } from './role-use.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  type Plain,
  RESTART_DAEMONS_ACTION,
  type StormAction,
  untimed,
} from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';

/** The ways to take a daemon away from its peers. `cut-off` is a partition that leaves it with its clients. */
export type Loss = 'cut-off' | 'partition' | 'pause' | 'kill' | 'power-off';

export type Pattern = (round: Round) => void;

export const CRASHES: readonly Loss[] = ['kill', 'power-off'];
/**
 * The longest wait for an election, in multiples of the one measured failover. It leaves room because another failover
 * takes longer if its timeouts are random, or if an election has no winner.
 */
const MAX_FAILOVERS = 2.5;
const OFF_MS = 100;

export class Round {
  readonly actions: StormAction[] = [];
  /** Without a leader, two hosts of the role stand for the leader and its successor. */
  readonly leader: PreferredTarget;
  readonly successor: PreferredTarget;
  readonly follower: PreferredTarget;
  readonly followers: PreferredTarget;
  readonly all: PreferredTarget;

  constructor(
    private readonly subject: ScenarioUnderTest,
    private readonly pace: Pace,
    private readonly target: OwnRole,
    readonly random: RandomStream,
  ) {
    const { role, hosts, states, leads } = target;
    const { standing, rankIs } = subject.registry.roles.get(role)!.definition;
    const [firstHost, secondHost = firstHost] = random.shuffle(hosts);
    const hasLeader = leads !== undefined && states.includes(leads);
    const followerStates = hasLeader
      ? states.filter((state) => standing?.[state] === undefined)
      : [];
    this.leader = hasLeader ? { role, state: leads } : { role, host: firstHost };

    // A partitioned leader still claims to lead. Without a rank to tell it from its successor, select any leader.
    const successor = { ...this.leader, ...(rankIs === undefined && { count: 'any' as const }) };
    this.successor = hasLeader ? successor : { role, host: secondHost };
    this.follower =
      followerStates.length > 0
        ? { role, state: random.pick(followerStates) }
        : { role, host: secondHost };
    this.followers = { ...this.follower, count: 'each' };
    this.all = { role, count: 'each' };
  }

  get use(): RoleUse {
    return this.target.use;
  }

  /** The hosts of the systems that the role depends on. `withOwn` includes the role's own system. */
  storageHosts({ withOwn }: { readonly withOwn: boolean }): string[] {
    const { registry } = this.subject;
    const targetSystem = systemOf(this.target.role, registry);
    const systems = this.use.systems.filter((system) => withOwn || system !== targetSystem);
    return hostsWithRole(this.subject, (role) => systems.includes(systemOf(role, registry)!));
  }

  drawMs(minFailovers: number, maxFailovers: number): number {
    return drawFailovers(this.pace, minFailovers, maxFailovers, this.random);
  }

  wait(minFailovers: number, maxFailovers: number): void {
    this.actions.push(createWaitAction(this.drawMs(minFailovers, maxFailovers)));
  }

  untilAnswers(min: number, max = min): void {
    this.actions.push(untilAnswers(this.pace, this.random.int(min, max)));
  }

  untilElected(): void {
    if (this.leader.state === undefined) return this.wait(0.5, 1.5);
    this.actions.push({ step: untilState(this.leader, MAX_FAILOVERS * this.pace.failoverMs) });
  }

  /** Injects a fault that lasts until it is healed, unless the rules of the storms forbid its kind. */
  inject(kind: string, target: PreferredTarget, draw?: (random: FaultRandom) => Plain): void {
    this.actions.push(...this.fault(kind, target, draw));
  }

  /** Turns the power off and on, and starts the daemons. Other faults go on. */
  reboot(target: PreferredTarget): void {
    for (const fault of this.fault('power-off', target)) {
      const step = { ...fault.step, for: `${OFF_MS}ms` };
      this.actions.push({ ...fault, step }, createWaitAction(2 * OFF_MS), RESTART_DAEMONS_ACTION);
    }
  }

  /** Injects a fault of any kind with the options that it draws itself, or runs a command. */
  injectAny(target: PreferredTarget): void {
    const [kind] = this.subject.generator.pickKinds(this.random);
    if (kind) this.inject(kind, target);
  }

  /** Takes the target away in one of these ways, chosen at random. Does nothing if the rules forbid them all. */
  lose(target: PreferredTarget, ways: readonly Loss[] = ODDS.round.loss): void {
    const { kinds } = this.subject.generator;
    const allowed = ways.filter((way) => kinds.includes(way === 'cut-off' ? 'partition' : way));
    const way = allowed.length > 0 ? this.random.pick(allowed) : undefined;
    if (way === 'cut-off') this.partition(target, this.hostsWith({ daemons: true }));
    else if (way === 'partition' && ODDS.round.partitionIsComplete(this.random))
      this.inject(way, target, (random) => ({ between: [random.host(), 'rest'] }));
    else if (way) this.inject(way, target);
  }

  /** Cuts the clients off from a daemon, so that they turn to the others. */
  hideFromClients(target: PreferredTarget): void {
    this.partition(target, this.hostsWith({ daemons: false }));
  }

  /** Makes each `fsync` take a part of a failover. A role whose disk cannot be slowed gets slow links instead. */
  slowDisk(target: PreferredTarget): void {
    const { isReal, generator } = this.subject;
    const canSlowDown = this.use.usesDisk && (!isReal || generator.kinds.includes('disk'));
    if (!canSlowDown) return this.slowLinks(target);

    const micros = this.drawMs(0.03, this.random.pick([0.2, 0.6])) * 1_000;
    const factor = Math.max(2, Math.round(micros / Math.max(1, this.subject.cluster.disk.fsync)));
    this.inject('disk', target, (random) => ({ host: random.host(), is: 'slow', factor }));
  }

  /** Delays the packets between a daemon and its peers, by so little that their calls still succeed. */
  slowLinks(target: PreferredTarget): void {
    const peers = this.hostsWith({ daemons: true });
    const delay = `${this.drawMs(0.02, 0.15)}ms`;
    this.inject('delay', target, (random) => ({ between: [random.host(), peers], by: delay }));
  }

  heal(): void {
    this.actions.push(HEAL_EVERYTHING_ACTION);
  }

  private partition(target: PreferredTarget, farSide: readonly string[]): void {
    if (farSide.length > 0)
      this.inject('partition', target, (random) => ({ between: [random.host(), farSide] }));
  }

  private hostsWith({ daemons }: { readonly daemons: boolean }): string[] {
    const { hosts } = this.subject.cluster;
    return hosts.flatMap(({ name, roles }) => {
      const hasDaemons = roles.length > 0;
      return hasDaemons === daemons ? name : [];
    });
  }

  private fault(kind: string, target: PreferredTarget, draw?: (random: FaultRandom) => Plain) {
    const { generator } = this.subject;
    const fault =
      generator.kinds.includes(kind) && generator.fault(kind, this.random, target, draw);
    return fault ? [untimed(fault)] : [];
  }
}
