/** Adds a time-out to the trace: its label, the peers that it waited for, and the key that set it. */

import { english, messageToNotes } from '../errors/message.ts';
import type { Lane } from '../kernel/lane.ts';
import { EVENT_KIND } from './kinds.ts';
import type { AwaitedPeer, TimerOrigin } from './system.ts';

export function emitTimeOut(lane: Lane, origin: TimerOrigin, ms: number, pid: number): void {
  const { label, key = '', limitMs = ms, awaits = [] } = origin;
  const peers = [awaits].flat().map(describePeer);
  const data = { label: english(label), key, ms: limitMs };
  lane.emit(EVENT_KIND.timeout, data, pid, [...peers, ...messageToNotes(label)]);
}

function describePeer(peer: AwaitedPeer): string {
  return String(typeof peer === 'object' && 'remoteProcess' in peer ? peer.remoteProcess : peer);
}
