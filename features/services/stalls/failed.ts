/** The exposures of a failure: could a stall have caused it, and may a repetition of the run replace it? */

import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult, WorkloadResult } from '../../../core/result/result.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { around, type Exposure, type Period } from './exposure.ts';
import { type TimedStep, toUs } from './step-times.ts';

/** If the members have stalled too, their timers fire at once, and what follows from that shows within this time. */
const REACTION_US = 2_000_000;
/** The codes of the messages for a command that has hung, or that has given the right answer at the wrong time. */
const UNTIMELY_COMMAND_CODES = [
  'timed-out',
  'came-too-late',
  'so-after-sooner',
  'took-too-long',
  'took-otherwise',
];
const WRONG_HISTORIES = [LOST_WRITES, 'linearizability'];

/** No stall makes a history wrong: a late answer only widens the time in which its operation may have taken effect. */
export function hasWrongHistory({ workloads }: ScenarioResult, { by }: Failure): boolean {
  return WRONG_HISTORIES.includes(by) || workloads.some(hasAnomaly);
}

function hasAnomaly({ history, measures }: WorkloadResult): boolean {
  if (!history?.collection) return history?.linearizable === false || Boolean(measures.lost?.value);

  const wrongReads = Object.values(history.collection.wrongReads);
  return Boolean(measures.lost?.value) || wrongReads.some((count) => count > 0);
}

export function failedStepOf(
  { step }: Failure,
  steps: readonly TimedStep[],
): TimedStep | undefined {
  return steps.find(({ scope, result }) => scope.path === step && result?.passed === false);
}

export function exposuresOfFailure(
  failure: Failure,
  failedStep: TimedStep | undefined,
  timeline: Period,
): Exposure[] {
  const { step, limit, grace = [], startUs } = failedStep ?? {};
  const subject = step ?? { title: failure.expected ?? failure.by, at: failure.at };
  const exposed = (periods: readonly Period[], marginUs = 0): Exposure => ({
    subject,
    effect: 'failure',
    periods,
    marginUs,
  });

  const failedUs = toUs(failure.atMs);
  const excess = excessOfMetric(failure);
  if (excess !== undefined) return [exposed([timeline], excess)];

  // The service has had its whole limit, unless the stall kept its answer from being read in time, or took most of it.
  const deadlineUs = limit && limit.startUs + limit.max;
  if (deadlineUs !== undefined && deadlineUs <= failedUs && !failure.hadHeld)
    return [exposed([around(deadlineUs)]), exposed([[limit!.startUs, deadlineUs]], limit!.max / 2)];

  const reactionStartUs = Math.min(
    failedUs - REACTION_US,
    step?.verb === 'run' ? startUs! : failedUs,
  );
  return [exposed([...grace, [reactionStartUs, failedUs]])];
}

/** By how much a metric exceeded its upper bound. Durations are in microseconds, so a count has next to no margin. */
function excessOfMetric({ violations = [] }: Failure): number | undefined {
  const excesses = violations.flatMap((violation) => {
    if (violation.kind !== 'measure' || !violation.limit) return [];
    const excess = violation.value! - violation.limit.value;
    return excess > 0 ? excess : [];
  });
  return excesses.length > 0 ? Math.max(...excesses) : undefined;
}

/**
 * Whether the run has failed only because something took too long, or came too early.
 *
 * Anything else was observed, and may be a rare defect that a second run would not meet: a violation of `always`,
 * `never`, `for` or an invariant, a check without a time limit, or a command's wrong answer, which is how a test
 * without a workload sees a lost write.
 */
export function isMatterOfTime(result: ScenarioResult, failedStep: TimedStep | undefined): boolean {
  const { kind, hadHeld, isFinal, otherFailures = [], messages } = result.failure!;
  if (kind === 'whenever') return true;
  if (kind !== 'expectation' || !failedStep || otherFailures.length > 0) return false;

  const { step, limit } = failedStep;
  if (step.verb === 'run') return UNTIMELY_COMMAND_CODES.includes(messages?.message?.code ?? '');
  if (step.verb !== 'expect' && step.verb !== 'wait') return false;
  return exceedsOnlyDurations(result) || (limit !== undefined && !hadHeld && !isFinal);
}

function exceedsOnlyDurations({ failure, workloads }: ScenarioResult): boolean {
  const durations = workloads.flatMap(({ name, measures }) =>
    Object.entries(measures).flatMap(([key, { unit }]) =>
      unit === 'duration' ? `${name}.${key}` : [],
    ),
  );
  const { violations = [] } = failure!;
  return (
    violations.length > 0 &&
    violations.every(
      (violation) => violation.kind === 'measure' && durations.includes(violation.measure),
    )
  );
}
