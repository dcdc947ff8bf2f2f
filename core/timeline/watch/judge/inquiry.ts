/**
 * A rule that may need replays is a generator: it yields an experiment, and continues with the result. That keeps it
 * pure and lets it read from top to bottom. The judge runs it again from the start whenever there are new results.
 *
 * ../record.ts defines the terms: watch, fall, disruption and experiment.
 */

import type { Text } from '../../../base/errors/message.ts';
import { groupBy } from '../../../base/util/lists.ts';
import type { WatchProfile } from '../../../scenario/watch-profiles.ts';
import type { Experiment, ExperimentResult, MadeExperiment } from '../experiment.ts';
import type { RecordedCheck, WatchRecord } from '../record.ts';
import type { Watch } from './select-watch.ts';
import type { Fall } from './signals.ts';

export type Inquiry<T> = Generator<Experiment, T, ExperimentResult>;

/** A check, with all that the rules need to judge it. */
export interface Watched {
  readonly check: RecordedCheck;
  readonly watch: Watch;
  readonly record: WatchRecord;
  readonly profile: WatchProfile;
  readonly canReplay: boolean;
}

/**
 * How the watch of a check ended:
 * - `lasted`: the check stayed true.
 * - `repaired`: it stayed true, given that a later step ended the impairment (repairs.ts).
 * - `transient`: it fell because a state such as an election ended normally.
 * - `changed`: the timeline itself made it fall, by a later step or the end of a fault.
 * - `expected`: the scenario expects the change (expected-change.ts).
 * - `failed`: it fell without any of these excuses.
 * - `unverified`: the watch could not be completed.
 */
export type Outcome =
  /** Clean means that the check was never unknown, and that nothing else failed meanwhile. */
  | { readonly kind: 'lasted' | 'repaired'; readonly isClean: boolean }
  | { readonly kind: 'transient' | 'changed' | 'expected' }
  /**
   * `watch` is the watch in which the check failed. The long watch begins with the short one, if the profile has that.
   */
  | { readonly kind: 'failed'; readonly watch: Watch['kind']; readonly fall: Fall }
  | { readonly kind: 'unverified'; readonly error?: Text | undefined };

type ResultOf = (experiment: Experiment) => ExperimentResult | undefined;

/** Runs a rule until it has its answer, or needs an experiment that has not been made. */
export function evaluate<T>(
  inquiry: Inquiry<T>,
  resultOf: ResultOf,
): IteratorResult<Experiment, T> {
  let step = inquiry.next();
  while (!step.done) {
    const result = resultOf(step.value);
    if (!result) break;
    step = inquiry.next(result);
  }
  return step;
}

/** Experiments that differ only in the check that they watch share one replay. */
export function combineExperiments(experiments: readonly Experiment[]): Experiment[] {
  const setupOf = (candidate: Experiment) =>
    JSON.stringify(isCombinable(candidate) ? { ...candidate, checks: [] } : candidate);
  return groupBy(experiments, setupOf).map((group) => ({
    ...group[0]!,
    checks: group.flatMap(({ checks }) => checks),
  }));
}

export function indexResults(made: readonly MadeExperiment[]): ResultOf {
  const results = new Map(
    made.flatMap(({ experiment, result }) =>
      partsOf(experiment).map((part) => [JSON.stringify(part), result] as const),
    ),
  );
  return (experiment) => results.get(JSON.stringify(experiment));
}

/** Reverses `combineExperiments`. */
function partsOf(experiment: Experiment): Experiment[] {
  if (!isCombinable(experiment)) return [experiment];
  return experiment.checks.map((check) => ({ ...experiment, checks: [check] }));
}

/**
 * A replay with `recordsPast` or `omitted` cannot be shared, because its recorded past and the steps that pass in it
 * depend on which checks are watched.
 */
function isCombinable({ recordsPast, omitted }: Experiment): boolean {
  return !recordsPast && !omitted;
}
