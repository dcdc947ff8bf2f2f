/** The watch of a query, where it differs from that of a check. ../record.ts defines the terms. */

import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import { LONG_WATCH_US, REPLAY_JITTER_US, SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import type { Inquiry, Watched } from './inquiry.ts';
import { isFinalQuery } from './queries.ts';
import { watchInReplay } from './replays.ts';
import { isImpaired, type NoWatch, selectWatch, type Watch } from './select-watch.ts';
import type { Fall } from './signals.ts';
import { hasWaited } from './waits.ts';

/** A query in the middle of the timeline costs a replay, so it must state a result and give a reason for doubt. */
export function selectQueryWatch(
  query: RecordedCheck,
  record: WatchRecord,
  profile: WatchProfile,
): Watch | NoWatch | undefined {
  const watch = selectWatch(query, record, profile);
  const ifFinal = isFinalQuery(query, record) ? watch : undefined;
  if (watch.kind === 'none' || !query.statesResult) return ifFinal;

  const { shown = [] } = record.actions[query.actionCount - 1]!;
  if (shown.includes('job') || shown.includes('phase'))
    return { ...watch, kind: 'long', forUs: LONG_WATCH_US };
  if (ifFinal || !isImpaired(query)) return ifFinal;

  // After a wait, the query is about an impairment of that length, so it need not outlast the slowest timeout.
  return hasWaited({ check: query, record })
    ? { ...watch, kind: 'short', forUs: SHORT_WATCH_US }
    : watch;
}

/**
 * Whether a job that has succeeded has changed the query's result. Any output may depend on a job, so a replay omits
 * the jobs. It proves nothing if it lacks an impairment too, as when a fault aims at the host of a task.
 */
export function* isChangedByJob(watched: Watched, fall: Fall): Inquiry<boolean> {
  const { check, record } = watched;
  if (!fall.hasJobSucceeded) return false;

  const earlier = record.actions.slice(0, check.actionCount);
  const omitted = earlier.flatMap(({ startsJob, step }) => (startsJob ? step : []));
  const replayed = yield* watchInReplay(watched, fall.afterUs + REPLAY_JITTER_US, { omitted });

  const hasSameImpairments = earlier.every(({ step, hosts, stopped }, at) => {
    const impairs =
      stopped.length > 0 || check.cluster.impairments.some((one) => one.step === step);
    return !impairs || `${replayed.record?.actions[at]?.hosts}` === `${hosts}`;
  });
  return replayed.isComplete && !replayed.fall && hasSameImpairments;
}
