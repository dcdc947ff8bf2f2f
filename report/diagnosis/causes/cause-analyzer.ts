/**
 * Selects the events that explain a failure, starting from what failed: an operation, a daemon or an event.
 * Something that is stuck emits no event, so its chain continues with a blocked attempt or a broken role of its service.
 *
 * A chain runs backwards in time: it starts at the effect, and its last event is its root. A member is one daemon of a
 * role, and its `change` is its latest start, exit, pause, resumption or new state. A role is broken if it has no
 * leader or too few healthy members (role-health.ts). `end` is the time of the failure, in microseconds.
 */

import { msg } from '../../../core/base/errors/message.ts';
import { isSetupPath } from '../../../core/scenario/step-path.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import { isOfSilentPeer } from '../errors/error-text.ts';
import {
  type BlockedAttempt,
  blockedAttempts,
  retriedAttempt,
} from '../events/blocked-attempts.ts';
import { hasTimeoutAfter, isFault } from '../events/disturbances.ts';
import { type ChainPart, describeUnfinished, filesLostInPowerLoss } from '../events/explainer.ts';
import { findInjectedFaults, type InjectedFault } from '../events/injected-faults.ts';
import { STEP_KIND } from '../events/origins.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';
import { type DaemonStatus, isReachable, RoleHealth } from '../now/role-health.ts';

export interface Diagnosis {
  /** Chains of events. Each chain is the inferred cause of the previous chain. */
  readonly parts: readonly ChainPart[];
  /** Nothing ties the chain to the failed check, so it gives context but names no cause. */
  readonly isCircumstantial?: boolean;
  /** Stuck processes, whose logs may contain the reason. */
  readonly stuck?: readonly HostProgram[];
}

/** A daemon that does not become ready or take the lead, and the daemons that may hold it up. */
interface StuckDaemon {
  readonly member: DaemonStatus;
  /** The daemon itself. For a master, also the plugin's other masters on its host, as a NameNode needs its ZKFC. */
  readonly partners: readonly DaemonStatus[];
  /** All the plugin's masters if the role has no leader, and otherwise the partners. */
  readonly rivals: readonly DaemonStatus[];
  /** Empty unless the daemon is a worker. */
  readonly brokenMasterRoles: readonly string[];
}

/** A daemon counts as stuck only if its state had not changed for this long when the run failed. */
const MIN_STUCK_US = 1_000_000;

export class CauseAnalyzer {
  readonly faults: readonly InjectedFault[];
  private readonly health: RoleHealth;

  constructor(
    private readonly traceIndex: TraceIndex,
    private readonly end: number,
  ) {
    this.faults = findInjectedFaults(traceIndex);
    this.health = new RoleHealth(traceIndex, this.faults);
  }

  /**
   * Explains an event. A workload's count may be due to lost writes, and its other events are treated as operations. A
   * daemon's latest change stands for its current state, so the question is why it is in that state, or stuck there.
   * Any other event gets the chain of its direct causes.
   */
  diagnose(record: TraceRecord): Diagnosis {
    const { kind } = record;
    if (kind === WORKLOAD_KIND.verified || kind === WORKLOAD_KIND.measured)
      return this.withLostWrites({ events: [record] }, this.traceIndex.countedBy(record)?.time);
    if (this.traceIndex.sources.registry.workloads.has(this.traceIndex.programOf(record)))
      return this.diagnoseOperation(record);

    const member = this.health.member(this.traceIndex.actorOf(record));
    if (member?.change.time !== record.time || !this.traceIndex.changes.has(record))
      return this.withLostWrites(this.reactionChain(record));
    if (!this.isStuck(member)) return this.diagnoseState(record, member);

    // If a daemon of the same role has just gone down, diagnose that daemon instead.
    const recentlyDown = this.health
      .members(member.program)
      .find((candidate) => candidate.isDown && this.changedRecently(candidate));
    return recentlyDown ? this.diagnoseChange(recentlyDown.change) : this.diagnoseStuck(member);
  }

  /**
   * Diagnoses a failure with no associated event, starting from a broken role.
   * With `peers`, only their services count. `error` is what the failed command printed.
   */
  diagnoseCluster(peers?: readonly HostProgram[], error = ''): Diagnosis | undefined {
    const { registry } = this.traceIndex.sources;
    const calledPlugins = peers?.map(({ program }) => registry.roles.get(program)?.plugin);
    const plugins = registry.plugins.filter(({ name }) => calledPlugins?.includes(name) ?? true);
    const roles = plugins.flatMap(({ name }) => this.health.brokenRoles(name));
    return this.diagnoseBrokenRoles(roles, error);
  }

