/** A check that a fault never made false is a fair claim of survival, once a watch has seen it stay true. */

import type { ScenarioModel } from '../../scenario/model.ts';
import type { ScenarioResult, VacuousCheck } from '../../scenario/result.ts';
import { noteKey } from '../../scenario/strict.ts';
import type { ObservedCheck } from './watch-plan.ts';

export const TOO_SOON = 'check/too-soon';
const HELD_BEFORE_FAULT = 'check/held-before-fault';

/** Whether its step has a note that a watch can dismiss. */
export function hasOpenNote(check: ObservedCheck, { vacuous }: ScenarioResult): boolean {
  return vacuous.some((note) => isOpen(note) && isAbout(note, check));
}

/** Lets those notes only inform whose checks were all watched without trouble. */
export function withNotesDismissed(
  result: ScenarioResult,
  checks: readonly ObservedCheck[],
  scenario: ScenarioModel,
  isClean: (check: ObservedCheck) => boolean,
): ScenarioResult {
  const isDismissed = (note: VacuousCheck) => {
    const own = checks.filter((check) => isAbout(note, check));
    // What a scenario with `fails` does after its expected failure is no part of its claim.
    if (note.code === TOO_SOON) return scenario.fails !== undefined || own.every(isClean);
    return own.length > 0 && own.every((check) => check.early?.claimsSurvival && isClean(check));
  };
  const vacuous = result.vacuous.map((note) =>
    isOpen(note) && isDismissed(note) ? { ...note, isMinor: true } : note,
  );
  return { ...result, vacuous };
}

function isOpen({ code, isMinor }: VacuousCheck): boolean {
  return !isMinor && (code === TOO_SOON || code === HELD_BEFORE_FAULT);
}

function isAbout(note: VacuousCheck, { step }: ObservedCheck): boolean {
  return noteKey(note) === noteKey({ ...note, at: step?.at });
}
