/** Compresses idle periods of the time axis, by a mapping from virtual time to displayed time. */

import { binarySearch } from './search.ts';

/** A piecewise linear mapping from `times` to `shown`. Both lists ascend. */
export interface TimeFolding {
  readonly times: readonly number[];
  readonly shown: readonly number[];
  /** The indexes in `times` at which a folded period starts. It ends at the next index. */
  readonly folds: readonly number[];
}

export function identityTimeFolding(endMs: number): TimeFolding {
  return { times: [0, endMs], shown: [0, endMs], folds: [] };
}

/** Shrinks each period without events to half of `quietMs`, if it is longer than `quietMs` without its margins. */
export function foldIdleTime(
  events: Iterable<number>,
  endMs: number,
  quietMs: number,
): TimeFolding {
  const sorted = Float64Array.from([0, ...events, endMs]).sort();
  const times = [0];
  const shown = [0];
  const folds: number[] = [];

  const add = (timeMs: number, length: number) => {
    shown.push(shown.at(-1)! + length);
    times.push(timeMs);
  };

  // Leaves an unfolded margin on both sides, so that events do not touch the fold.
  const margin = quietMs / 4;
  for (let at = 1; at < sorted.length; at++) {
    const from = sorted[at - 1]! + margin;
    const to = sorted[at]! - margin;
    if (to - from <= quietMs) continue;
    add(from, from - times.at(-1)!);
    folds.push(times.length - 1);
    add(to, quietMs / 2);
  }

  add(endMs, endMs - times.at(-1)!);
  return { times, shown, folds };
}

/** Linear interpolation from one list to the other. Outside their range, the slope is 1. */
export function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const last = from.length - 1;
  if (value <= from[0]!) return to[0]! + value - from[0]!;
  if (value >= from[last]!) return to[last]! + value - from[last]!;
  // Fast path without folds, because this runs for each mark of each frame.
  const at = last === 1 ? 1 : binarySearch(from.length, (index) => from[index]! > value);
  const start = from[at - 1]!;
  const shift = to[at - 1]!;
  return shift + ((value - start) / (from[at]! - start)) * (to[at]! - shift);
}