  /** The events that broke a service on which the program of `record` depends. They need not be its cause. */
  eventsOfDependencies(record: TraceRecord): TraceRecord[] {
    const roles = this.health.brokenDependencies(this.traceIndex.pluginOf(record));
    return this.diagnoseBrokenRoles(roles, '')?.parts.flatMap(({ events }) => events) ?? [];
  }

  /** Whether other steps have broken a role that the program of `record` needs, so that it might fail without `step` too. */
  isBrokenWithout(step: TraceRecord, record: TraceRecord): boolean {
    const { traceIndex, health } = this;
    const plugin = traceIndex.pluginOf(record);
    const roles = [...health.brokenRoles(plugin), ...health.brokenDependencies(plugin)];
    const endsAtOtherStep = (events: readonly TraceRecord[]) =>
      events.at(-1)?.kind === STEP_KIND && events.at(-1) !== step && this.isExplained(events);
    const isDownByOtherStep = ({ isDown, change }: DaemonStatus) =>
      isDown && endsAtOtherStep(traceIndex.origins.reactions(change));
    return roles.some(
      (role) =>
        (!health.isAuxiliary(role) && health.hasTooFewWithout(role, isDownByOtherStep)) ||
        (health.isLeaderless(role) && endsAtOtherStep(eventsAtRoot(this.diagnoseRole(role).parts))),
    );
  }

  /** A broken role explains why a client got no response, but not why a server rejected its request. */
  private diagnoseBrokenRoles(roles: readonly string[], error: string): Diagnosis | undefined {
    const wasRejected = error !== '' && !isOfSilentPeer(error);
    for (const role of roles) {
      const diagnosis = this.diagnoseRole(role);
      if (this.isExplained(eventsAtRoot(diagnosis.parts)))
        return { ...diagnosis, isCircumstantial: wasRejected || this.health.isAuxiliary(role) };
    }
    return undefined;
  }

  /** Whether the chain reaches a crash, a fault or a command, and not just the cluster's startup or a `heal` step. */
  private isExplained(events: readonly TraceRecord[]): boolean {
    const root = events.at(-1);
    if (events.some((event) => this.traceIndex.failed(event))) return true;
    if (root?.kind !== STEP_KIND) return false;
    const path = String(root.data.path);
    return !isSetupPath(path) && this.traceIndex.sources.stepAt(path)?.verb !== 'heal';
  }

  /** Explains why a daemon exited, was paused, or has just changed its state. */
  private diagnoseChange(record: TraceRecord): Diagnosis {
    const { traceIndex } = this;
    const hasError = traceIndex.exitedWithError(record);
    const directChain = { ...this.directCause(record), repeats: hasError ? 1 : 0 };
    const isCause = (event: TraceRecord) =>
      isFault(event) || (event !== record && traceIndex.failed(event));
    if (!hasError || directChain.events.some(isCause)) return { parts: [directChain] };
    // Keep only the daemon's own events. No fault or crash led to its error, and healthy peers do not explain it.
    const events = directChain.events.filter((event) =>
      traceIndex.isEventOf(event, traceIndex.actorOf(record)),
    );
    return { parts: [{ ...directChain, events }] };
  }

  /**
   * Explains a daemon's state. If the state is older than a fault, the events that led to it do not explain why it has
   * persisted, so the chain says that it is unchanged.
   */
  private diagnoseState(record: TraceRecord, member: DaemonStatus): Diagnosis {
    const diagnosis = this.diagnoseChange(record);
    const predatesFault = !member.isDown && this.faults.some(({ from }) => from >= record.time);
    if (!predatesFault || this.isExplained(eventsAtRoot(diagnosis.parts))) return diagnosis;
    const faulty = this.health.members(member.program).find(({ activeFault }) => activeFault);
    return {
      parts: [unchanged(member), ...this.faultOn(faulty ?? member)],
      isCircumstantial: true,
    };
  }

  private changedRecently({ change }: DaemonStatus): boolean {
    return this.end - change.time < MIN_STUCK_US;
  }

  private isStuck(member: DaemonStatus): boolean {
    return !this.changedRecently(member) && this.isWaiting(member);
  }

  /** Whether the daemon is running, but is not ready, or has not become the leader although its role has none. */
  isWaiting(daemon: HostProgram): boolean {
    const member = this.health.member(daemon);
    if (!member) return false;
    const { program, state, isDown } = member;
    const { standing = {}, states } =
      this.traceIndex.sources.registry.roles.get(program)!.definition;
    if (isDown) return false;
    if (state === undefined) return states.length > 0;
    return (
      standing[state] === 'seeks' ||
      (standing[state] !== 'leads' && this.health.isLeaderless(program))
    );
  }

