/**
 * Converts periods to marks in pixels. Neighbours narrower than two pixels merge into one mark, so that
 * a frame costs the same for a hundred events as for a million.
 */

import type { ChartPeriod } from '../../../core/result/chart.ts';
import { binarySearch, exponentialSearch } from './search.ts';
import type { TimeScale } from './time-scale.ts';

export interface Mark<T> {
  readonly x0: number;
  readonly x1: number;
  /** The period that this mark shows. If several periods were merged, the last of them. */
  readonly of: T;
  /** The number of merged periods. */
  readonly count: number;
}

/** Narrower periods are merged. */
const MIN_PX = 2;

/** Returns the marks in view. `periods` must be sorted and must not overlap. */
export function visibleMarks<T extends ChartPeriod>(
  periods: readonly T[],
  scale: TimeScale,
): Mark<T>[] {
  const marks: Mark<T>[] = [];
  const { starts, ends } = edgesOf(periods);
  const startMs = scale.timeAt(0);
  const endMs = scale.timeAt(scale.width);

  let at = binarySearch(ends.length, (index) => ends[index]! >= startMs);
  while (at < ends.length && starts[at]! <= endMs) {
    const x0 = Math.max(-1, scale.x(starts[at]!));
    const x1 = scale.x(ends[at]!);

    let next = at + 1;
    if (x1 - x0 < MIN_PX) {
      const nextMs = scale.timeAt(x0 + MIN_PX);
      next = exponentialSearch(ends.length, (other) => ends[other]! > nextMs, next);
    }

    const end = next === at + 1 ? Math.max(x1, x0 + 1) : x0 + MIN_PX;
    const right = Math.min(scale.width + 1, end);
    marks.push({ x0, x1: right, of: periods[next - 1]!, count: next - at });
    at = next;
  }

  return marks;
}

interface Edges {
  readonly starts: Float64Array;
  readonly ends: Float64Array;
}

const edgeCache = new WeakMap<readonly ChartPeriod[], Edges>();

/** Caches start and end times in typed arrays: reading a million objects would take most of a frame. */
function edgesOf(periods: readonly ChartPeriod[]): Edges {
  let edges = edgeCache.get(periods);
  if (!edges) {
    edges = {
      starts: Float64Array.from(periods, ({ fromMs }) => fromMs),
      ends: Float64Array.from(periods, ({ toMs }) => toMs),
    };
    edgeCache.set(periods, edges);
  }
  return edges;
}
