/**
 * What the audit of the histories means for a storm that has otherwise passed.
 *
 * A storm ends soon after healing, so a missing write or final read may only mean that the service needs longer. Such a
 * storm runs again with more time (`Storm.awaits`), and only that run can fail.
 */

import { english, type Facts, isMessage } from '../../core/base/errors/message.ts';
import type { Note } from '../../core/result/note.ts';
import { readNotes } from '../../core/result/released-notes.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { blankFailure } from '../../core/scenario/blank.ts';
import { failingLevel, type StrictLevel } from '../../core/scenario/strict-levels.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import type { FailureSignature } from '../trials/symptom.ts';
import type { Storm } from './storm/storm.ts';

const NOT_BACK = 'a server no longer answers after healing';
const TITLES: Readonly<Record<string, string>> = {
  'check/write-without-server': 'a write is acknowledged while every server is down',
  'check/dead-server-answered': 'a request to a dead or paused server succeeds',
  'check/server-not-back': NOT_BACK,
  'check/unread-server': NOT_BACK,
  'check/unexplained-refusal': 'a running server refuses its final read',
  'check/dirty-read': 'clients read a value that later disappears',
};
/**
 * These fail a storm only at the project's strict level. A client may fail over by itself, and a service may show
 * uncommitted writes by design, but older projects have had no reason to say so.
 */
const STRICT_ONLY = ['check/dead-server-answered', 'check/dirty-read'];

/** Returns the notes that may fail a storm. */
export function auditNotes(result: ScenarioResult): Note[] {
  return result.passed ? readNotes(result).filter(({ code }) => code in TITLES) : [];
}

/** Returns the storm with time for what its run has not shown, or undefined if nothing is missing. */
export function withTimeToRecover(storm: Storm, result: ScenarioResult): Storm | undefined {
  if (!result.passed || storm.awaits) return undefined;

  const notes = readNotes(result);
  const servers = notes.some(isAboutFormerReader);
  // A workload that no longer tries to write may have finished its writes.
  const writesOf = notes
    .filter((note) => note.code === 'check/no-write-after-fault' && factsOf(note).attempts !== 0)
    .map(({ subject }) => subject);

  return servers || writesOf.length > 0 ? { ...storm, awaits: { servers, writesOf } } : undefined;
}

/** Returns the failed result and its symptom, if a note of the audit fails the storm. */
export function auditFailure(
  storm: Storm,
  result: ScenarioResult,
  projectLevel: StrictLevel | undefined,
): { result: ScenarioResult; symptom: FailureSignature } | undefined {
  const note = auditNotes(result).find((candidate) => failsStorm(candidate, storm, projectLevel));
  if (!note) return undefined;

  const { code, message, hint = '', at } = note;
  const failure = {
    ...blankFailure({ kind: 'strict', by: code, message: english(message), at: at! }),
    atMs: result.virtualTimeMs,
    cure: `${english(hint)} The saved scenario fails with \`--strict-level ${failingLevel(note)}\`.`,
  };
  return {
    result: { ...result, passed: false, failure },
    symptom: { name: code.replace('check/', ''), title: TITLES[code]!, detail: '', isExact: true },
  };
}

/** Reports what has failed no storm, but remains unexplained. A second real run may have passed by chance. */
export function notesOnAudit(result: ScenarioResult, isReal: boolean): Diagnostic[] {
  return auditNotes(result)
    .filter((note) => isReal || !isAboutFormerReader(note))
    .map(({ code, hint = '' }) =>
      diagnostic(code, {}, `In some storms, ${TITLES[code]} (\`${code}\`). ${english(hint)}`),
    );
}

function failsStorm(note: Note, { awaits }: Storm, projectLevel = 0): boolean {
  if (note.code === 'check/write-without-server') return true;
  if (STRICT_ONLY.includes(note.code)) return projectLevel >= failingLevel(note);
  return awaits?.servers === true && isAboutFormerReader(note);
}

function isAboutFormerReader(note: Note): boolean {
  return 'formerReader' in factsOf(note);
}

function factsOf({ message }: Note): Facts {
  return isMessage(message) ? message.facts : {};
}
