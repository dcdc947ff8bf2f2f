/** Finds the periods that contain a given time. */

import type { ChartPeriod } from '../../../core/result/chart.ts';
import { binarySearch } from './search.ts';

/** Whether a period contains `timeMs`. The period's end is exclusive, unless it is the end of the chart. */
export function periodContains(
  { fromMs, toMs }: ChartPeriod,
  timeMs: number,
  endMs: number,
): boolean {
  return fromMs <= timeMs && (timeMs < toMs || toMs >= endMs);
}

/** Returns the period that contains a time. `periods` must be sorted and must not overlap. */
export function periodAt<T extends ChartPeriod>(
  periods: readonly T[],
  timeMs: number,
  endMs: number,
): T | undefined {
  const last = periods[binarySearch(periods.length, (at) => periods[at]!.fromMs > timeMs) - 1];
  return last && periodContains(last, timeMs, endMs) ? last : undefined;
}
