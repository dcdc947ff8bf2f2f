/** Observes the caveats of a run, each at the step that led to it. */

import { messageAt } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import { groupBy } from '../../base/util/lists.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { CaveatResult, ScenarioResult } from '../../result/result.ts';
import { withAddedNotes } from '../../result/stored-notes.ts';
import { noteKey, notesOn } from '../../rules/judge.ts';
import { allSteps, type ScenarioModel } from '../../scenario/model.ts';

export function withCaveatsNoted(result: ScenarioResult, scenario: ScenarioModel): ScenarioResult {
  const { caveats = [] } = result;
  const placeOf = (caveat: CaveatResult): Span =>
    stepThatSets(caveat, scenario)?.at ??
    stepBefore(caveat, result, scenario)?.at ??
    scenario.clusterAt ??
    scenario.at;

  const ofBugs = caveats
    .filter(({ kind }) => kind === 'known-bug')
    .flatMap((bug) => {
      const met = { description: messageAt(bug, 'text'), isCertain: bug.isCertain === true };
      return notesOn({ kind: 'bug-met', ...met }, { title: bug.name, at: placeOf(bug) }, scenario);
    });

  // A rule has one note for each place, and a vendor's files set dozens of ignored properties.
  const ofDoubts = groupBy(
    caveats.filter(({ doubt }) => doubt),
    (caveat) => noteKey({ code: caveat.doubt, at: placeOf(caveat) }),
  ).flatMap((group) => {
    const first = group[0]!;
    const at = placeOf(first);
    const mayCauseFailure = group.some((caveat) => mayExplain(caveat, at, result));
    const observation: Observation =
      first.doubt === 'property'
        ? { kind: 'properties-ignored', names: group.map(({ name }) => name), mayCauseFailure }
        : {
            kind: 'behaviour-not-modelled',
            descriptions: group.map((caveat) => messageAt(caveat, 'text')),
            mayCauseFailure,
          };
    return notesOn(observation, { title: first.program, at }, scenario);
  });

  return withAddedNotes(result, [...ofBugs, ...ofDoubts]);
}

/**
 * An ignored property may explain any failed step or check, and other behaviour only that of the step that met it.
 * Neither explains a broken invariant, such as a lost write.
 */
function mayExplain(
  { doubt, isLenient }: CaveatResult,
  at: Span,
  { failure }: ScenarioResult,
): boolean {
  if (!failure || isLenient || failure.kind === 'invariant') return false;
  return doubt === 'property' || (failure.at.file === at.file && failure.at.line === at.line);
}

/** A daemon meets a property only at its next start, which is a later step. */
function stepThatSets({ name }: CaveatResult, { timeline }: ScenarioModel) {
  return allSteps(timeline).find(
    (step) => step.verb === 'configure' && Object.hasOwn(step.set, name),
  );
}

/** Returns the last step of the timeline that had begun when the run met the caveat. */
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
