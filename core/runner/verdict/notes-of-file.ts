/** Judges vacuous checks over all runs of a file, since one cell or seed can withdraw such a note for the others. */

import { groupBy } from '../../base/util/lists.ts';
import { moreSevere, type Note } from '../../result/note.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { readNotes, withAddedNotes, withNotes } from '../../result/stored-notes.ts';
import { hasRunToEnd } from '../../result/verdict.ts';
import { isAboutAllRuns } from '../../rules/catalogue.ts';
import { noteKey } from '../../rules/judge.ts';

/** The notes go to the last run of the file, unless some run has withdrawn them. */
export class NotesOfFile {
  private runs: ScenarioResult[] = [];

  /** Must be called in the order of the runs. */
  settle<R extends ScenarioResult>(result: R, isLastOfFile: boolean): R {
    const { runs } = this;
    runs.push(result);
    if (isLastOfFile) this.runs = [];
    if (isLastOfFile && runs.length === 1) return result;

    const runNotes = readNotes(result).filter(({ code }) => !isAboutAllRuns(code));
    // Report the file-wide notes only if all runs were complete, since a run that ended early might have withdrawn them.
    if (!isLastOfFile || !runs.every(hasRunToEnd)) return withNotes(result, runNotes);

    const exercised = new Set(runs.flatMap((run) => run.exercised ?? []));
    const standing = runs
      .flatMap(readNotes)
      .filter((note) => isAboutAllRuns(note.code) && !exercised.has(noteKey(note)));
    const fileNotes = groupBy(standing, noteKey).map((duplicates) => duplicates.reduce(moreSevere));
    return withNotes(result, [...runNotes, ...fileNotes]);
  }
}

/** Adds what a judge has found after the run. Only the runs of a sweep or a matrix need to know what was withdrawn. */
export function withRulings<R extends ScenarioResult>(
  result: R,
  { notes, withdrawn }: { readonly notes: readonly Note[]; readonly withdrawn: readonly string[] },
  isSweep: boolean,
): R {
  const hasOtherRuns = isSweep || Object.keys(result.cell).length > 0;
  const exercised = [...(result.exercised ?? []), ...withdrawn];
  return {
    ...withAddedNotes(result, notes),
    ...(hasOtherRuns && exercised.length > 0 && { exercised }),
  };
}
