/** Decides which checks the run itself has settled, and which a replay must watch, and for how long. */

import type { ScenarioModel } from '../../scenario/model.ts';
import type { ScenarioResult } from '../../scenario/result.ts';
import type {
  CheckFate,
  EarlyCheck,
  Fall,
  FollowedCheck,
  WatchRequest,
} from '../../scenario/watches.ts';
import {
  SHORT_WATCH_US,
  type WatchableCheck,
  watchableChecks,
} from '../../timeline/assertions/watch/watchable-checks.ts';

/** Without the later steps, the same failure may come at a slightly different time. */
const SAME_FALL_MARGIN_US = 2_000_000;

/** The timeline has shown that an early check meant no more than it saw. */
const PLANNED: readonly (CheckFate | undefined)[] = ['expected', 'outlasted'];
const TRUE_UNDER_LOAD: readonly CheckFate[] = ['lasted', 'unfinished', 'fell-without-load'];

/** A check with all that the run has observed of it. */
export interface ObservedCheck extends WatchableCheck {
  readonly early: EarlyCheck | undefined;
  readonly followed: FollowedCheck | undefined;
}

export function observedChecks(
  { earlyChecks = [], followedChecks = [] }: ScenarioResult,
  scenario: ScenarioModel,
): ObservedCheck[] {
  if (earlyChecks.length + followedChecks.length === 0) return [];
  const earlyById = new Map(earlyChecks.map((early) => [early.id, early]));
  const followedById = new Map(followedChecks.map((followed) => [followed.place.id, followed]));
  return watchableChecks(scenario)
    .map((one) => ({ ...one, early: earlyById.get(one.id), followed: followedById.get(one.id) }))
    .filter(({ early, followed }) => early ?? followed);
}

/** Returns the watch that the check still needs, if any. `mustLast` selects the rules of strict level 4. */
export function neededWatch(
  { early, followed }: ObservedCheck,
  mustLast: boolean,
): WatchRequest | undefined {
  if (PLANNED.includes(followed?.fate)) return undefined;
  if (!mustLast || !followed) return early;
  const { fate, wasHarmPending, placeUnderLoad } = followed;
  if (fate === 'fell') return undefined;
  if (early && wasHarmPending) return early;
  if (placeUnderLoad && TRUE_UNDER_LOAD.includes(fate))
    return { ...placeUnderLoad, forUs: SHORT_WATCH_US, runsAllSteps: true };
  // The next action, or the end of the run, may have hidden the effect of the fault before the check.
  const wasCutShort = fate === 'changed' || fate === 'unfinished';
  return early && wasCutShort ? { ...early, forUs: SHORT_WATCH_US } : undefined;
}

/** Returns the watch that shows whether a check also falls without the steps that follow it. */
export function watchWithoutLaterSteps({ place }: FollowedCheck, fall: Fall): WatchRequest {
  return { ...place, forUs: Math.min(SHORT_WATCH_US, fall.afterUs + SAME_FALL_MARGIN_US) };
}
