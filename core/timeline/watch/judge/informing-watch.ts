/**
 * Selects the watch of a query that does not end the timeline, or that shows a job or a phase. Each costs a replay, so
 * only those get one that state a result and give a reason for doubt. ../record.ts defines the terms.
 */

import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import { LONG_WATCH_US, SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import { showsJobOrPhase } from './queries.ts';
import { isImpaired, selectWatch, type Watch } from './select-watch.ts';
import { hasWaited } from './waits.ts';

export function selectInformingWatch(
  query: RecordedCheck,
  record: WatchRecord,
  profile: WatchProfile,
): Watch | undefined {
  const watch = selectWatch(query, record, profile);
  if (watch.kind === 'none' || !query.statesResult) return undefined;

  if (showsJobOrPhase(record.actions[query.actionCount - 1]!))
    return { ...watch, kind: 'long', forUs: LONG_WATCH_US };
  if (!isImpaired(query)) return undefined;

  // After a wait, the query is about an impairment of that length, so it need not outlast the slowest timeout.
  return hasWaited({ check: query, record })
    ? { ...watch, kind: 'short', forUs: SHORT_WATCH_US }
    : watch;
}
