/**
 * Builds a chart's network messages and lock holders from the events that programs emit with `sys.show`.
 *
 * A flight is a message on its way between two hosts. A hold is a period in which a process has a lock. It lasts until
 * its session ends (without a session, until the process exits) or the run does. A later annotation cuts it short if
 * the holder `gives` the lock back, or any process `takes` it.
 */

import { messageFromNotes, render } from '../base/errors/message.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { Flight, Hold, RunChart } from '../result/chart.ts';
import type { ClusterModel } from '../scenario/cluster-model.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import { DIAGRAM_TAG, type DiagramAnnotation } from '../simulator/host/records/diagram.ts';
import { hostOfLane } from '../simulator/kernel/host-lanes.ts';
import type { Annotation, TraceRecord } from '../simulator/kernel/trace.ts';

export interface DiagramSources {
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  readonly endMs: number;
  annotations(): readonly Annotation[];
}

/** An annotation of `sys.show`, with names for its words. */
interface DiagramEvent {
  readonly verb: DiagramAnnotation[1];
  readonly timeMs: number;
  readonly lane: number;
  readonly host: string;
  readonly role: string;
  /** As `lane/pid`. */
  readonly process: string;
  readonly peerOrLock: string;
  readonly textOrSession: string;
  readonly words: readonly string[];
}

/** For an event kind that ends a session, returns the name of the field with the session's id. */
export function endedSessionField(kind: string, registry: Registry): string | undefined {
  return registry.events.get(kind)?.definition.ends;
}

export function buildMessagesAndLocks(
  trace: readonly TraceRecord[],
  { cluster, registry, endMs, annotations }: DiagramSources,
): Pick<RunChart, 'flights' | 'holds'> {
  const flights: Flight[] = [];
  const locks = new LockHistory(endTimes(trace, registry), endMs);

  for (const annotation of annotations()) {
    const event = toDiagramEvent(annotation, cluster);
    if (!event) continue;

    if (event.verb === 'takes') locks.take(event);
    else if (event.verb === 'gives') locks.giveBack(event);
    // The host has reached its limit of annotations, so its releases would go unseen.
    else if (event.verb === 'full') locks.releaseAllOfHost(event);
    else {
      const flight = toFlight(event, cluster);
      if (flight) flights.push(flight);
    }
  }

  return { flights: flights.sort((a, b) => a.fromMs - b.fromMs), holds: locks.holds };
}

function toDiagramEvent(
  { time, lane, words }: Annotation,
  { hosts }: ClusterModel,
): DiagramEvent | undefined {
  if (words[0] !== DIAGRAM_TAG) return undefined;

  const [, verb, peerOrLock, textOrSession, role, pid] = words as DiagramAnnotation;
  const host = hostOfLane(hosts, lane)!.name;
  const timeMs = time / 1_000;
  const process = `${lane}/${pid}`;
  return { verb, timeMs, lane, host, role, process, peerOrLock, textOrSession, words };
}

/** Undefined if the peer is no host of the cluster. */
function toFlight(event: DiagramEvent, cluster: ClusterModel): Flight | undefined {
  const { host, timeMs } = event;
  const peer = resolveHostName(event.peerOrLock, cluster, host);
  if (peer === undefined) return undefined;

  const isOutgoing = event.verb === 'to';
  const travelMs = cluster.network.latency / 1_000;
  const [from, to] = isOutgoing ? [host, peer] : [peer, host];
  const fromMs = isOutgoing ? timeMs : timeMs - travelMs;

  const text = messageFromNotes(event.words, event.textOrSession);
  return render({ from, to, text, fromMs, toMs: fromMs + travelMs });
}

class LockHistory {
  readonly holds: Hold[] = [];
  /** By lock: the last period in which it was held, and the event that began it. */
  private readonly latest = new Map<string, { hold: { toMs: number }; taken: DiagramEvent }>();

  constructor(
    private readonly endTimesMs: ReadonlyMap<string, readonly number[]>,
    private readonly runEndMs: number,
  ) {}

  take(event: DiagramEvent): void {
    const { peerOrLock: lock, host, role, timeMs } = event;
    this.release(lock, timeMs);

    const toMs = Math.max(timeMs, this.endOfHolderMs(event) ?? this.runEndMs);
    const hold = { lock, host, role, fromMs: timeMs, toMs };
    this.holds.push(hold);
    this.latest.set(lock, { hold, taken: event });
  }

  giveBack({ peerOrLock: lock, process, timeMs }: DiagramEvent): void {
    if (this.latest.get(lock)?.taken.process === process) this.release(lock, timeMs);
  }

  releaseAllOfHost({ lane, timeMs }: DiagramEvent): void {
    for (const [lock, { taken }] of this.latest) {
      if (taken.lane === lane) this.release(lock, timeMs);
    }
  }

  private release(lock: string, timeMs: number): void {
    const hold = this.latest.get(lock)?.hold;
    if (hold) hold.toMs = Math.min(hold.toMs, timeMs);
  }

  private endOfHolderMs({
    textOrSession: session,
    process,
    timeMs,
  }: DiagramEvent): number | undefined {
    if (session) return this.endTimesMs.get(session)?.[0];
    // Pids are reused after a reboot, so ignore exits that precede this event.
    return this.endTimesMs.get(process)?.find((exitMs) => exitMs >= timeMs);
  }
}

/** Maps each session id, and each process as `lane/pid`, to the times at which it ended, in milliseconds. */
function endTimes(
  trace: readonly TraceRecord[],
  registry: Registry,
): ReadonlyMap<string, number[]> {
  const ends = new Map<string, number[]>();
  for (const { kind, lane, pid, data, time } of trace) {
    const field = endedSessionField(kind, registry);
    if (field === undefined && kind !== EVENT_KIND.exited) continue;
    const processOrSession = field === undefined ? `${lane}/${pid}` : String(data[field]);
    ends.set(processOrSession, [...(ends.get(processOrSession) ?? []), time / 1_000]);
  }
  return ends;
}

/** Resolves a short name, FQDN or IP address to a cluster host's name. Loopback addresses resolve to `localHost`. */
function resolveHostName(
  name: string,
  { hosts }: ClusterModel,
  localHost: string,
): string | undefined {
  if (name === 'localhost' || name.startsWith('127.')) return localHost;
  const exactMatch = hosts.find((host) =>
    [host.name, host.address, ...(host.aliases ?? [])].includes(name),
  );
  return (exactMatch ?? hosts.find((host) => host.name === name.split('.')[0]))?.name;
}