  /**
   * Explains why a running daemon does not become ready or take the lead.
   *
   * The first of these explanations that exists is used:
   * 1. A blocked attempt that a rival retried, such as fencing.
   * 2. One of `possibleObstacles`, if its root differs from that in 3.
   * 3. The chain behind the daemon's or a partner's last change.
   * 4. A mere suspicion.
   */
  private diagnoseStuck(member: DaemonStatus): Diagnosis {
    const daemon = this.withRelatedDaemons(member);
    const { partners, rivals } = daemon;
    const finalState = unchanged(member);

    for (const rival of rivals) {
      const attempt = !rival.isDown && retriedAttempt(this.traceIndex, rival);
      if (attempt) return { parts: [finalState, this.partOf(attempt)], stuck: [rival] };
    }

    const lastChange = this.firstExplainedChange([member, ...partners]);
    for (const parts of this.possibleObstacles(daemon)) {
      const events = eventsAtRoot(parts);
      const hasOtherRoot = events.at(-1) !== lastChange?.events.at(-1);
      if (this.isExplained(events) && hasOtherRoot)
        return { parts: [finalState, ...parts], stuck: partners };
    }
    if (!lastChange)
      return { parts: [finalState, ...this.suspectedObstacle(daemon)], stuck: partners };

    const startsAtDaemon = lastChange.events[0] === member.change;
    return {
      parts: startsAtDaemon ? [lastChange] : [finalState, lastChange],
      stuck: lastChange.events.some(isFault) ? [] : partners,
    };
  }

  private withRelatedDaemons(member: DaemonStatus): StuckDaemon {
    const { health } = this;
    const plugin = this.traceIndex.pluginOf(member.change);
    const isMaster = (role: string) => health.isMaster(role);

    const masters = health.mastersOf(plugin);
    const isWorker = !isMaster(member.program);
    const partners = isWorker ? [member] : masters.filter(({ lane }) => lane === member.lane);

    return {
      member,
      partners,
      rivals: health.isLeaderless(member.program) ? masters : partners,
      brokenMasterRoles: isWorker ? health.brokenRoles(plugin).filter(isMaster) : [],
    };
  }

  private firstExplainedChange(daemons: readonly DaemonStatus[]): ChainPart | undefined {
    return daemons
      .map(({ change }) => this.reactionChain(change))
      .find(({ events }) => this.isExplained(events));
  }

  /** Yields the chains behind whatever may hold the daemon up, the best first. Each is computed only on demand. */
  private *possibleObstacles({
    member,
    partners,
    brokenMasterRoles,
  }: StuckDaemon): Generator<readonly ChainPart[]> {
    for (const partner of partners) {
      if (partner.isDown) yield this.diagnoseChange(partner.change).parts;
    }
    for (const role of brokenMasterRoles) yield this.diagnoseRole(role).parts;
    for (const daemon of [member, ...partners])
      yield this.lastBlockedAttempt(daemon, member.change.time);
    yield this.faultOn(member);
  }

  /** A broken master role, even if nothing explains why it is broken, or else a fault on an unreachable rival. */
  private suspectedObstacle({
    rivals,
    brokenMasterRoles: [brokenRole],
  }: StuckDaemon): readonly ChainPart[] {
    if (brokenRole) return this.diagnoseRole(brokenRole).parts;

    const unreachable = rivals.find((rival) => rival.activeFault && !isReachable(rival));
    return unreachable ? this.faultOn(unreachable) : [];
  }

  /**
   * Explains a role, which must be broken. Starts from a reachable member that has not taken the vacant lead, or else
   * one that is down, or else one with a fault. In each case, the member that changed last is chosen.
   */
  private diagnoseRole(role: string): Diagnosis {
    const members = this.health.members(role).sort((a, b) => b.change.time - a.change.time);
    const contender = members.find(
      (member) => isReachable(member) && this.health.isLeaderless(role),
    );
    if (contender) return this.diagnoseStuck(contender);
    const unavailable =
      members.find(({ isDown }) => isDown) ?? members.find(({ activeFault }) => activeFault)!;
    if (unavailable.isDown) return this.diagnoseChange(unavailable.change);
    return { parts: this.faultOn(unavailable) };
  }

