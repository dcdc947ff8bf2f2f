/**
 * What the audit of the histories means for a storm that has otherwise passed.
 *
 * A storm ends soon after healing, so a missing write or final read may only mean that the service needs longer. Such a
 * storm runs again with more time (`Storm.awaits`), and only that run can fail.
 *
 * A refused final read says nothing if that server was not read before the faults, so the second run also leaves time
 * for such reads. A storm that strikes at an event cannot be delayed, and its refusal is only reported: a server that
 * does not recover shows in the other storms.
 */

import { english, type Facts, isMessage } from '../../core/base/errors/message.ts';
import type { Note } from '../../core/result/note.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { readNotes } from '../../core/result/stored-notes.ts';
import { deadServerAnswered } from '../../core/rules/histories/dead-server-answered.ts';
import { dirtyRead } from '../../core/rules/histories/dirty-read.ts';
import { noWriteAfterFault } from '../../core/rules/histories/no-write-after-fault.ts';
import { noWriteDuringFault } from '../../core/rules/histories/no-write-during-fault.ts';
import { serverNotBack } from '../../core/rules/histories/server-not-back.ts';
import { unexplainedRefusal } from '../../core/rules/histories/unexplained-refusal.ts';
import { unreadServer } from '../../core/rules/histories/unread-server.ts';
import { writeWithoutServer } from '../../core/rules/histories/write-without-server.ts';
import { applyNotes } from '../../core/runner/verdict/verdict.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import type { FailureSignature } from '../trials/symptom.ts';
import { isSeries, type Storm, type StormAction } from './storm/storm.ts';

const NOT_BACK = 'a server no longer answers after healing';
const TITLES: Readonly<Record<string, string>> = {
  [writeWithoutServer.code]: 'a write is acknowledged while every server is down',
  [deadServerAnswered.code]: 'a request to a dead or paused server succeeds',
  [serverNotBack.code]: NOT_BACK,
  [unreadServer.code]: NOT_BACK,
  [unexplainedRefusal.code]: 'a running server refuses its final read',
  [dirtyRead.code]: 'clients read a value that later disappears',
};
const ALWAYS_COUNTING = [writeWithoutServer.code, deadServerAnswered.code, dirtyRead.code];
/** A storm heals everything, so the service must accept writes even if a fault has left something behind. */
const MISSING_WRITE = [noWriteAfterFault.code, noWriteDuringFault.code];
const UNTIL_SERVERS_ARE_READ: StormAction = { step: { wait: '30s' } };

/** Returns the notes that may keep a storm from passing. */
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
    .filter((note) => MISSING_WRITE.includes(note.code) && factsOf(note).attempts !== 0)
    .map(({ subject }) => subject);

  const isRefusalOpen = !servers && notes.some(({ code }) => code === unexplainedRefusal.code);
  if (isRefusalOpen && canBeDelayed(storm)) {
    const actions = withEarlyReads(storm.actions);
    return { ...storm, actions, awaits: { servers: true, writesOf, hasEarlyReads: true } };
  }

  return servers || writesOf.length > 0 ? { ...storm, awaits: { servers, writesOf } } : undefined;
}

function canBeDelayed(storm: Storm): boolean {
  return !isSeries(storm) && !storm.actions.some(({ link }) => link);
}

function withEarlyReads(actions: readonly StormAction[]): StormAction[] {
  const firstFault = actions.findIndex(({ kind, isOwn }) => kind !== undefined && !isOwn);
  return actions.toSpliced(firstFault < 0 ? actions.length : firstFault, 0, UNTIL_SERVERS_ARE_READ);
}

/** Gives a storm that has passed the verdict of its audit. A server that has not come back first gets a second run. */
export function withAudit({ awaits }: Storm, result: ScenarioResult): ScenarioResult {
  if (!result.passed) return result;
  return applyNotes(
    result,
    (note) =>
      ALWAYS_COUNTING.includes(note.code) ||
      (awaits?.hasEarlyReads === true && note.code === unexplainedRefusal.code) ||
      (awaits?.servers === true && isAboutFormerReader(note)),
  );
}

/** Undefined unless a note of the audit has failed the storm. */
export function symptomOfAudit({ failure }: ScenarioResult): FailureSignature | undefined {
  if (failure?.kind !== 'strict') return undefined;
  const { by: code } = failure;
  return { name: code.split('/')[1]!, title: TITLES[code]!, detail: '', isExact: true };
}

/** Reports what has failed no storm, but remains unexplained. A second real run may have passed by chance. */
export function notesOnAudit(result: ScenarioResult, isReal: boolean): Diagnostic[] {
  return auditNotes(result)
    .filter((note) => isReal || !isAboutFormerReader(note))
    .map(({ code, hint = '' }) =>
      diagnostic(code, {}, `In some storms, ${TITLES[code]} (\`${code}\`). ${english(hint)}`),
    );
}

function isAboutFormerReader(note: Note): boolean {
  return 'formerReader' in factsOf(note);
}

function factsOf({ message }: Note): Facts {
  return isMessage(message) ? message.facts : {};
}
