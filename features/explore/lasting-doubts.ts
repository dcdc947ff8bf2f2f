/**
 * Finds the doubts that no storm settles. A note on one storm is mostly about its generated steps, and other storms make
 * up for it. One that every run has, even the run without a storm, is about the user's files: a check that cannot fail,
 * say, or a `whenever` that is never triggered.
 */

import { english } from '../../core/base/errors/message.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { Note } from '../../core/result/note.ts';
import { decidingWaivedNotes, readNotes } from '../../core/result/stored-notes.ts';
import { isAboutAllRuns } from '../../core/rules/catalogue.ts';
import { withCaveatsNoted } from '../../core/runner/verdict/caveat-notes.ts';
import { withUnacceptedReleasesNoted } from '../../core/runner/verdict/unaccepted-releases.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import { WAIVED } from './exploration.ts';
import type { Trial } from './trial.ts';

export class LastingDoubts {
  /** By subject: the notes that all of its passed runs have had. */
  private readonly shared = new Map<number, readonly Note[]>();
  private readonly waivedByKey = new Map<string, Note>();

  constructor(private readonly scenarios: readonly ScenarioModel[]) {}

  add({ storm: { subject }, result }: Trial): void {
    if (!result.passed) return;

    const scenario = this.scenarios[subject]!;
    const noted = withUnacceptedReleasesNoted(withCaveatsNoted(result, scenario), scenario);
    for (const note of decidingWaivedNotes(noted)) this.waivedByKey.set(keyOf(note), note);

    const notes = readNotes(noted).filter(({ effect }) => effect !== 'informs');
    const earlier = this.shared.get(subject) ?? notes;
    this.shared.set(
      subject,
      earlier.filter((note) => hasNote(notes, note)),
    );
  }

  /** One note for each doubt that a run has had, and the user has waived. */
  get waived(): Diagnostic[] {
    return [...this.waivedByKey.values()].map(({ code, subject, waiver }) => {
      const { because } = waiver!;
      const text = `\`${subject}\`: \`${code}\` is waived: ${because}.`;
      return diagnostic(WAIVED, { code, subject, because }, text);
    });
  }

  get all(): Diagnostic[] {
    const bySubject = [...this.shared.values()];
    const isLasting = (note: Note) =>
      !isAboutAllRuns(note.code) || bySubject.every((notes) => hasNote(notes, note));

    return uniqueBy(bySubject.flat().filter(isLasting), keyOf).map(
      ({ code, subject, message, hint = '' }) =>
        diagnostic(code, { subject }, `\`${subject}\`: ${english(message)}. ${english(hint)}`),
    );
  }
}

/** Each storm is another file, so the place of a note says nothing. */
function keyOf({ code, subject }: Note): string {
  return `${code} ${subject}`;
}

function hasNote(notes: readonly Note[], note: Note): boolean {
  return notes.some((other) => keyOf(other) === keyOf(note));
}
