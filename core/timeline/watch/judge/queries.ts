/** The rules that apply only to queries. ../record.ts defines the terms. */

import { REPLAY_JITTER_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import { type Fall, pastSince } from './signals.ts';

/**
 * Whether the timeline ends with the query: no later step changes the cluster. A heal only tidies up, and must not hide
 * that the query came too soon.
 */
export function isFinalQuery({ actionCount }: RecordedCheck, { actions }: WatchRecord): boolean {
  return actions.slice(actionCount).every(({ isQuery, isHeal }) => isQuery || isHeal);
}

/** Queries in a row do not affect each other, so their watches share one replay, which stops after the last. */
export function actionCountAfterQueries(
  { actionCount }: RecordedCheck,
  { actions }: WatchRecord,
): number {
  const next = actions.findIndex(({ isQuery }, index) => index >= actionCount && !isQuery);
  return next === -1 ? actions.length : next;
}

/**
 * Whether a later step may expect the query's fall.
 *
 * A command has no subject, so this goes by time: the step passed when the query may already have been false, and has
 * either seen a change or stated a result on the same host. In "jps lists the DataNode, it is gone within a minute", the second step
 * excuses the first. It would not if the output of jps changed only ten minutes after that step.
 */
export function isFallExpected(
  query: RecordedCheck,
  { actions, checks }: WatchRecord,
  fall: Fall,
): boolean {
  const lastTrueUs = fall.lastTrueUs ?? fall.time;
  // The checks after a heal are about the heal.
  const healIndex = actions.findIndex(({ isHeal }, index) => isHeal && index >= query.actionCount);
  const hostsOf = ({ actionCount }: RecordedCheck) => actions[actionCount - 1]!.hosts;

  return checks.slice(checks.indexOf(query) + 1).some((later) => {
    if (healIndex !== -1 && later.actionCount > healIndex) return false;
    // A metric grows with time, which is no change of the cluster.
    if (!later.readsMeasure && pastSince(later, query.passedUs).includes(false))
      return later.passedUs + REPLAY_JITTER_US > lastTrueUs;

    const asksSameHost =
      later.statesResult && hostsOf(later).some((host) => hostsOf(query).includes(host));
    return asksSameHost && later.passedUs > lastTrueUs + REPLAY_JITTER_US;
  });
}
