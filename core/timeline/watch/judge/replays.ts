/** The experiments that watch one check. */

import type { Experiment, ExperimentResult } from '../experiment.ts';
import { NEVER, type RecordedCheck } from '../record.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import { actionCountAfterQueries } from './queries.ts';
import { isUntouchedByFault } from './select-watch.ts';
import { type Fall, firstFalse, wasUnknownBy } from './signals.ts';

export interface Replayed extends ExperimentResult {
  /** Undefined if the check did not pass in the replay. */
  readonly check: RecordedCheck | undefined;
  readonly fall: Fall | undefined;
}

export type Variation = Partial<Omit<Experiment, 'checks'>>;

/** Watches the check without the steps after it, unless `variation` says otherwise. */
export function* watchInReplay(
  { check, record, watch }: Watched,
  forUs: number,
  variation: Variation = {},
): Inquiry<Replayed> {
  const { id, isFinal, owner } = check;
  const actionCount =
    owner === 'query' ? actionCountAfterQueries(check, record) : check.actionCount;
  const result = yield {
    checks: [{ id, forUs, isFromTimelineEnd: isFinal, asksClients: watch.kind === 'long' }],
    actionCount: isFinal ? record.timelineEnd.actionCount : actionCount,
    ...variation,
  };
  const replayed = checkIn(result, id);
  return { ...result, check: replayed, fall: replayed && firstFalse(replayed, forUs) };
}

/**
 * Replays the whole watch with slowed workloads, which is cheap. If anything goes wrong, a replay at normal speed
 * decides.
 */
export function* watchUnderLoad(watched: Watched, variation: Variation = {}): Inquiry<Replayed> {
  const { forUs } = watched.watch;
  if (watched.record.hasWorkloads) {
    const slow = yield* watchInReplay(watched, forUs, { ...variation, slowsWorkloads: true });
    const wentWrong = slow.fall
      ? !isNormalEnd(watched, slow.fall)
      : !isClean(slow) && isUntouchedByFault(watched.check, watched.record, watched.watch);
    if (!wentWrong) return slow;
  }
  return yield* watchInReplay(watched, forUs, variation);
}

/**
 * Whether the fall is just the normal end of a transient state, such as an election. That does not excuse a combined
 * check in the long watch, since with `not` it claims that the state does not end.
 */
export function isNormalEnd({ check, watch }: Watched, { isProgress }: Fall): boolean {
  return isProgress && !(watch.kind === 'long' && check.isCombined);
}

/** The outcome of a replay in which the check did not fall. */
export function outcomeWithoutFall(replayed: Replayed): Outcome {
  if (!replayed.isComplete) return { kind: 'unverified', error: replayed.error };
  return { kind: 'lasted', isClean: isClean(replayed) };
}

export function isClean({ check, isComplete, hasOtherFailure }: Replayed): boolean {
  return isComplete && !hasOtherFailure && check !== undefined && !wasUnknownBy(check, NEVER);
}

export function checkIn({ record }: ExperimentResult, id: number): RecordedCheck | undefined {
  return record?.checks.find((check) => check.id === id);
}
