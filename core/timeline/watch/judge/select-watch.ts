/**
 * Selects the watch of a check. It reads only what was known when the check passed, so the recorder can ask too.
 *
 * ../record.ts defines the terms: short and long watch, early, disruption and damage.
 */

import type { Truth } from '../../../base/util/truth.ts';
import type { UnwatchedReason } from '../../../result/watches.ts';
import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import { INSTANT_US, LONG_WATCH_US, SHORT_WATCH_US } from '../durations.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import { NEVER } from '../record.ts';
import { isDisruptionBefore, pastSince } from './signals.ts';
import { overlap } from './subjects.ts';

export interface Watch {
  readonly kind: 'short' | 'long';
  readonly forUs: number;
  /**
   * Set if the check has not reacted to the last disruption, and so may have passed before the disruption took effect.
   * The value is the most lenient `longWatch` rule that counts the check as early.
   */
  readonly early: WatchProfile['longWatch'] | undefined;
}

export interface NoWatch {
  readonly kind: 'none';
  readonly reason: UnwatchedReason;
}

export function selectWatch(
  check: RecordedCheck,
  record: WatchRecord,
  profile: WatchProfile,
): Watch | NoWatch {
  const none = (reason: UnwatchedReason): NoWatch => ({ kind: 'none', reason });
  if (!followsAction(check, record)) return none('before-first-action');
  // The workloads have stopped before `eventually`, so its `for` has not been tested with them.
  if (check.forUs !== undefined && check.isFinal && record.hasWorkloads && profile.hasShortWatch)
    return { kind: 'short', forUs: check.forUs, early: undefined };
  if (hasOwnDuration(check, record)) return none('own-duration');

  const early = earlinessOf(check, record, profile);
  if (early && (profile.longWatch !== 'while-impaired' || isImpaired(check)))
    return { kind: 'long', forUs: LONG_WATCH_US, early };
  if (!profile.hasShortWatch) return none('expects-failure');
  return { kind: 'short', forUs: SHORT_WATCH_US, early };
}

/** A query is an action too, but gives no other query a reason to change. */
function followsAction({ owner, actionCount }: RecordedCheck, { actions }: WatchRecord): boolean {
  if (owner !== 'query') return actionCount > 0;
  return actions.slice(0, actionCount).some(({ isQuery }) => !isQuery);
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
 * Returns the first of these rules by which the check is early, trying none beyond the profile's `longWatch`:
 * - `after-fault`: it has been true ever since the last disruption, and is not a group's `always` or `never`.
 * - `while-impaired`: it has not been false since the last disruption, or since the last damage.
 *
 * Disruptions and damage older than the long watch are ignored. A check without a recorded past counts as not having
 * reacted.
 */
function earlinessOf(
  check: RecordedCheck,
  record: WatchRecord,
  { longWatch }: WatchProfile,
): Watch['early'] {
  const isRecent = (timeUs: number) => check.passedUs - timeUs < LONG_WATCH_US;
  // A fault can make a check true at the instant at which it begins, so include the value just before that. But if a
  // harmless command has ended at that instant, the change is its work, as with `touch` before a check of the file.
  const endsCommand = (timeUs: number) =>
    record.actions.some(
      ({ endedUs, disruptedUs, isHeal }) =>
        endedUs === timeUs && disruptedUs === undefined && !isHeal,
    );
  const valuesSince = (timeUs: number) =>
    pastSince(check, endsCommand(timeUs) ? timeUs : timeUs - 1);
  const { lastDamageUs } = check.cluster;
  const disruption = lastDisruption(check, record);
  const sinceDisruption =
    disruption && isRecent(disruption.endedUs) ? valuesSince(disruption.beganUs) : undefined;
  if (check.owner !== 'group' && sinceDisruption?.every(isTrue)) return 'after-fault';
  if (longWatch === 'after-fault') return undefined;

  const sinceDamage = isRecent(lastDamageUs) ? valuesSince(lastDamageUs) : undefined;
  const periods = [sinceDisruption, sinceDamage];
  if (periods.some((values) => values?.every(isTrue))) return 'while-impaired';

  // A znode is unknown during an election, which is no reaction of its own. A metric is unknown until it has a value.
  const wasNeverFalse = periods.some((values) => values && !values.includes(false));
  return wasNeverFalse && !check.readsMeasure ? 'while-impaired' : undefined;
}

/** Whether the record shows that the check was true before the last disruption, and has been ever since. */
export function isUntouchedByFault(
  check: RecordedCheck,
  record: WatchRecord,
  watch: Watch,
): boolean {
  if (watch.early !== 'after-fault' || check.owner !== 'expect') return false;
  return (check.past[0]?.time ?? NEVER) <= lastDisruption(check, record)!.beganUs + INSTANT_US;
}

function isTrue(truth: Truth): boolean {
  return truth === true;
}

/**
 * Disruptive steps in a row count as one: after "kill A, kill B", the check that A is gone has reacted, although it did
 * so before the last step. The series ends where time passes, or where the timeline has already checked this subject.
 * The fault that ends a timeline stands alone for a check that follows at once, since nothing else will test it.
 */
export function lastDisruption(check: RecordedCheck, { actions, checks }: WatchRecord) {
  let startIndex = actions
    .slice(0, check.actionCount)
    .findLastIndex((action) => isDisruptionBefore(check, action));
  if (startIndex === -1) return undefined;
  const endedUs = Math.max(actions[startIndex]!.endedUs, check.cluster.lastTriggerUs);
  const continuesSeries = (at: number) =>
    actions[at - 1]?.disruptedUs !== undefined &&
    actions[at]!.beganUs <= actions[at - 1]!.endedUs + INSTANT_US &&
    !checks.some((other) => other.actionCount === at && overlap(other.subjects, check.subjects));
  if (!followsLastFault(check, actions)) while (continuesSeries(startIndex)) startIndex--;
  return { beganUs: actions[startIndex]!.beganUs, endedUs };
}

/** Whether the check has no `within`, and the last action of the timeline is a fault before it. */
export function followsLastFault(check: RecordedCheck, actions: WatchRecord['actions']): boolean {
  const { owner, isFinal, awaitedFromUs, actionCount } = check;
  const isPlain = owner === 'expect' && !isFinal && awaitedFromUs === undefined;
  return isPlain && actionCount === actions.length && actions.at(-1)!.isFault;
}

export function isImpaired({ cluster, passedUs }: RecordedCheck): boolean {
  const { impairments, isUnsettled, lastDamageUs } = cluster;
  const hasVisibleImpairment = impairments.some(({ kind }) => kind !== 'damage');
  return hasVisibleImpairment || isUnsettled || passedUs - lastDamageUs < LONG_WATCH_US;
}
