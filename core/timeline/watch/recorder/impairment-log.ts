/**
 * Records what is wrong with the cluster when a check passes, and when each of those things ends.
 *
 * An impairment is an active fault, a daemon that is down or paused, or damage: a change that no daemon shows at once.
 * Damage to a host's data ends when a daemon starts there, and damage to a client when that process continues.
 */

import { unique } from '../../../base/util/lists.ts';
import type { HostPlan, ProcessView } from '../../../plugin/declarations/define.ts';
import { whyNotJoined } from '../../../plugin/matchers/joined.ts';
import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import { hostOfLane } from '../../../simulator/kernel/host-lanes.ts';
import type { RecordOf } from '../../../simulator/kernel/trace.ts';
import { isSignalEvent } from '../../assertions/signal-events.ts';
import { type ClusterAtCheck, type DaemonExit, type Impairment, NEVER } from '../record.ts';
import type { StepLog } from './step-log.ts';
import type { WatchContext } from './watch-context.ts';

type OpenImpairment = { -readonly [K in keyof Impairment]: Impairment[K] };

interface Daemon {
  readonly host: HostPlan;
  readonly role: string;
}

export class ImpairmentLog {
  readonly crashes: DaemonExit[] = [];
  readonly faultChangesUs: number[] = [];
  readonly daemonStartsUs: number[] = [];
  /** By fault id. */
  private readonly faults = new Map<string, OpenImpairment>();
  /** By what will end each: `daemon LANE ROLE`, `data LANE` or `client LANE PID`. */
  private readonly ongoing = new Map<string, OpenImpairment>();
  /** The workloads and the Java programs that are no roles. */
  private readonly clientPrograms: Set<unknown>;
  private readonly last = {
    lastDamageUs: Number.NEGATIVE_INFINITY,
    lastTriggerUs: Number.NEGATIVE_INFINITY,
  };

  constructor(
    private readonly context: WatchContext,
    private readonly steps: StepLog,
  ) {
    const { timeline, registry } = context;
    this.clientPrograms = new Set(registry.workloads.keys());
    timeline.onDaemonDataChanged = (lane) => {
      if (steps.actions.length > 0) this.addDamage(dataKey(lane), timeline.now);
    };
    timeline.on(EVENT_KIND.started, (event) => this.onStart(event));

    timeline.on(EVENT_KIND.continued, (event) => this.onReturn(event));
    timeline.on(EVENT_KIND.stopped, (event) => this.onExitOrPause(event));
    timeline.on(EVENT_KIND.exited, (event) => this.onExitOrPause(event));
    timeline.on(EVENT_KIND.fired, () => {
      this.last.lastTriggerUs = timeline.now;
      this.faultChangesUs.push(timeline.now);
    });
    // A fault begins and ends without an event of a host.
    timeline.subscribe((event) => {
      if (!event) this.updateFaults();
    });
  }

  /** The impairments in the result are live objects, not copies: their `endedUs` is filled in when they end. */
  snapshot(): ClusterAtCheck {
    const { scenario, armed } = this.context;
    const daemons = scenario.cluster.hosts.flatMap((host) =>
      unique(this.rolesOn(host)).map((role) => ({ host, role })),
    );
    const down = daemons
      .filter((daemon) => this.isDown(daemon))
      .map((daemon) =>
        this.ongoing.getOrInsertComputed(daemonKey(daemon), () => ({
          kind: 'daemon' as const,
          endedUs: NEVER,
        })),
      );
    const damage = [...this.ongoing.values()].filter(({ kind }) => kind === 'damage');

    return {
      ...this.last,
      impairments: [...this.faults.values(), ...down, ...damage],
      isUnsettled: armed.size > 0 || daemons.some((daemon) => this.isStarting(daemon)),
      lastWaitUs: this.steps.lastWaitUs,
    };
  }

  private updateFaults(): void {
    const { faultState, timeline } = this.context;
    for (const id of faultState.active.keys())
      this.faults.getOrInsertComputed(id, () => {
        const step = this.steps.idsByPath.get(faultState.injected.get(id)?.path ?? '');
        return { kind: 'fault' as const, step, endedUs: NEVER };
      });
    for (const [id, impairment] of this.faults) {
      if (faultState.active.has(id)) continue;
      impairment.endedUs = timeline.now;
      this.faultChangesUs.push(timeline.now);
      this.faults.delete(id);
    }
  }

