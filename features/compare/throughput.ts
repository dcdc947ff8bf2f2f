/** Checks of how much a workload has done, such as `acknowledged, is: at least 20`. They depend on the machine's speed. */

import type { Matcher } from '../../core/plugin/matchers/matcher.ts';
import { allSteps, type ScenarioModel, type Step } from '../../core/scenario/model.ts';
import type { Check } from '../../core/scenario/step-parts.ts';
import type { ComparedOutcome, ComparedStep, OutcomeDifference, SlowClients } from './outcome.ts';
import { listUnconfirmed, type UnconfirmedCheck, unskippedSteps } from './unconfirmed.ts';

const THROUGHPUT = /\.(ops|acknowledged|rate)$/;

interface RequiredWork {
  readonly check: Check;
  readonly measure: string;
  readonly min: number;
  readonly coversWholeRun: boolean;
}

/**
 * Returns the lower limits that a check puts on throughput. A count of `at least 1` is not one, since it asks whether
 * the clients work at all.
 */
function requiredWorkIn(check: Check): RequiredWork[] {
  if (check.kind === 'not') return [];
  if (check.kind !== 'check') return check.checks.flatMap(requiredWorkIn);
  const { since, during, outside } = check.options;
  const [measure, matcher] = [String(check.options.measure), check.options.is as Matcher];
  if (check.expectation !== 'measure' || !THROUGHPUT.test(measure)) return [];

  const trivialMin = measure.endsWith('.rate') ? 0 : 1;
  if (matcher.kind !== 'quantity' || matcher.min <= trivialMin) return [];
  return [{ check, measure, min: matcher.min, coversWholeRun: !(since ?? during ?? outside) }];
}

function checksOnlyThroughput(step: Step): step is Step<'expect'> {
  const isThroughput = (check: Check) => check.kind === 'check' && requiredWorkIn(check).length > 0;
  return step.verb === 'expect' && step.checks.every(isThroughput);
}

/** Returns nothing if the step checks anything besides throughput. */
export function workRequiredBy({ title }: ComparedStep, scenario: ScenarioModel): RequiredWork[] {
  const steps = unskippedSteps(scenario).filter((step) => step.title === title);
  if (!steps.every(checksOnlyThroughput)) return [];
  return steps.flatMap(({ checks }) => checks.flatMap(requiredWorkIn));
}

/** Returns the step at which the real clients did some work but too little, if the simulation passed it. */
export function findShortfall(
  scenario: ScenarioModel,
  simulated: ComparedOutcome,
  { failure }: ComparedOutcome,
): SlowClients | undefined {
  const step = simulated.steps.find(({ path }) => path === failure?.step);
  if (!step?.passed || !failure?.measured) return undefined;
  const { measure, value } = failure.measured;
  const isShort = workRequiredBy(step, scenario).some(
    (required) => required.measure === measure && value > 0 && value < required.min,
  );
  return isShort ? { step: step.path, measure, reached: value } : undefined;
}

/**
 * Whether nothing but speed held the real clients back: they had no longer outage than the simulated ones, no other
 * harm, and errors only if those had some too.
 * @param inMeasures the differences between the measures of the two runs
 */
export function wereOnlySlow(
  { measure }: SlowClients,
  { simulated, real }: Readonly<Record<'simulated' | 'real', ComparedOutcome>>,
  inMeasures: readonly OutcomeDifference[],
): boolean {
  const workload = measure.replace(THROUGHPUT, '');
  const hasErrors = ({ measures }: ComparedOutcome) =>
    ['failed', 'unknown'].some((name) => measures[`${workload}.${name}`] !== '0');
  if (hasErrors(real) && !hasErrors(simulated)) return false;
  // Allow only durations that were shorter in the real run: it may have ended before the fault that caused the
  // simulated outage. For a difference in a count, such as `lost`, `isLate` is undefined.
  return inMeasures.every(({ isLate }) => isLate === false);
}

/**
 * In an outcome without `hasExactCounts`, any number above 0 met a lower limit of throughput. Returns the checks that
 * it cannot vouch for. It does vouch for a final check of the whole run, if its saved total meets the limit.
 */
export function weakenedCounts(
  scenario: ScenarioModel,
  { measures }: ComparedOutcome,
): UnconfirmedCheck[] {
  const finalSteps = allSteps(scenario.eventually.flatMap((goal) => goal.steps));
  const isInTotals = ({ measure, min, coversWholeRun }: RequiredWork) =>
    coversWholeRun && Number(measures[measure]) >= min;
  const steps = unskippedSteps(scenario);
  const inSteps = steps.flatMap((step) => {
    const required = step.verb === 'expect' ? step.checks.flatMap(requiredWorkIn) : [];
    return required.filter((work) => !(finalSteps.includes(step) && isInTotals(work)));
  });

  const inRules = [scenario, ...steps.filter((step) => step.verb === 'steps')]
    .flatMap(({ whenever = [] }) => whenever)
    .flatMap(({ answer }) => answer.flatMap(requiredWorkIn));
  return listUnconfirmed([...inSteps, ...inRules].map(({ check }) => check));
}
