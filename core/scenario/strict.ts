/** Creates, identifies and compares notes (core/result/note.ts), for which `--strict` can fail a run. */

import type { Facts, Text } from '../base/errors/message.ts';
import { renderErrorEntry } from '../base/errors/quorate-error.ts';
import { WARNINGS, type WarningCode } from '../base/errors/warnings.ts';
import type { Span } from '../plugin/values/source.ts';
import type { LocatedNote, Note } from '../result/note.ts';
import { codeOfRule, failingLevel, type StrictRule } from './strict-levels.ts';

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
  'check/nothing-torn',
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

export function noteKey({ code, at }: Partial<Pick<Note, 'code' | 'at'>>): string {
  return `${code} ${at?.file}:${at?.line}:${at?.column}`;
}

/** A plugin can name any warning, which is then its own rule. */
export type NoteRule = StrictRule | WarningCode;

/** Creates a note whose message and default hint come from the table of warnings. */
export function createNote(
  subject: string,
  rule: NoteRule,
  facts: Facts,
  at: Span,
  hint?: Text,
): LocatedNote {
  const code = codeOfRule(rule);
  const wording = renderErrorEntry(code, WARNINGS[code], facts);
  return { subject, code, rule, message: wording.message, hint: hint ?? wording.hint, at };
}

/** Returns the note that fails at the lower level, or the first if both fail at the same. */
export function moreSevere(first: Note, second: Note): Note {
  return failingLevel(second) < failingLevel(first) ? second : first;
}
