/**
 * The time axis of a chart. It is linear, except that long periods without events are compressed
 * ("folded"), so that seconds stay visible in a run of an hour.
 */

import type { ChartPeriod } from '../../core/result/chart.ts';

export interface CompressedPeriod extends ChartPeriod {
  readonly left: number;
  readonly right: number;
}

export interface TimeScale {
  /** Returns the x position of a time, clamped to the ends of the axis. */
  at(ms: number): number;
  readonly folds: readonly CompressedPeriod[];
  readonly ticks: readonly number[];
}

/** A gap between events takes at most this share of the width, or three average gaps' worth if that is more. */
const MAX_GAP_SHARE = 0.1;
const MAX_CAPPING_ROUNDS = 100;
const CAP_TOLERANCE = 1.001;
const MIN_TICK_DISTANCE = 64;
const TICK_STEPS_MS = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000,
].concat([30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 14_400, 43_200].map((s) => s * 1_000));

/** Creates the time axis for a period. `moments` are the times of all events. */
export function timeScale(
  { fromMs, toMs }: ChartPeriod,
  moments: Iterable<number>,
  { left, right }: { readonly left: number; readonly right: number },
): TimeScale {
  const inside = [...moments].filter((ms) => ms > fromMs && ms < toMs);
  const edges = [...new Set([fromMs, ...inside, toMs])].sort((a, b) => a - b);
  const gaps = edges.slice(1).map((ms, at) => ms - edges[at]!);
  const maxGap = maxGapLength(gaps);
  const total = cappedTotal(gaps, maxGap) || 1;
  const widthPerMs = (right - left) / total;
  const positions = [left];
  for (const gap of gaps) positions.push(positions.at(-1)! + Math.min(gap, maxGap) * widthPerMs);

  const positionOf = (ms: number): number => {
    if (ms <= fromMs) return left;
    if (ms >= toMs) return right;
    const next = firstAfter(edges, ms);
    const start = edges[next - 1]!;
    const share = (ms - start) / (edges[next]! - start);
    return positions[next - 1]! + share * (positions[next]! - positions[next - 1]!);
  };

  const folds = gaps.flatMap((gap, n) =>
    gap > maxGap
      ? [{ fromMs: edges[n]!, toMs: edges[n + 1]!, left: positions[n]!, right: positions[n + 1]! }]
      : [],
  );
  return {
    at: positionOf,
    folds,
    ticks: ticksOf({ fromMs, toMs }, positionOf, folds, MIN_TICK_DISTANCE / widthPerMs),
  };
}

/** Returns the length to which longer gaps are compressed, so that no gap exceeds its share of the width. */
function maxGapLength(gaps: readonly number[]): number {
  const share = Math.min(1, Math.max(MAX_GAP_SHARE, 3 / gaps.length));
  let maxGap = Math.max(...gaps, 0);
  // Capping the gaps shrinks the total, and with it the allowed length. Repeat until the cap is stable.
  for (let round = 0; round < MAX_CAPPING_ROUNDS; round++) {
    const allowed = share * cappedTotal(gaps, maxGap);
    if (maxGap <= allowed * CAP_TOLERANCE) break;
    maxGap = allowed;
  }
  // Do not break the axis for a gap that would shrink by less than half.
  return Math.max(maxGap, ...gaps.filter((gap) => gap < 2 * maxGap));
}

function cappedTotal(gaps: readonly number[], maxGap: number): number {
  return gaps.reduce((sum, gap) => sum + Math.min(gap, maxGap), 0);
}

/** Returns round tick times, spaced so that their labels fit, and skipping compressed periods. */
function ticksOf(
  { fromMs, toMs }: ChartPeriod,
  positionOf: TimeScale['at'],
  folds: readonly CompressedPeriod[],
  minStepMs: number,
): number[] {
  const step = TICK_STEPS_MS.find((stepMs) => stepMs >= minStepMs) ?? TICK_STEPS_MS.at(-1)!;
  const ticks: number[] = [];
  let ms = Math.ceil(fromMs / step) * step;
  while (ms <= toMs) {
    const fold = folds.find((candidate) => ms > candidate.fromMs && ms < candidate.toMs);
    if (fold) {
      ms = Math.ceil(fold.toMs / step) * step;
      continue;
    }
    const last = ticks.at(-1);
    if (last === undefined || positionOf(ms) - positionOf(last) >= MIN_TICK_DISTANCE)
      ticks.push(ms);
    ms += step;
  }

  return ticks;
}

function firstAfter(edges: readonly number[], ms: number): number {
  let low = 0;
  let high = edges.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (edges[middle]! > ms) high = middle;
    else low = middle + 1;
  }
  return low;
}
