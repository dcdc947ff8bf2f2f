/**
 * Finds the fault behind a time-out. It must be inferred, because a cut link or a stopped process
 * causes no event in the process that waits.
 */

import { maxBy } from '../../../core/base/util/lists.ts';
import { type ClusterPlan, faultLasts } from '../../../core/plugin/declarations/define.ts';
import type { Period } from '../../../core/plugin/declarations/workload.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { LinkRule } from '../../../core/simulator/host/network/links.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FaultState } from '../../../core/timeline/view/fault-state.ts';

/** The peer that a timed-out process waited for: a process, a port, or a host. */
interface Peer {
  readonly lane: number;
  readonly port: number | undefined;
  readonly pid: number | undefined;
}

/** A condition that can silence a peer: a lasting fault, a power loss, a stopped or dead process. */
interface Disturbance {
  readonly record: TraceRecord;
  endsAt: number;
}

export interface DisturbanceSources {
  readonly trace: readonly TraceRecord[];
  readonly registry: Registry;
  readonly cluster: ClusterPlan;
  readonly faultState: FaultState;
  programOf(record: TraceRecord): string;
}

/** How far to widen the time range searched for a cause, since a peer can stop responding before the timer starts. */
const SLACK_US = 2_000_000;

/** `m1`, `m1:2181` or `m1:2181/1003`. */
const HOST_PORT_PID = /^([^:/]+)(?::(\d+))?(?:\/(\d+))?$/;

const MAX_ROUND_TRIPS = 10;

export class TimeoutCauseFinder {
  private readonly disturbances: Disturbance[] = [];
  /** The disturbances that are still in effect at the end of the trace. Their `endsAt` is infinite. */
  private readonly ongoing = new Map<string, Disturbance>();
  /** A resource, such as a session -> the event at which it was last acquired. */
  private readonly holders = new Map<string, TraceRecord>();

  constructor(private readonly sources: DisturbanceSources) {
    for (const record of sources.trace) {
      const begun = disturbanceBegunBy(record, sources);
      if (begun) this.begin(begun, record);

      const ended = disturbanceEndedBy(record);
      if (ended) this.end(ended, record.time);

      const resourceField = sources.registry.events.get(record.kind)?.definition.holds;
      if (resourceField !== undefined)
        this.holders.set(formatResource(record.data[resourceField]), record);
    }
  }

  private begin(key: string, record: TraceRecord): void {
    const disturbance = { record, endsAt: Number.POSITIVE_INFINITY };
    this.ongoing.set(key, disturbance);
    this.disturbances.push(disturbance);
  }

  private end(key: string, timeUs: number): void {
    const disturbance = this.ongoing.get(key);
    if (disturbance) disturbance.endsAt = timeUs;
    this.ongoing.delete(key);
  }

  get lastFault(): TraceRecord | undefined {
    return [...this.ongoing.values()].findLast(({ record }) => isFault(record))?.record;
  }

  /** Whether this event began a condition that is still in effect, such as a fault or a power loss. */
  lasts(event: TraceRecord): boolean {
    return [...this.ongoing.values()].some(({ record }) => record === event);
  }

  /** The lanes of the hosts whose messages can reach one of `lanes` at this time, directly or through other hosts. */
  lanesConnectedTo(lanes: readonly number[], timeUs: number): Set<number> {
    const { cluster, faultState } = this.sources;
    const cuts = this.disturbances
      .filter(({ record, endsAt }) => record.time < timeUs && timeUs <= endsAt)
      .flatMap(({ record }) => (isFault(record) && faultState.linksOf.get(record.data.id)) || [])
      .filter(({ cut, ports }) => cut && ports.length === 0);

    const connected = new Set(lanes);
    // The loop also visits the lanes that it adds.
    for (const lane of connected) {
      const inboundCuts = cuts.filter(({ to }) => to.includes(this.hostOf(lane)));
      for (const { name, index } of cluster.hosts)
        if (!inboundCuts.some(({ from }) => from.includes(name))) connected.add(index);
    }
    return connected;
  }

  /** The event at which a process last acquired this resource, such as a session. */
  holderOf(name: string): TraceRecord | undefined {
    return this.holders.get(name);
  }

