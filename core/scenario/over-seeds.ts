/**
 * The distribution of a measure over many seeds: minimum, median, 99th percentile and maximum. Each is
 * the value of an actual run (nearest rank), so that an outlier can be reproduced by its seed.
 */

import { render, type Translatable } from '../base/errors/message.ts';
import { mapValues } from '../base/util/records.ts';
import { testMatcher } from '../plugin/matchers/match.ts';
import type { Matcher } from '../plugin/matchers/matcher.ts';
import { formatValueOrLowerBound } from '../plugin/matchers/measurement.ts';
import type { Span } from '../plugin/values/source.ts';
import type { MeasureResult, ScenarioResult } from '../result/result.ts';

/** Maps each statistic that `over-seeds` accepts to its quantile. */
export const STATISTICS = { least: 0, median: 0.5, p99: 0.99, most: 1 } as const;
export type Statistic = keyof typeof STATISTICS;

/** A limit of `over-seeds`: `{ measure: writer.p99, median: at most 5ms }`. */
export interface SeedLimit {
  readonly measure: string;
  readonly statistic: Statistic;
  readonly is: Matcher;
  readonly at: Span;
}

export interface Quantile extends Translatable {
  readonly value: number;
  readonly text: string;
  readonly seed: number;
  readonly uptimeMs?: number;
  /** The value is only a lower bound, because the span of `seed` has not ended. */
  readonly isOpen?: boolean;
}

export type Distribution = Readonly<Record<Statistic, Quantile>>;

type Measured = Pick<ScenarioResult, 'seed' | 'uptimeMs' | 'workloads' | 'measures'>;

interface Sample extends Pick<MeasureResult, 'value' | 'unit' | 'isOpen'> {
  readonly seed: number;
  readonly uptimeMs: number | undefined;
}

/** Returns the distribution of each measure, ignoring runs without a value. */
export function distributions(runs: readonly Measured[]): ReadonlyMap<string, Distribution> {
  const names = new Set<string>();
  for (const { workloads, measures } of runs) {
    for (const workload of workloads)
      for (const measure in workload.measures) names.add(`${workload.name}.${measure}`);
    for (const measure in measures) names.add(measure);
  }
  // One measure at a time, since a large sweep has millions of samples.
  return new Map([...names].map((name) => [name, distribution(samplesOf(name, runs))]));
}

function samplesOf(measure: string, runs: readonly Measured[]): Sample[] {
  return runs.flatMap((run) => {
    const result = resultOf(measure, run);
    if (!result) return [];
    const { value, unit, isOpen = false } = result;
    return { value, unit, isOpen, seed: run.seed, uptimeMs: run.uptimeMs };
  });
}

function resultOf(measure: string, { workloads, measures }: Measured): MeasureResult | undefined {
  for (const { name, measures: workloadMeasures } of workloads) {
    const result =
      measure.startsWith(`${name}.`) && workloadMeasures[measure.slice(name.length + 1)];
    if (result) return result;
  }
  return measures[measure];
}

/**
 * Tests a limit. A seed without a value, or with only a lower bound, could have had any larger value, so the limit
 * must hold for the lowest and for the highest result that is possible.
 */
export function testLimit(
  { measure, statistic, is }: SeedLimit,
  runs: readonly Measured[],
): boolean {
  const measurements = runs.map((run) => resultOf(measure, run));
  const lowest = measurements.map((measurement) => measurement?.value ?? 0);
  const highest = measurements.map((measurement) =>
    measurement && !measurement.isOpen ? measurement.value : Number.MAX_SAFE_INTEGER,
  );

  const quantile = (values: number[]) =>
    nearestRank(
      values.toSorted((a, b) => a - b),
      STATISTICS[statistic],
    );

  return (
    measurements.some(Boolean) &&
    [lowest, highest].every((values) => testMatcher(is, quantile(values)))
  );
}

export function seedsWithoutValue(measure: string, runs: readonly Measured[]): number[] {
  return runs.filter((run) => !resultOf(measure, run)).map(({ seed }) => seed);
}

function nearestRank<T>(sorted: readonly T[], share: number): T {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)]!;
}

/**
 * An open sample measures an interval that has not ended. A statistic that could still grow with such samples is marked
 * as a lower bound.
 *
 * Each statistic is ranked twice: as measured (`soFar`), and as if every open sample grew beyond all others
 * (`atWorst`). With an open 1 s, 2 s and 3 s, the median is 2 s so far and 3 s at worst, so 2 s is a lower bound. Its
 * seed is then that of the largest open sample up to that value, since that run leaves the statistic uncertain.
 */
function distribution(samples: readonly Sample[]): Distribution {
  const soFar = samples.toSorted((a, b) => a.value - b.value || a.seed - b.seed);
  const openSamples = soFar.filter(({ isOpen }) => isOpen);
  const atWorst = [...soFar.filter(({ isOpen }) => !isOpen), ...openSamples];

  return mapValues(STATISTICS, (share) => {
    const { value, unit } = nearestRank(soFar, share);
    const worst = nearestRank(atWorst, share);
    const isOpen = worst.isOpen === true || worst.value > value;
    const { seed, uptimeMs } = isOpen
      ? openSamples.findLast((sample) => sample.value <= value)!
      : worst;
    const text = formatValueOrLowerBound(value, unit, isOpen);

    return render({
      value,
      seed,
      ...(uptimeMs !== undefined && { uptimeMs }),
      ...(isOpen && { isOpen }),
      text,
    });
  }) as Distribution;
}
