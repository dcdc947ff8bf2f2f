/** Compares the measures of a simulated and a real run: outages, checked durations, and wrong results. */

import type { Registry } from '../../core/plugin/loading/registry.ts';
import { describeMeasure } from '../../core/plugin/matchers/measurement.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { collectChecks } from '../../core/timeline/assertions/check-needs.ts';
import { loadRealPluginsFor } from '../apache/plugins.ts';
import { findMeasureSpec } from '../apache/slack.ts';
import { flattenChecks, SupportChecker } from '../apache/support/unsupported.ts';
import {
  type ComparedOutcome,
  type Duration,
  type OutcomeDifference,
  parseMeasuredDuration,
  type RunComparison,
  type SimulatedRange,
} from './outcome.ts';
import { type SeedSampler, toleranceMs } from './seeds.ts';
import { startupDelayMs } from './waits.ts';

/** Compares measures without adding the slack for slow machines, because users base decisions on these figures. */
export async function compareMeasures(
  scenario: ScenarioModel,
  registry: Registry,
  seeds: SeedSampler,
  real: ComparedOutcome,
): Promise<RunComparison> {
  const checked = collectChecks(scenario)
    .flatMap(flattenChecks)
    .map(({ options }) => options.measure);
  // A measure covers the whole run, so its difference is reported at the last step.
  const step = real.steps.at(-1)!.path;
  const realPlugins = await loadRealPluginsFor(registry, scenario.cluster.software);
  const support = new SupportChecker(registry, realPlugins);

  const differences: OutcomeDifference[] = [];
  const ranges: SimulatedRange[] = [];
  for (const [measure, text] of Object.entries(real.measures)) {
    // A count of events that real hosts do not report is always 0 there.
    if (support.ofMeasure(measure).length > 0) continue;

    const spec = findMeasureSpec(measure, scenario, registry);
    const name = measure.slice(measure.indexOf('.') + 1);
    // Skip `longest-gap`: in a real run, it often measures the startup of the workload's JVM.
    const isLimited = checked.includes(measure) && name !== 'longest-gap';

    let measureDifference: MeasureDifference | undefined;
    if (spec?.isHarm || name === 'unserved')
      measureDifference = compareCount(measure, seeds.first, text);
    else if (spec?.unit === 'duration' && (isLimited || name === 'longest-outage')) {
      const compared = await compareDuration(
        measure,
        seeds,
        text,
        startupDelayMs(seeds.first, real),
      );
      if (compared) ranges.push(compared.range);
      measureDifference = compared?.difference;
    }

    const what = name === 'lost' ? 'lost writes' : 'measure';
    if (measureDifference) differences.push({ step, what, measure, ...measureDifference });
  }

  return { differences, ranges };
}

type MeasureDifference = Pick<
  OutcomeDifference,
  'simulated' | 'real' | 'isLate' | 'isSlowStart' | 'isUnending'
>;

/** Compares counts only as zero or non-zero, because the exact count depends on the speed of the clients. */
function compareCount(
  measure: string,
  simulated: ComparedOutcome,
  realText: string,
): MeasureDifference | undefined {
  const text = simulated.measures[measure];
  if (text === undefined || (text === '0') === (realText === '0')) return undefined;
  const line = (count: string) => `${measure} is ${count === '0' ? count : 'more than 0'}`;
  return { simulated: [line(text)], real: [line(realText)] };
}

/**
 * Simulates further seeds until their range covers the real duration, and returns a difference if it never does.
 * Returns undefined if either side lacks the duration.
 * @param delayMs how much longer a real JVM took to start. A difference that this explains is marked `isSlowStart`
 */
async function compareDuration(
  measure: string,
  seeds: SeedSampler,
  realText: string,
  delayMs: number,
): Promise<{ range: SimulatedRange; difference?: MeasureDifference } | undefined> {
  const real = parseMeasuredDuration(realText);
  if (!real) return undefined;

  const read = (outcome: ComparedOutcome, seed: number) => {
    const duration = parseMeasuredDuration(outcome.measures[measure] ?? '');
    return duration && { seed, ...duration };
  };

  const sample = await seeds.sample(read, (durations) => covers(durations, real));
  if (!sample) return undefined;

  const range = { measure, values: sample.values };
  if (sample.agrees) return { range };

  const delayed = sample.values.map((value) => ({ ...value, ms: value.ms + delayMs }));
  const isSlowStart = !real.isOpen && covers([...sample.values, ...delayed], real);
  const difference = {
    simulated: [`${measure} is ${describeRange(range)}`],
    real: [`${measure} is ${realText}`],
    isLate: real.isOpen || sample.values.every(({ ms }) => real.ms > ms),
    ...(isSlowStart && { isSlowStart }),
    ...(sample.values.every((value) => isUnending(value) !== isUnending(real)) && {
      isUnending: true,
    }),
  };
  return { range, difference };
}

/** `35 s to 58 s, in 4 seeds` */
export function describeRange({ values }: SimulatedRange): string {
  const sorted = values.toSorted((a, b) => a.ms - b.ms).map(describe);
  if (sorted.length === 1) return `${sorted[0]}, in 1 seed`;
  return `${sorted[0]} to ${sorted.at(-1)}, in ${sorted.length} seeds`;
}

/** Whether the real duration is within the simulated range. An unfinished wait matches only an unfinished wait. */
function covers(simulated: readonly Duration[], real: Duration): boolean {
  if (isUnending(real)) return simulated.some(isUnending);
  const ended = simulated.flatMap((duration) => (isUnending(duration) ? [] : duration.ms));
  if (ended.length === 0) return false;
  const [minMs, maxMs] = [Math.min(...ended), Math.max(...ended)];
  return minMs - toleranceMs(minMs) <= real.ms && real.ms <= maxMs + toleranceMs(maxMs);
}

/** Whether the wait was still in progress when the run ended. One that had only just begun counts as finished. */
function isUnending({ ms, isOpen }: Duration): boolean {
  return isOpen && ms > toleranceMs(0);
}

function describe({ ms, isOpen }: Duration): string {
  return `${isOpen ? 'at least ' : ''}${describeMeasure(ms * 1_000, 'duration')}`;
}
