/** Computes the ticks of the time axis: round times, far enough apart for their labels. */

import type { TimeScale } from './time-scale.ts';

export interface Tick {
  readonly x: number;
  readonly label: string;
}

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const STEPS_MS = [
  ...[0.001, 0.01, 0.1, 1, 10, 100].flatMap((ms) => [ms, 2 * ms, 5 * ms]),
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE),
  ...[1, 2, 6, 12, 24, 120, 240].map((hours) => hours * HOUR),
];
/** A tick is dropped if it is closer to the previous one than this share of the spacing, as after a fold. */
const MIN_SPACING_SHARE = 0.9;
/** Keeps a rounding error in a logarithm from adding a decimal place. */
const EPSILON = 1e-9;

/** Returns ticks at least `spacingPx` apart, skipping folded idle periods. */
export function axisTicks(scale: TimeScale, spacingPx: number): Tick[] {
  const { view, width } = scale;
  const minStepMs = (spacingPx / width) * (view.to - view.from);
  const stepMs = STEPS_MS.find((ms) => ms >= minStepMs) ?? STEPS_MS.at(-1)!;
  const folds = scale.folds();
  const endMs = scale.timeAt(width);

  const ticks: Tick[] = [];
  let index = Math.ceil(scale.timeAt(0) / stepMs);
  while (index * stepMs <= endMs) {
    const timeMs = index * stepMs;
    const fold = folds.find(({ fromMs, toMs }) => fromMs < timeMs && timeMs < toMs);
    if (fold) {
      index = Math.floor(fold.toMs / stepMs) + 1;
      continue;
    }

    const x = scale.x(timeMs);
    const previousX = ticks.at(-1)?.x ?? -spacingPx;
    const hasRoom = x - previousX >= spacingPx * MIN_SPACING_SHARE;
    if (hasRoom) ticks.push({ x, label: formatTick(timeMs, stepMs) });
    index++;
  }

  return ticks;
}

/** Formats a tick as `12 s` or `12.503 s`; from one minute on, if ticks are 15 s or more apart, as `1:02:30`. */
function formatTick(timeMs: number, stepMs: number): string {
  if (stepMs < 15 * SECOND || timeMs < MINUTE) {
    const digits = Math.max(0, Math.ceil(Math.log10(SECOND / stepMs) - EPSILON));
    return `${(timeMs / SECOND).toFixed(digits)} s`;
  }

  const totalSeconds = Math.round(timeMs / SECOND);
  const hours = Math.floor(totalSeconds / 3_600);
  const minutes = Math.floor(totalSeconds / 60) % 60;
  const seconds = twoDigits(totalSeconds % 60);
  return hours > 0 ? `${hours}:${twoDigits(minutes)}:${seconds}` : `${minutes}:${seconds}`;
}

function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
