/** Converts notes to and from plain data: the entries of a result's `vacuous`, and the `Problem`s of `quorate validate`. */

import { messageAt, render } from '../base/errors/message.ts';
import type { Problem } from '../plugin/values/source.ts';
import { IDLE, idleNote, type LocatedNote, type Note } from './note.ts';
import type { ScenarioResult, VacuousCheck } from './result.ts';

type HasNotes = Pick<ScenarioResult, 'vacuous' | 'waived'>;

/** Leaves out the waived ones. */
export function readNotes({ vacuous }: HasNotes): Note[] {
  return vacuous.map(fromEntry);
}

export function readWaivedNotes({ waived = [] }: HasNotes): Note[] {
  return waived.map((entry) => ({
    ...fromEntry(entry),
    waiver: { because: entry.because, at: entry.waivedAt },
  }));
}

/** The waived notes that would have kept the run from passing. */
export function decidingWaivedNotes(result: HasNotes): Note[] {
  return readWaivedNotes(result).filter(({ effect }) => effect !== 'informs');
}

/** Replaces the notes that `readNotes` returns. */
export function withNotes<R extends HasNotes>(result: R, notes: readonly Note[]): R {
  return withAddedNotes({ ...result, vacuous: [] }, notes);
}

export function withAddedNotes<R extends HasNotes>(result: R, notes: readonly Note[]): R {
  const standing = notes.filter(({ waiver }) => !waiver).map(toEntry);
  const waived = notes.flatMap((note) =>
    note.waiver ? { ...toEntry(note), because: note.waiver.because, waivedAt: note.waiver.at } : [],
  );
  return {
    ...result,
    vacuous: [...result.vacuous, ...standing],
    ...(waived.length > 0 && { waived: [...(result.waived ?? []), ...waived] }),
  };
}

function fromEntry(entry: VacuousCheck): Note {
  const { check: subject, code, effect = 'informs', at, mayCauseFailure } = entry;
  const message = messageAt(entry, 'why');
  if (code === undefined) return idleNote(subject, message, at);

  return { subject, code, effect, message, hint: messageAt(entry, 'hint'), at, mayCauseFailure };
}

function toEntry(note: Note): VacuousCheck {
  const { subject: check, code, effect, message: why, hint, at, mayCauseFailure } = note;
  if (code === IDLE) return render({ check, at, why });

  return render({
    check,
    at,
    why,
    code,
    effect,
    hint,
    ...(mayCauseFailure && { mayCauseFailure }),
  });
}

/** Repeats a warning about a file as a note, so that the run cannot pass. */
export function noteFromProblem(subject: string, problem: Problem): LocatedNote {
  const { code, at } = problem;
  const message = messageAt(problem, 'message');
  return { subject, code, effect: 'doubts', message, hint: messageAt(problem, 'hint'), at };
}

export function noteToProblem(note: LocatedNote): Problem {
  const { code, message, at, hint } = note;
  return render({ code, message, at, hint });
}