  private onStart(event: RecordOf<'process/started'>): void {
    const { program, jvm } = event.data;
    if (jvm && !this.context.registry.roles.has(program)) this.clientPrograms.add(program);
    if (!this.daemonOf(event)) return;
    this.daemonStartsUs.push(this.context.timeline.now);
    // A daemon that starts reads its data, so any damage to that shows now.
    this.endImpairment(dataKey(event.lane));
    this.onReturn(event);
  }

  private onReturn(event: RecordOf<'process/started' | 'process/continued'>): void {
    const daemon = this.daemonOf(event);
    if (!daemon) this.endImpairment(clientKey(event.lane, event.pid));
    else if (!this.isDown(daemon)) this.endImpairment(daemonKey(daemon));
  }

  /**
   * Handles an exit or a pause. A daemon that exits without a signal has crashed; its impairment is left to `snapshot`.
   * Any other process matters only if it is signalled during an action, which counts as damage.
   */
  private onExitOrPause(event: RecordOf<'process/exited' | 'process/stopped'>): void {
    const { scenario, timeline } = this.context;
    const daemon = this.daemonOf(event);
    if (daemon && !isSignalEvent(event))
      this.crashes.push({ timeUs: timeline.now, role: daemon.role, host: daemon.host.name });
    if (daemon || !isSignalEvent(event) || !this.steps.isActing) return;

    const { kind, lane, pid, data } = event;
    // Date the damage from the start of the action. A shutdown kills other processes after the daemons, so a check that
    // has seen the daemons exit would otherwise count as early.
    const { beganUs } = this.steps.actions.at(-1)!;
    const hasDaemons = this.rolesOn(hostOfLane(scenario.cluster.hosts, lane)).length > 0;
    // The session or lease of a killed client outlives it, whatever starts again.
    if (kind === EVENT_KIND.stopped || this.clientPrograms.has(data.program))
      this.addDamage(clientKey(lane, pid), beganUs);
    else if (data.signal !== 'POWER' || !hasDaemons) this.addDamage(dataKey(lane), beganUs);
  }

  private addDamage(key: string, timeUs: number): void {
    this.last.lastDamageUs = Math.max(this.last.lastDamageUs, timeUs);
    const damage = this.ongoing.getOrInsertComputed(key, () => ({
      kind: 'damage' as const,
      endedUs: NEVER,
    }));
    damage.damagedUs = timeUs;
  }

  private endImpairment(key: string): void {
    const impairment = this.ongoing.get(key);
    if (impairment) impairment.endedUs = this.context.timeline.now;
    this.ongoing.delete(key);
  }

  private rolesOn(host: HostPlan | undefined): readonly string[] {
    return host ? this.context.viewSources.members.daemonsOn(host) : [];
  }

  private daemonOf(
    event: RecordOf<'process/started' | 'process/exited' | 'process/stopped' | 'process/continued'>,
  ): Daemon | undefined {
    const { scenario, view } = this.context;
    const role = event.data.program ?? view.event(event).process;
    const host = hostOfLane(scenario.cluster.hosts, event.lane);
    return host && this.rolesOn(host).includes(role) ? { host, role } : undefined;
  }

  private isDown({ host, role }: Daemon): boolean {
    const running = this.context.view.running(role, host.name).filter(({ stopped }) => !stopped);
    return running.length < this.rolesOn(host).filter((placedRole) => placedRole === role).length;
  }

  private isStarting({ host, role }: Daemon): boolean {
    const { view, viewSources } = this.context;
    const { states = [], standing = {} } = viewSources.roles.get(role) ?? {};
    const isUnready = ({ state, published }: ProcessView) =>
      state === undefined
        ? states.length > 0
        : standing[state] === 'seeks' && state !== published.idleState;
    const world = this.context.stepView(this.context, 'membership');
    return view
      .running(role, host.name)
      .some((process) => isUnready(process) || whyNotJoined(process, world) !== undefined);
  }
}

function daemonKey({ host, role }: Daemon): string {
  return `daemon ${host.index} ${role}`;
}

function dataKey(lane: number): string {
  return `data ${lane}`;
}

function clientKey(lane: number, pid: number): string {
  return `client ${lane} ${pid}`;
}
