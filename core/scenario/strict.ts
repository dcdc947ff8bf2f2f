/** Notes about checks that proved less than they seem to say. `--strict` fails a run for them. */

import { messageAt, render } from '../base/errors/message.ts';
import type { WarningCode } from '../base/errors/warnings.ts';
import type { Problem } from '../plugin/values/source.ts';
import type { VacuousCheck } from '../result/result.ts';
import { failingLevel } from './strict-levels.ts';

/**
 * Notes that are reported once for all loop iterations, matrix cells and seeds, and only if none of those refutes them.
 */
const ALL_RUNS_CODES: readonly string[] = [
  'check/held-before-fault',
  'check/too-soon',
  'check/never-triggered',
  'check/nothing-to-check',
  'check/unknown-subject',
  'check/fault-never-fired',
  'check/same-restart-times',
] satisfies WarningCode[];

/** Listing one of these codes under a check's `without` declares that the check need not stay true. */
export const LASTING_CHECK_CODES = [
  'check/too-soon',
  'check/false-later',
  'check/did-not-last',
] as const satisfies WarningCode[];

export function isAboutAllRuns(code: string | undefined): boolean {
  return code !== undefined && ALL_RUNS_CODES.includes(code);
}

export function noteKey({ code, at }: Pick<VacuousCheck, 'code' | 'at'>): string {
  return `${code} ${at?.file}:${at?.line}:${at?.column}`;
}

/** @param rule the case of the problem's code that applies, if it is a rule of its own */
export function toNote(
  check: string,
  { code, at, ...problem }: Problem,
  rule: string = code,
): VacuousCheck {
  const [why, hint] = [messageAt(problem, 'message'), messageAt(problem, 'hint')];
  return render({ check, at, why, code, rule, hint });
}

/** Returns the note that fails at the lower level, or the first if both fail at the same. */
export function moreSevere(first: VacuousCheck, second: VacuousCheck): VacuousCheck {
  return failingLevel(second) < failingLevel(first) ? second : first;
}
