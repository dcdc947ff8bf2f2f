/**
 * Converts notes to and from their released shapes. A result lists all of its notes under `vacuous`, whatever they are
 * about, and `quorate validate` shows those that are known before the run as `Problem`s.
 *
 * A note that was read from a released shape converts back to that very object. So `merge-reports` can move the notes of
 * an older release between runs without adding today's fields to them.
 */

import { messageAt, render } from '../base/errors/message.ts';
import type { Problem } from '../plugin/values/source.ts';
import { IDLE, idleNote, type LocatedNote, type Note } from './note.ts';
import type { ScenarioResult, VacuousCheck } from './result.ts';

type HasNotes = Pick<ScenarioResult, 'vacuous'>;

const originalEntries = new WeakMap<Note, VacuousCheck>();
const originalProblems = new WeakMap<Note, Problem>();

export function readNotes({ vacuous = [] }: Partial<HasNotes>): Note[] {
  return vacuous.map((entry) => {
    const note = fromEntry(entry);
    originalEntries.set(note, entry);
    return note;
  });
}

/** Replaces the notes of a result. */
export function withNotes<R extends HasNotes>(result: R, notes: readonly Note[]): R {
  return { ...result, vacuous: notes.map(toEntry) };
}

export function withAddedNotes<R extends HasNotes>(result: R, notes: readonly Note[]): R {
  return { ...result, vacuous: [...result.vacuous, ...notes.map(toEntry)] };
}

function fromEntry(entry: VacuousCheck): Note {
  const { check: subject, code, at, isMinor } = entry;
  const message = messageAt(entry, 'why');
  if (code === undefined) return idleNote(subject, message, at);

  // Reports before 0.1.9 omit a rule that equals the code.
  const rule = entry.rule ?? code;
  return { subject, code, rule, message, hint: messageAt(entry, 'hint'), at, isMinor };
}

function toEntry(note: Note): VacuousCheck {
  const original = originalEntries.get(note);
  if (original) return original;

  const { subject: check, code, rule, message: why, hint, at, isMinor } = note;
  if (code === IDLE) return render({ check, at, why });

  // In the JSON report, the notes that an invariant declares have their keys in another order.
  const entry = rule.endsWith(':invariant')
    ? render({ code, why, hint, check, at, rule })
    : render({ check, at, why, code, rule, hint });
  return isMinor ? { ...entry, isMinor } : entry;
}

/** Repeats a warning about a file as a note, so that it can fail a strict run. */
export function noteFromProblem(subject: string, problem: Problem): LocatedNote {
  const { code, at } = problem;
  const message = messageAt(problem, 'message');
  const note = { subject, code, rule: code, message, hint: messageAt(problem, 'hint'), at };

  originalProblems.set(note, problem);
  return note;
}

export function noteToProblem(note: LocatedNote): Problem {
  const { code, message, at, hint } = note;
  return originalProblems.get(note) ?? render({ code, message, at, hint });
}
