/** Selects the queries that are watched. ../record.ts defines the terms. */

import type { RecordedCheck, WatchRecord } from '../record.ts';
import { pastSince } from './signals.ts';

/**
 * Whether the timeline ends with the query: nothing after it changes the cluster, or expects it to change. A heal only
 * tidies up, and must not hide that the query came too soon; the checks after it are about the heal.
 *
 * A command has no subject, so the judge could not tell whether a later step is about the same thing. In "jps lists the
 * DataNode, it is gone within a minute", the second step would have to excuse the first.
 */
export function isFinalQuery(query: RecordedCheck, { actions, checks }: WatchRecord): boolean {
  if (actions.slice(query.actionCount).some(({ isQuery, isHeal }) => !isQuery && !isHeal))
    return false;

  const healAt = actions.findIndex(({ isHeal }, at) => isHeal && at >= query.actionCount);
  const later = checks
    .slice(checks.indexOf(query) + 1)
    .filter(({ actionCount }) => healAt === -1 || actionCount <= healAt);
  return !later.some((check) => asksAgain(check, query) || hasSeenChange(check, query));
}

function asksAgain(later: RecordedCheck, { question }: RecordedCheck): boolean {
  return later.question === question;
}

function hasSeenChange(later: RecordedCheck, { passedUs }: RecordedCheck): boolean {
  // A metric grows with time, which is no change of the cluster.
  return !later.readsMeasure && pastSince(later, passedUs).includes(false);
}
