/** Settles the notes of a run that cannot be replayed, from what the run itself has watched. */

import { msg } from '../../base/errors/message.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { ScenarioResult, VacuousCheck } from '../../scenario/result.ts';
import { leaves } from '../../scenario/step-parts.ts';
import { toNote } from '../../scenario/strict.ts';
import { JOB_RUNNING } from '../../timeline/assertions/job-harm.ts';
import { TOO_SOON, withNotesDismissed } from './vacuous-notes.ts';
import { neededWatch, type ObservedCheck } from './watch-plan.ts';
import { didNotLast, NOT_VERIFIED, stayedTrueInRun, withNotes } from './watched-checks.ts';

const NOTES_FOR_REPLAYS: readonly unknown[] = [JOB_RUNNING, 'check/serving-unconfirmed'];

/** Below strict level 4, the notes stand, as on real hosts. */
export function withoutReplays(
  result: ScenarioResult,
  checks: readonly ObservedCheck[],
  scenario: ScenarioModel,
  mustLast: boolean,
): ScenarioResult {
  const isWatched = mustLast && checks.length > 0;
  const settled = isWatched ? withNotesDismissed(result, checks, scenario, hasLasted) : result;
  const fallen = isWatched ? checks.filter(hasFallen) : [];
  const notes = fallen.map((one) => didNotLast(one, one.followed!.fall!));
  const unsettled = checks.filter(
    (one) => one.early && neededWatch(one, mustLast) && !(mustLast && hasLasted(one)),
  );
  const unverified = result.realProcesses ? noteOfUnverified(settled, unsettled, scenario) : [];
  return withNotes(settled, [...notes, ...unverified], scenario);
}

function hasFallen({ followed }: ObservedCheck): boolean {
  return followed?.fate === 'fell' || followed?.fate === 'fell-without-load';
}

/** The short watch is all that such a run gets. It proves nothing about a measure whose workload had stopped. */
function hasLasted(one: ObservedCheck): boolean {
  const readsMeasure = leaves([one.check]).some(({ expectation }) => expectation === 'measure');
  return stayedTrueInRun(one) && !(readsMeasure && one.followed?.placeUnderLoad);
}

function noteOfUnverified(
  { vacuous }: ScenarioResult,
  unsettled: readonly ObservedCheck[],
  scenario: ScenarioModel,
): VacuousCheck[] {
  const open = vacuous.find(
    ({ code, isMinor }) => NOTES_FOR_REPLAYS.includes(code) || (code === TOO_SOON && !isMinor),
  );
  const noted = open ? { title: open.check, at: open.at ?? scenario.at } : unsettled[0]?.check;
  if (!noted) return [];
  const why = msg`[real-processes-not-replayable] a run with real processes cannot be replayed; add \`for\` to show that the check stays true`;
  return [toNote(noted.title, warning(NOT_VERIFIED, { why }, noted.at))];
}
