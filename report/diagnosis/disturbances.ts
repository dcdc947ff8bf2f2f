/**
 * Finds the fault behind a time-out. It must be inferred, because a cut link or a stopped process
 * causes no event in the process that waits.
 */

import { maxBy } from '../../core/base/util/lists.ts';
import { type ClusterPlan, faultLasts } from '../../core/plugin/declarations/define.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { LinkRule } from '../../core/simulator/host/network/links.ts';
import { hostOfLane } from '../../core/simulator/kernel/host-lanes.ts';
import type { RecordOf, TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FaultState } from '../../core/timeline/view/fault-state.ts';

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

const MAX_ROUND_TRIPS = 10;

export class TimeoutCauseFinder {
  private readonly all: Disturbance[] = [];
  /** The disturbances that are still in effect at the end of the trace. Their `endsAt` is infinite. */
  private readonly open = new Map<string, Disturbance>();
  /** A resource, such as a session -> the event at which it was last acquired. */
  private readonly holders = new Map<string, TraceRecord>();

  constructor(private readonly sources: DisturbanceSources) {
    const { open } = this;

    const begin = (key: string, record: TraceRecord) => {
      const disturbance = { record, endsAt: Number.POSITIVE_INFINITY };
      open.set(key, disturbance);
      this.all.push(disturbance);
    };

    const end = (key: string, { time }: TraceRecord) => {
      const disturbance = open.get(key);
      if (disturbance) disturbance.endsAt = time;
      open.delete(key);
    };

    for (const record of sources.trace) {
      const { kind, lane, pid, data } = record;
      if (isFault(record)) {
        if (lastsUntilHealed(record.data.id, sources)) begin(`fault/${data.id}`, record);
      } else if (kind === 'timeline/healed') end(`fault/${data.id}`, record);
      else if (kind === EVENT_KIND.poweredOff) begin(`power/${lane}`, record);
      else if (kind === EVENT_KIND.booted) end(`power/${lane}`, record);
      else if (kind === EVENT_KIND.stopped) begin(`stop/${lane}/${pid}`, record);
      else if (kind === EVENT_KIND.continued) end(`stop/${lane}/${pid}`, record);
      else if (kind === EVENT_KIND.exited && data.signal !== 'POWER') {
        begin(`exit/${lane}/${data.program}`, record);
      } else if (kind === EVENT_KIND.started) end(`exit/${lane}/${data.program}`, record);

      const { holds } = sources.registry.events.get(kind)?.definition ?? {};
      if (holds !== undefined) this.holders.set(formatResource(data[holds]), record);
    }
  }

  get lastFault(): TraceRecord | undefined {
    return [...this.open.values()].findLast(({ record }) => isFault(record))?.record;
  }

  /** Whether this event began a condition that is still in effect, such as a fault or a power loss. */
  lasts(event: TraceRecord): boolean {
    return [...this.open.values()].some(({ record }) => record === event);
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
    const found = timeout.awaits.flatMap((name) => {
      const peer = this.parsePeer(name);
      return (peer && this.silencerOf(peer, timeout)) ?? [];
    });
    return maxBy(found, ({ time }) => time);
  }

  /**
   * Returns the peer's first disturbance that began during the wait, or else its last disturbance before the wait.
   *
   * The first pass looks for disturbances that block the peer's messages (`isSilencer`). Only if there is none does the
   * second accept other faults on the peer's host (`touches`).
   */
  private silencerOf(peer: Peer, timeout: TraceRecord): TraceRecord | undefined {
    const { time, data } = timeout;
    const from = time - Number(data.ms ?? 0) * 1_000 - SLACK_US;
    const inForce = this.all.filter(({ record, endsAt }) => record.time < time && endsAt > from);
    for (const silences of [this.isSilencer, this.touches]) {
      const matching = inForce.filter(({ record }) => silences.call(this, record, peer, timeout));
      // Prefer disturbances that lasted until the time-out, since a shorter disturbance cannot explain it alone.
      const lasting = matching.filter(({ endsAt }) => endsAt >= time - SLACK_US);
      const suspects = lasting.length > 0 ? lasting : matching;
      // A later fault cannot silence a session's holder that has already exited.
      const [first] = suspects;
      if (
        peer.port === undefined &&
        first?.record.kind === EVENT_KIND.exited &&
        first.record.pid === peer.pid
      )
        return first.record;

      const began = suspects.find(({ record }) => record.time >= from);
      if (suspects.length > 0) return (began ?? suspects.at(-1))?.record;
    }

    return undefined;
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
    const [there, here] = [this.hostOf(lane), this.hostOf(timeout.lane)];
    const rules = faultState.linksOf.get(fault) ?? [];
    return rules
      .filter((rule) => canCauseTimeout(rule, Number(timeout.data.ms ?? 0)))
      .some(
        ({ from, to, ports }) =>
          (ports.length === 0 || port === undefined || ports.includes(port)) &&
          ((from.includes(there) && to.includes(here)) ||
            (from.includes(here) && to.includes(there))),
      );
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
    const id = record.data.id;
    // A wrong clock silences nobody, and a pause has its own event for each process that it stops.
    if (['clock', 'pause'].includes(injected.get(id)?.name ?? '')) return false;
    return !linksOf.has(id) && touchedBy.get(id)?.has(this.hostOf(lane)) === true;
  }

  private hostOf(lane: number): string {
    return hostOfLane(this.sources.cluster.hosts, lane)?.name ?? '';
  }

  /** Parses `m1`, `m1:2181` or `m1:2181/1003`. A resource name, such as a session id, resolves to its holder. */
  private parsePeer(name: string): Peer | undefined {
    const holder = this.holders.get(name);
    if (holder) return { lane: holder.lane, port: undefined, pid: holder.pid };
    const [, host = '', port, pid] = /^([^:/]+)(?::(\d+))?(?:\/(\d+))?$/.exec(name) ?? [];
    const found = this.sources.cluster.hosts.find(
      (plan) => plan.name === host || plan.address === host,
    );
    const number = (text: string | undefined) => (text === undefined ? undefined : Number(text));
    return found && { lane: found.index, port: number(port), pid: number(pid) };
  }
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
