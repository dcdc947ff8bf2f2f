/** Adds a time-out to the trace: its label, the peers that it waited for, and the key that set it. */

import {
  english,
  messageFromNotes,
  messageToNotes,
  type Text,
  term,
} from '../../../base/errors/message.ts';
import type { DataOf } from '../../kernel/events.ts';
import type { Lane } from '../../kernel/lane.ts';
import type { RecordOf, TraceRecord } from '../../kernel/trace.ts';
import { EVENT_KIND } from '../kinds.ts';
import type { Process } from '../process/process.ts';
import type { AwaitedPeer, TimerOrigin } from '../system.ts';

/** A time-out, as the trace has it. */
export type Timeout = {
  readonly pid: number;
  readonly data: DataOf<'process/timed-out'> & { readonly key: string; readonly ms: number };
  readonly awaits: string[];
};

/** Marks the annotation of `sys.ranOut`, whose other words are the key and the amount. */
export const RAN_OUT_TAG = 'ran-out';

export function emitTimeout(lane: Lane, origin: TimerOrigin, ms: number, pid: number): void {
  const { data, awaits } = describeTimeout(origin, ms, pid);
  lane.emit(EVENT_KIND.timeout, data, pid, awaits);
}

/** The limit of a traced timeout. A user's plugin may have given it as a string, such as an environment variable. */
export function limitMsOf({ data }: RecordOf<'process/timed-out'>): number {
  return Number(data.ms);
}

/** What a traced timeout waited for, in the words of reports. Undefined if it has only a label. */
export function timeoutDescription({ awaits }: TraceRecord): Text | undefined {
  return messageFromNotes(awaits, '') || undefined;
}

/** The time-outs of a process that have not expired yet. A paused process waits for nothing. */
export function runningTimeouts({ timers, pid, stopped }: Process): Timeout[] {
  if (stopped) return [];
  return timers.all.flatMap(({ origin, ms }) =>
    origin && isAwaited(origin) ? describeTimeout(origin, ms, pid) : [],
  );
}

/** False for a timer that a program has left running, although it knows that the connection is closed. */
export function isAwaited({ awaits = [] }: TimerOrigin): boolean {
  const peers = [awaits].flat();
  const isKnownClosed = (peer: AwaitedPeer) =>
    typeof peer === 'object' && peer.state === 'closed' && peer.onError !== undefined;
  return peers.length === 0 || !peers.every(isKnownClosed);
}

export function describeTimeout(origin: TimerOrigin, ms: number, pid: number): Timeout {
  const { label, description, key = '', limitMs = ms, awaits = [] } = origin;
  const data = { label: english(label), key, ms: limitMs };
  const shown = typeof description === 'string' ? term(description) : description;
  return { pid, data, awaits: [...[awaits].flat().map(describePeer), ...messageToNotes(shown)] };
}

function describePeer(peer: AwaitedPeer): string {
  return String(typeof peer === 'object' && 'remoteProcess' in peer ? peer.remoteProcess : peer);
}
