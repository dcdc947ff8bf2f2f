/** Chooses the steps of the default screen: all that changed something, or the first and last of a long timeline. */

import type { Failure } from '../../../core/result/failure.ts';
import { MAX_LISTED_STEPS } from '../../diagnosis/timeline/step-rounds.ts';
import { isEffectShown, isEventShown } from './timeline-details.ts';
import { isSameStep, type ListedStep, type StepEntry } from './timeline-layout.ts';

/** Mistakes are usually made early, so a cut timeline keeps more of its start than of its end. */
const FIRST_STEPS = 10;
const LAST_STEPS = MAX_LISTED_STEPS - FIRST_STEPS;

export function stepsOnScreen(entries: readonly StepEntry[], failure: Failure): StepEntry[] {
  const listed = entries
    .filter((entry) => isListed(entry, failure))
    .sort((a, b) => a.step.timeMs - b.step.timeMs);
  if (listed.length <= MAX_LISTED_STEPS) return listed;

  // Later rounds go first, since their first round still stands for them.
  const distinct = listed.filter(({ step }) => step.firstRound === undefined);
  if (distinct.length <= MAX_LISTED_STEPS) return distinct;

  return [...distinct.slice(0, FIRST_STEPS), ...distinct.slice(-LAST_STEPS)];
}

/** Counts the steps that changed something, and that are neither among `shown` nor later rounds of one of them. */
export function countOmitted(
  shown: readonly ListedStep[],
  { step: failedPath, timeline = [], omittedStepCount = 0 }: Failure,
): number {
  const shownPaths = new Set(shown.map(({ path }) => path));
  const coveredCount = timeline
    .filter(({ path }) => shownPaths.has(path) || path === failedPath)
    .filter(({ firstRound }) => firstRound === undefined || !shownPaths.has(firstRound))
    .reduce((sum, { rounds }) => sum + (rounds?.count ?? 1), 0);

  return timeline.length + omittedStepCount - coveredCount;
}

function isListed(entry: StepEntry, failure: Failure): boolean {
  const { step, result, chainEvents, effects, ineffectiveActions } = entry;
  const { faults = [] } = failure;
  if ([...chainEvents, ...ineffectiveActions].some((event) => isEventShown(event, failure)))
    return true;
  if (step.firstRound !== undefined) return differsFromEarlierRounds(step, failure);

  // The report begins with the failed step.
  if (result && result.path === failure.step)
    return effects.some((group) => isEffectShown(group, entry, failure));
  if (step.effects !== undefined) return true;

  // The failures that early releases stored have no records, but name their faults.
  return result?.verb === 'fault' || faults.some((fault) => isSameStep(fault, step));
}

/** Whether a round is still in force, is the last step before the longest outage, or has a new kind of effect. */
function differsFromEarlierRounds(
  round: ListedStep,
  { timeline = [], outages = [] }: Failure,
): boolean {
  const [outage] = outages;
  const beforeOutage = outage && timeline.findLast(({ timeMs }) => timeMs <= outage.fromMs);
  if (round.isInForce || round === beforeOutage) return true;

  const earlierKinds = timeline
    .filter(
      ({ path, firstRound = path, timeMs }) =>
        firstRound === round.firstRound && timeMs < round.timeMs,
    )
    .flatMap(({ effects }) => effects.map(({ kind }) => kind));
  return (round.effects ?? []).some(({ kind }) => !earlierKinds.includes(kind));
}