  /** Returns the role that listens on the port that the timed-out process was waiting for. */
  awaitedRole({ awaits: [name = ''] }: TraceRecord): string | undefined {
    const { cluster, registry } = this.sources;
    const peer = this.parsePeer(name);
    const host = peer?.port === undefined ? undefined : hostOfLane(cluster.hosts, peer.lane);
    return host?.roles.find(
      (role) => registry.roles.get(role)?.definition.port?.(host) === peer!.port,
    );
  }

  /** Returns the fault, power loss, pause or exit that caused a time-out; the latest if there are several. */
  causeOfTimeout(timeout: TraceRecord): TraceRecord | undefined {
    const silencers = timeout.awaits.flatMap((name) => {
      const peer = this.parsePeer(name);
      return (peer && this.silencerOf(peer, timeout)) ?? [];
    });
    return maxBy(silencers, ({ time }) => time);
  }

  /**
   * Finds what silenced the peer. Only if nothing has blocked its messages can it be another fault on its host.
   */
  private silencerOf(peer: Peer, timeout: TraceRecord): TraceRecord | undefined {
    const { time, data } = timeout;
    const from = time - Number(data.ms ?? 0) * 1_000 - SLACK_US;
    const inForce = this.disturbances.filter(
      ({ record, endsAt }) => record.time < time && endsAt > from,
    );

    const blocking = inForce.filter(({ record }) => this.isSilencer(record, peer, timeout));
    const candidates =
      blocking.length > 0 ? blocking : inForce.filter(({ record }) => this.touches(record, peer));
    return likeliestSilencer(candidates, peer, { from, to: time });
  }

  /** Whether the disturbance `record` prevented the peer's messages from reaching the process that timed out. */
  private isSilencer(record: TraceRecord, peer: Peer, timeout: TraceRecord): boolean {
    const { kind, lane, pid } = record;
    if (isFault(record)) return this.isCut(record.data.id, peer, timeout);
    if (kind === EVENT_KIND.poweredOff) return lane === peer.lane;
    // What remains is a pause or an exit. A process that was itself paused could not hear any peer.
    if (lane === timeout.lane && pid === timeout.pid) return true;
    if (lane !== peer.lane) return false;
    return peer.pid === undefined ? this.isAwaitedProgram(record, peer, timeout) : pid === peer.pid;
  }

  private isCut(fault: string, { lane, port }: Peer, timeout: TraceRecord): boolean {
    const { faultState } = this.sources;
    const [peerHost, waitingHost] = [this.hostOf(lane), this.hostOf(timeout.lane)];
    const rules = faultState.linksOf.get(fault) ?? [];
    return rules
      .filter((rule) => canCauseTimeout(rule, Number(timeout.data.ms ?? 0)))
      .some(({ from, to, ports }) => {
        const coversPort = ports.length === 0 || port === undefined || ports.includes(port);
        const coversLink = (sender: string, receiver: string) =>
          from.includes(sender) && to.includes(receiver);
        return (
          coversPort && (coversLink(peerHost, waitingHost) || coversLink(waitingHost, peerHost))
        );
      });
  }

  /** Whether the event is from the awaited program: the role on the peer's port or, with no port, the waiter's role. */
  private isAwaitedProgram(record: TraceRecord, { lane, port }: Peer, timeout: TraceRecord) {
    const program = this.sources.programOf(record);
    if (port === undefined) return program === this.sources.programOf(timeout);
    const host = hostOfLane(this.sources.cluster.hosts, lane);
    const role = this.sources.registry.roles.get(program)?.definition;
    return host !== undefined && role?.port?.(host) === port;
  }

  /** Whether `record` starts a non-network fault, such as a slow disk, on the peer's host. */
  private touches(record: TraceRecord, { lane }: Peer): boolean {
    if (!isFault(record)) return false;
    const { linksOf, touchedBy, injected } = this.sources.faultState;
    const { id } = record.data;
    // A wrong clock silences nobody, and a pause has its own event for each process that it stops.
    if (['clock', 'pause'].includes(injected.get(id)?.name ?? '')) return false;
    return !linksOf.has(id) && touchedBy.get(id)?.has(this.hostOf(lane)) === true;
  }

  private hostOf(lane: number): string {
    return hostOfLane(this.sources.cluster.hosts, lane)?.name ?? '';
  }

