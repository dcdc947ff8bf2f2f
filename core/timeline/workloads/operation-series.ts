/** Turns a workload's operations into the points of its latency plot. */

import { groupBy, maxBy } from '../../base/util/lists.ts';
import type { OperationSeries } from '../../result/chart.ts';
import type { LoggedOperation } from './subject.ts';

export type TimedOperation = Pick<LoggedOperation, 'beganAt' | 'endedAt' | 'end'>;

interface OperationSample {
  readonly startUs: number;
  readonly latencyUs: number;
}

const MAX_POINTS_PER_SERIES = 3_000;
const MAX_COLUMNS = 1_024;
const ROWS_PER_DECADE = 8;

/** Returns one series for each outcome that occurs, as of `endUs`. */
export function operationSeries(
  operations: readonly TimedOperation[],
  endUs: number,
): OperationSeries[] {
  const points = operations
    .filter(({ beganAt }) => beganAt <= endUs)
    .map(({ beganAt, endedAt = Infinity, end }) => ({
      startUs: beganAt,
      latencyUs: Math.min(endedAt, endUs) - beganAt,
      outcome: endedAt > endUs ? 'open' : end,
    }))
    .sort((a, b) => a.startUs - b.startUs);

  return groupBy(points, ({ outcome }) => outcome).map((series) => ({
    outcome: series[0]!.outcome,
    count: series.length,
    points: thin(series).map(({ startUs, latencyUs }) => [startUs / 1_000, latencyUs / 1_000]),
  }));
}

/**
 * Keeps the slowest point in each cell of a grid. Sampling would drop the outliers, which matter most. Columns divide
 * the time evenly, and rows divide the latency logarithmically. The columns are halved until few enough points remain.
 * The two `+ 1` avoid a division by zero and the logarithm of zero.
 */
function thin(sorted: readonly OperationSample[]): readonly OperationSample[] {
  const fromUs = sorted[0]!.startUs;
  const lengthUs = sorted.at(-1)!.startUs - fromUs + 1;
  let kept = sorted;
  for (let columns = MAX_COLUMNS; kept.length > MAX_POINTS_PER_SERIES; columns /= 2) {
    const cells = groupBy(kept, ({ startUs, latencyUs }) => {
      const column = Math.floor(((startUs - fromUs) / lengthUs) * columns);
      const row = Math.floor(Math.log10(latencyUs + 1) * ROWS_PER_DECADE);
      return `${column}/${row}`;
    });
    kept = cells.map((cell) => maxBy(cell, ({ latencyUs }) => latencyUs)!);
  }
  return kept;
}
