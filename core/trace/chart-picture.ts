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

/** For an event kind that ends a session, returns the name of the field with the session's id. */
export function endedSessionField(kind: string, registry: Registry): string | undefined {
  return registry.events.get(kind)?.definition.ends;
}

export function buildMessagesAndLocks(
  trace: readonly TraceRecord[],
  { cluster, registry, endMs, annotations }: DiagramSources,
): Pick<RunChart, 'flights' | 'holds'> {
  const ends = endTimes(trace, registry);
  const travelMs = cluster.network.latency / 1_000;

  const flights: Flight[] = [];
  const holds: Hold[] = [];
  /** Lock name -> the last period in which it was held, and the holder as `lane/pid`. */
  const held = new Map<string, { readonly hold: { toMs: number }; readonly holder: string }>();
  const end = (lock: string, timeMs: number) => {
    const { hold } = held.get(lock) ?? {};
    if (hold) hold.toMs = Math.min(hold.toMs, timeMs);
  };

  for (const { time, lane, words } of annotations()) {
    if (words[0] !== DIAGRAM_TAG) continue;

    const [, verb, peerOrLock, textOrSession, role, pid] = words as DiagramAnnotation;
    const timeMs = time / 1_000;
    const host = hostOfLane(cluster.hosts, lane)!.name;
    const processKey = `${lane}/${pid}`;

    if (verb === 'to' || verb === 'from') {
      const peer = resolveHostName(peerOrLock, cluster, host);
      if (peer === undefined) continue;

      const [from, to] = verb === 'to' ? [host, peer] : [peer, host];
      const fromMs = verb === 'to' ? timeMs : timeMs - travelMs;
      flights.push(
        render({
          from,
          to,
          text: messageFromNotes(words, textOrSession),
          fromMs,
          toMs: fromMs + travelMs,
        }),
      );
    } else if (verb === 'full') {
      // The host has reached its limit of annotations. Its releases would go unseen, so end its holds here.
      for (const [lock, { holder }] of held) if (holder.startsWith(`${lane}/`)) end(lock, timeMs);
    } else if (verb === 'takes') {
      const lock = peerOrLock;
      const sessionId = textOrSession;
      end(lock, timeMs);

      // Pids are reused after a reboot, so ignore exits that precede this event.
      const releasedAt = sessionId
        ? ends.get(sessionId)?.[0]
        : ends.get(processKey)?.find((candidate) => candidate >= timeMs);
      const toMs = Math.max(timeMs, releasedAt ?? endMs);
      const hold = { lock, host, role, fromMs: timeMs, toMs };
      holds.push(hold);
      held.set(lock, { hold, holder: processKey });
    } else if (held.get(peerOrLock)?.holder === processKey) end(peerOrLock, timeMs);
  }

  return { flights: flights.sort((a, b) => a.fromMs - b.fromMs), holds };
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
    const what = field === undefined ? `${lane}/${pid}` : String(data[field]);
    ends.set(what, [...(ends.get(what) ?? []), time / 1_000]);
  }
  return ends;
}

/** Resolves a short name, FQDN or IP address to a cluster host's name. Loopback addresses resolve to `own`. */
function resolveHostName(name: string, { hosts }: ClusterModel, own: string): string | undefined {
  if (name === 'localhost' || name.startsWith('127.')) return own;
  const found = hosts.find((host) =>
    [host.name, host.address, ...(host.aliases ?? [])].includes(name),
  );
  return (found ?? hosts.find((host) => host.name === name.split('.')[0]))?.name;
}
