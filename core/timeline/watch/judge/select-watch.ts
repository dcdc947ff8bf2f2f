/**
 * Selects the watch of a check. It reads only what was known when the check passed, so the recorder can ask too.
 *
 * ../record.ts defines the terms: short and long watch, early, disruption and damage.
 */

import type { Truth } from '../../../base/util/truth.ts';
import type { UnwatchedReason } from '../../../result/watches.ts';
import { heldBeforeFault } from '../../../rules/vacuous/held-before-fault.ts';
import { tooSoon } from '../../../rules/vacuous/too-soon.ts';
import { didNotLast } from '../../../rules/watch/did-not-last.ts';
import { falseLater } from '../../../rules/watch/false-later.ts';
import type { WatchRules } from '../../../scenario/watch-levels.ts';
import { INSTANT_US, LONG_WATCH_US, SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import { isLastingQuery } from './queries.ts';
import { isDisruptionBefore, pastSince } from './signals.ts';
import { overlap } from './subjects.ts';

/** Listing one of these under a check's `without` declares that the check need not stay true. */
const LASTING_CHECK_CODES = [tooSoon.code, falseLater.code, didNotLast.code];

export interface Watch {
  readonly kind: 'short' | 'long';
  readonly forUs: number;
  /**
   * Set if the check has not reacted to the last disruption, and so may have passed before the disruption took effect.
   * The value is the most lenient `longWatch` rule that counts the check as early.
   */
  readonly early: WatchRules['longWatch'] | undefined;
  /** The check is early, but has been unknown for a while since the disruption or damage. */
  readonly wasUnknown?: boolean;
}

export interface NoWatch {
  readonly kind: 'none';
  readonly reason: UnwatchedReason;
}

export function selectWatch(
  check: RecordedCheck,
  record: WatchRecord,
  rules: WatchRules,
): Watch | NoWatch {
  const none = (reason: UnwatchedReason): NoWatch => ({ kind: 'none', reason });
  if (!followsAction(check, record)) return none('before-first-action');
  if (!check.isTooSoon && LASTING_CHECK_CODES.some((code) => check.excused.includes(code)))
    return none('excused');
  // The workloads have stopped before `eventually`, so its `for` has not been tested with them.
  if (check.forUs !== undefined && check.isFinal && record.hasWorkloads && rules.hasShortWatch)
    return { kind: 'short', forUs: check.forUs, early: undefined };
  if (hasOwnDuration(check, record)) return none('own-duration');

  const earliness = earlinessOf(check, record, rules);
  if (earliness.early && (rules.longWatch !== 'while-impaired' || isImpaired(check)))
    return { kind: 'long', forUs: LONG_WATCH_US, ...earliness };
  if (!rules.hasShortWatch) return none('level');
  return { kind: 'short', forUs: SHORT_WATCH_US, ...earliness };
}

/** A query is an action too, but gives no other query a reason to change. */
function followsAction({ owner, actionCount }: RecordedCheck, { actions }: WatchRecord): boolean {
  if (owner !== 'query') return actionCount > 0;
  return actions.slice(0, actionCount).some((action) => !isLastingQuery(action));
}

/** A group that goes on after its last action has said how long its `always` and `never` must hold. */
function hasOwnDuration(check: RecordedCheck, { actions }: WatchRecord): boolean {
  if (check.owner !== 'group') return check.forUs !== undefined;
  const { beganUs, endedUs, disruptedUs = beganUs } = actions[check.actionCount - 1]!;
  const { lastWaitUs } = check.cluster;
  // The last action may itself end with a `sleep`.
  const endsWithWait = lastWaitUs > disruptedUs && lastWaitUs + INSTANT_US >= endedUs;
  return endsWithWait || check.passedUs > endedUs + INSTANT_US;
}

/**
 * Returns the first of these rules by which the check is early, trying none beyond the level's `longWatch`:
 * - `too-soon`: its step has the note `check/too-soon`.
 * - `after-fault`: it has been true ever since the last disruption, and is not a group's `always` or `never`.
 * - `while-impaired`: it has not been false since the last disruption, or since the last damage.
 *
 * Disruptions and damage older than the long watch are ignored. A check without a recorded past counts as not having
 * reacted.
 */
function earlinessOf(
  check: RecordedCheck,
  record: WatchRecord,
  { longWatch }: WatchRules,
): Pick<Watch, 'early' | 'wasUnknown'> {
  if (check.isTooSoon) return { early: 'too-soon' };
  if (longWatch === 'too-soon' || check.excused.includes(heldBeforeFault.code))
    return { early: undefined };

  const isRecent = (timeUs: number) => check.passedUs - timeUs < LONG_WATCH_US;
  // A fault can make a check true at the instant at which it begins, so include the value just before that.
  const valuesSince = (timeUs: number) => pastSince(check, timeUs - 1);
  const { lastDamageUs } = check.cluster;
  const disruption = lastDisruption(check, record);
  const sinceDisruption =
    disruption && isRecent(disruption.endedUs) ? valuesSince(disruption.beganUs) : undefined;
  if (check.owner !== 'group' && sinceDisruption?.every(isTrue)) return { early: 'after-fault' };
  if (longWatch === 'after-fault') return { early: undefined };

  const sinceDamage = isRecent(lastDamageUs) ? valuesSince(lastDamageUs) : undefined;
  const periods = [sinceDisruption, sinceDamage];
  if (periods.some((values) => values?.every(isTrue))) return { early: 'while-impaired' };

  // A znode is unknown during an election, which is no reaction of its own. A metric is unknown until it has a value.
  const wasNeverFalse = periods.some((values) => values && !values.includes(false));
  if (check.readsMeasure || !wasNeverFalse) return { early: undefined };
  return { early: 'while-impaired', wasUnknown: true };
}

function isTrue(truth: Truth): boolean {
  return truth === true;
}

/**
 * Disruptive steps in a row count as one: after "kill A, kill B", the check that A is gone has reacted, although it did
 * so before the last step. The series ends where time passes, or where the timeline has already checked this subject.
 */
function lastDisruption(check: RecordedCheck, { actions, checks }: WatchRecord) {
  let startIndex = actions
    .slice(0, check.actionCount)
    .findLastIndex((action) => isDisruptionBefore(check, action));
  if (startIndex === -1) return undefined;
  const endedUs = Math.max(actions[startIndex]!.endedUs, check.cluster.lastTriggerUs);
  const continuesSeries = (at: number) =>
    actions[at - 1]?.disruptedUs !== undefined &&
    actions[at]!.beganUs <= actions[at - 1]!.endedUs + INSTANT_US &&
    !checks.some((other) => other.actionCount === at && overlap(other.subjects, check.subjects));
  while (continuesSeries(startIndex)) startIndex--;
  return { beganUs: actions[startIndex]!.beganUs, endedUs };
}

export function isImpaired({ cluster, passedUs }: RecordedCheck): boolean {
  const { impairments, isUnsettled, lastDamageUs } = cluster;
  const hasVisibleImpairment = impairments.some(({ kind }) => kind !== 'damage');
  return hasVisibleImpairment || isUnsettled || passedUs - lastDamageUs < LONG_WATCH_US;
}
