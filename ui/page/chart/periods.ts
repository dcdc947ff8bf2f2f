/** Which of the periods of a chart are in force at a moment. */

import type { Period } from '../../../core/scenario/chart.ts';
import { firstWhere } from './search.ts';

/** What lasts to the end of the chart is still in force there. */
export function covers({ fromMs, toMs }: Period, timeMs: number, endMs: number): boolean {
  return fromMs <= timeMs && (timeMs < toMs || toMs >= endMs);
}

/** `periods` ascend and do not overlap. */
export function periodAt<T extends Period>(
  periods: readonly T[],
  timeMs: number,
  endMs: number,
): T | undefined {
  const last = periods[firstWhere(periods.length, (at) => periods[at]!.fromMs > timeMs) - 1];
  return last && covers(last, timeMs, endMs) ? last : undefined;
}