  /**
   * Explains why an operation failed or still waits, or why a workload makes no progress.
   *
   * Tries the operation's own chain, then the client's last blocked attempt, then the service's broken roles. An
   * inferred cause is dropped if it involves a timeout that expired only after the operation had failed.
   */
  private diagnoseOperation(record: TraceRecord): Diagnosis {
    const { traceIndex, health } = this;
    const client = traceIndex.actorOf(record);
    const brokenRoles = health.brokenRoles(traceIndex.pluginOf(record));
    const words = describeUnfinished(record);
    const operationChain = words ? { events: [record], words } : this.reactionChain(record);
    const stuck = words ? [client] : [];
    if (this.isExplained(operationChain.events)) return { parts: [operationChain] };

    const blocked = this.lastBlockedAttempt(client, (traceIndex.beginOf(record) ?? record).time);
    const cause = this.isExplained(eventsAtRoot(blocked))
      ? { parts: blocked }
      : this.diagnoseBrokenRoles(brokenRoles, String(record.data.why ?? ''));
    // Keep only the client's events, since the server's work on a rejected operation is not a cause.
    const events = operationChain.events.filter((event) => traceIndex.isEventOf(event, client));
    const head = { ...operationChain, events };

    const hasFailedBefore =
      Boolean(record.data.why) &&
      cause?.parts.some((part) => hasTimeoutAfter(part.events, record.time));
    if (!cause || hasFailedBefore) return { ...this.withLostWrites(head), stuck };
    return { ...cause, parts: [head, ...cause.parts], stuck };
  }

  /** Adds to a chain without a fault the first power loss since `sinceUs` that destroyed unsynced writes. */
  private withLostWrites(chain: ChainPart, sinceUs = 0): Diagnosis {
    const loss = this.faults
      .flatMap(({ effects }) => effects)
      .find((effect) => effect.time >= sinceUs && filesLostInPowerLoss(effect).length > 0);
    if (!loss || chain.events.some(isFault)) return { parts: [chain] };
    const events = chain.events.filter(({ kind }) => kind !== STEP_KIND);
    return { parts: [{ ...chain, events }, this.reactionChain(loss)], isCircumstantial: true };
  }

  /**
   * Returns the chain of direct causes of an event, omitting round trips to the daemons of other plugins.
   *
   * For example, `ZKFC <- ZooKeeper <- the same ZKFC` loses the ZooKeeper events, unless one of them met an obstacle.
   */
  private reactionChain(record: TraceRecord): ChainPart {
    const events: TraceRecord[] = [];
    for (const event of this.traceIndex.origins.reactions(record)) {
      events.length -= this.roundTripLength(events, event);
      events.push(event);
    }

    return { events };
  }

  /** How many events at the end of `chain` are a mere round trip from the process of `next` back to it. */
  private roundTripLength(chain: readonly TraceRecord[], next: TraceRecord): number {
    const { traceIndex } = this;
    const lastVisit = chain.findLastIndex(
      ({ lane, pid }) => lane === next.lane && pid === next.pid,
    );
    const hasProcess = next.pid !== 0;
    if (!hasProcess || lastVisit < 0) return 0;

    const between = chain.slice(lastVisit + 1);
    const isRoundTrip = between.every(
      (event) =>
        traceIndex.pluginOf(event) !== traceIndex.pluginOf(next) &&
        !traceIndex.origins.obstacleOf(event),
    );
    return isRoundTrip ? between.length : 0;
  }

  /** Returns an event's causes. For a blocked daemon, follows what blocked it, not the request it was handling. */
  private directCause(record: TraceRecord): ChainPart {
    const { traceIndex } = this;
    const actor = traceIndex.actorOf(record);
    const chain = this.reactionChain(record);
    const outsideEvent = chain.events.find((event) => !traceIndex.isEventOf(event, actor));
    if (outsideEvent && traceIndex.disturbances.lasts(outsideEvent)) return chain;
    const blocked = blockedAttempts(traceIndex, actor, record.time).at(-1);
    return blocked?.attempt[0] === record ? this.partOf(blocked) : chain;
  }

  private lastBlockedAttempt(actor: HostProgram, since: number): ChainPart[] {
    const blocked = blockedAttempts(this.traceIndex, actor, since).at(-1);
    return blocked ? [this.partOf(blocked)] : [];
  }

  private partOf({ attempt, obstacle }: BlockedAttempt): ChainPart {
    const events = [...attempt, ...this.reactionChain(obstacle).events];
    return { events, repeats: attempt.length };
  }

  /** The chain from a daemon back to the fault that still affects it, if any. */
  private faultOn({ activeFault, lane }: DaemonStatus): ChainPart[] {
    if (!activeFault) return [];
    const effect = activeFault.effects.find((record) => record.lane === lane);
    return [effect ? this.reactionChain(effect) : { events: [activeFault.step] }];
  }
}

function unchanged({ change, state = 'starting' }: DaemonStatus): ChainPart {
  return { events: [change], words: msg`[still] is still ${state}` };
}

function eventsAtRoot(parts: readonly ChainPart[]): readonly TraceRecord[] {
  return parts.at(-1)?.events ?? [];
}