  /** A resource name, such as a session id, resolves to its holder. */
  private parsePeer(name: string): Peer | undefined {
    const holder = this.holders.get(name);
    if (holder) return { lane: holder.lane, port: undefined, pid: holder.pid };
    const [, host = '', port, pid] = HOST_PORT_PID.exec(name) ?? [];
    const peerHost = this.sources.cluster.hosts.find(
      (plan) => plan.name === host || plan.address === host,
    );
    const optionalNumber = (text: string | undefined) =>
      text === undefined ? undefined : Number(text);
    return (
      peerHost && { lane: peerHost.index, port: optionalNumber(port), pid: optionalNumber(pid) }
    );
  }
}

/** Returns a key that `disturbanceEndedBy` returns for the matching end. */
function disturbanceBegunBy(
  { kind, lane, pid, data }: TraceRecord,
  sources: DisturbanceSources,
): string | undefined {
  switch (kind) {
    case 'timeline/fault':
    case EVENT_KIND.fired:
      return lastsUntilHealed(data.id, sources) ? `fault/${data.id}` : undefined;
    case EVENT_KIND.poweredOff:
      return `power/${lane}`;
    case EVENT_KIND.stopped:
      return `stop/${lane}/${pid}`;
    case EVENT_KIND.exited:
      return data.signal === 'POWER' ? undefined : `exit/${lane}/${data.program}`;
    default:
      return undefined;
  }
}

function disturbanceEndedBy({ kind, lane, pid, data }: TraceRecord): string | undefined {
  switch (kind) {
    case 'timeline/healed':
      return `fault/${data.id}`;
    case EVENT_KIND.booted:
      return `power/${lane}`;
    case EVENT_KIND.continued:
      return `stop/${lane}/${pid}`;
    case EVENT_KIND.started:
      return `exit/${lane}/${data.program}`;
    default:
      return undefined;
  }
}

/** Returns the first disturbance that began during the wait, or else the last one before it. */
function likeliestSilencer(
  candidates: readonly Disturbance[],
  peer: Peer,
  wait: Period,
): TraceRecord | undefined {
  // Prefer disturbances that lasted until the timeout, since a shorter disturbance cannot explain it alone.
  const lasting = candidates.filter(({ endsAt }) => endsAt >= wait.to - SLACK_US);
  const suspects = (lasting.length > 0 ? lasting : candidates).map(({ record }) => record);

  // A later fault cannot silence a session's holder that has already exited.
  const [earliest] = suspects;
  const hasPeerExited = earliest?.kind === EVENT_KIND.exited && earliest.pid === peer.pid;
  if (peer.port === undefined && hasPeerExited) return earliest;

  return suspects.find(({ time }) => time >= wait.from) ?? suspects.at(-1);
}

/** Whether a link rule can cause a time-out. Added latency counts if a few round trips would exceed the time-out. */
export function canCauseTimeout(
  { cut, blocksNew, lossPpm, delayMs = 0, jitterMs = 0 }: LinkRule,
  timeoutMs: number,
): boolean {
  return (
    Boolean(cut || blocksNew || lossPpm) || MAX_ROUND_TRIPS * (delayMs + jitterMs) >= timeoutMs
  );
}

export function hasTimeoutAfter(events: readonly TraceRecord[], timeUs: number): boolean {
  return events.some(({ kind, time }) => kind === EVENT_KIND.timeout && time > timeUs);
}

/** Whether this event marks the start of a fault, either immediate or fired by a trigger. */
export function isFault(record: TraceRecord): record is RecordOf<'timeline/fault' | 'fault/fired'> {
  const { kind } = record;
  return kind === 'timeline/fault' || kind === EVENT_KIND.fired;
}

export function lastsUntilHealed(
  id: string,
  { faultState, registry }: Pick<DisturbanceSources, 'faultState' | 'registry'>,
): boolean {
  const fault = registry.faults.get(faultState.injected.get(id)?.name ?? '');
  return fault !== undefined && faultLasts(fault.definition);
}

/** Formats a resource's name for lookups. Bigint ids are formatted in hexadecimal. */
function formatResource(held: unknown): string {
  return typeof held === 'bigint' ? `0x${held.toString(16)}` : String(held);
}
