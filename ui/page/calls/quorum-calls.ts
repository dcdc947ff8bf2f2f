/** Finds the requests that one process sends to several servers of a role at once. */

import { groupBy, runsOf } from '../../../core/base/util/lists.ts';
import type { CallEntry } from './entries.ts';
import type { Lifeline } from './lifelines.ts';

/** Returns the calls of each quorum call. A client that tries one server after another makes none. */
export function findQuorumCalls(calls: readonly CallEntry[]): CallEntry[][] {
  const requests = calls.filter(({ isNotification }) => !isNotification);
  const byCaller = groupBy(
    requests,
    ({ from, callee }) => `${from.host} ${from.pid} ${callee.role}`,
  );
  return byCaller.flatMap(quorumCallsOfCaller);
}

function quorumCallsOfCaller(calls: readonly CallEntry[]): CallEntry[][] {
  const found: CallEntry[][] = [];
  /** Each server's latest part in a quorum call, with the index of that quorum call. */
  const latest = new Map<Lifeline, { readonly call: CallEntry; readonly index: number }>();
  const add = (call: CallEntry, index: number) => {
    found[index]!.push(call);
    latest.set(call.callee, { call, index });
  };

  // The caller continues once a majority has replied, but sends a slower server its next request only after that server
  // replies. Add such a late request to the quorum call that it belongs to.
  const joinLate = (call: CallEntry): boolean => {
    const previous = latest.get(call.callee);
    if (previous?.call.endMs !== call.startMs) return false;
    const next = found[previous.index + 1];
    if (!next || requestOf(next[0]!) !== requestOf(call)) return false;
    add(call, previous.index + 1);
    return true;
  };

  for (const simultaneous of runsOf(calls, ({ startMs }) => startMs)) {
    const fresh: CallEntry[] = [];
    for (const call of simultaneous) if (!joinLate(call)) fresh.push(call);
    for (const alike of groupBy(fresh, requestOf).filter(isFanOut)) {
      found.push([]);
      for (const call of alike) add(call, found.length - 1);
    }
  }

  return found;
}

function isFanOut(calls: readonly CallEntry[]): boolean {
  return calls.length > 1 && new Set(calls.map(({ callee }) => callee)).size === calls.length;
}

function requestOf({ protocol, method, paths }: CallEntry): string {
  return [protocol, method, ...paths].join(' ');
}
