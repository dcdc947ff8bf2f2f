/** Selects the calls that an interactive client asks for. */

import { unique } from '../../base/util/lists.ts';
import type { CallLog } from '../../result/call-log.ts';
import { type CallFilter, filterCalls } from '../../trace/calls/filter.ts';
import { type FoldedCall, foldCalls } from '../../trace/calls/fold.ts';

export interface RecentCalls {
  /** In the order of their last calls. */
  readonly folds: readonly FoldedCall[];
  /** The number of folds before these. */
  readonly earlier: number;
  /** The methods of all calls, also of those that do not match. */
  readonly methods: readonly string[];
  readonly dropped: CallLog['dropped'];
}

export function recentCalls(
  { calls, dropped }: CallLog,
  filter: CallFilter,
  count: number,
): RecentCalls {
  const foldedCalls = foldCalls(filterCalls(calls, filter)).sort(
    (a, b) => a.last.startMs - b.last.startMs,
  );
  const earlier = Math.max(0, foldedCalls.length - count);
  const methods = unique(calls.map(({ method }) => method)).sort();
  return { folds: foldedCalls.slice(earlier), earlier, methods, dropped };
}
