/** Turns the known bugs that would certainly have failed the real software into notes, which a strict level can fail. */

import { messageAt } from '../../base/errors/message.ts';
import { withAddedNotes } from '../../result/released-notes.ts';
import type { CaveatResult, ScenarioResult } from '../../result/result.ts';
import { allSteps, type ScenarioModel } from '../../scenario/model.ts';
import { createNote } from '../../scenario/strict.ts';

export const KNOWN_BUG = 'check/known-bug';

export function withKnownBugsNoted(
  result: ScenarioResult,
  scenario: ScenarioModel,
): ScenarioResult {
  if (scenario.silencedNotes?.includes(KNOWN_BUG)) return result;
  const notes = (result.caveats ?? [])
    .filter(({ kind, isCertain }) => kind === 'known-bug' && isCertain)
    .map((bug) => {
      const at = stepBefore(bug, result, scenario)?.at ?? scenario.at;
      return createNote(bug.name, KNOWN_BUG, { bug: messageAt(bug, 'text') }, at);
    });
  return withAddedNotes(result, notes);
}

/** Returns the last step of the timeline that had begun when the run met the bug. */
function stepBefore(
  { atMs }: CaveatResult,
  { steps }: ScenarioResult,
  { timeline }: ScenarioModel,
) {
  const leafSteps = allSteps(timeline).filter((step) => !('steps' in step));
  return steps
    .filter(({ startMs, setup }) => !setup && startMs <= atMs)
    .flatMap(
      ({ file, line }) => leafSteps.find(({ at }) => at.file === file && at.line === line) ?? [],
    )
    .at(-1);
}
