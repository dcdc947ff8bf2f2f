/** `within`, `since` and `for`. A plain `expect`, `eventually`, `wait` and the answer of `whenever` are special cases. */

import type { Micros } from '../../scenario/cluster-model.ts';
import { type Stretch, stretches, type TruthSignal } from './signal.ts';

/** A check must become true between `earliest` and `deadline`, both inclusive, and then stay true for `lasts`. */
export interface Window {
  /** The start of the step, or the time that `since` names. */
  readonly start: Micros;
  readonly earliest: Micros;
  readonly deadline: Micros;
  readonly lasts: Micros;
  /** When the step began, if that was after `start`. */
  readonly stepBegan?: Micros;
}

/** Without limits, the window is one instant. */
export function windowFrom(
  start: Micros,
  { min, max }: { readonly min: Micros; readonly max: Micros } = { min: 0, max: 0 },
  lasts: Micros = 0,
): Window {
  return { start, earliest: start + min, deadline: start + max, lasts };
}

export type WindowDecision =
  /**
   * `unknownUs` is how long the signal was unknown or unrecorded before `earliest`, where it may have been true too
   * early.
   */
  | { readonly kind: 'held'; readonly at: Micros; readonly unknownUs: Micros }
  | { readonly kind: 'early'; readonly at: Micros }
  /** `at` is set if it became true after the deadline. */
  | { readonly kind: 'late'; readonly at: Micros | undefined }
  /** It became true in time, but only for `heldUs`. */
  | { readonly kind: 'broken'; readonly heldUs: Micros }
  /** The verdict depends on the time before `before`, when the signal begins. */
  | { readonly kind: 'unobserved'; readonly before: Micros };

/** No decision yet. Ask again when the signal changes, and at `next` even if it does not. */
export interface Undecided {
  readonly kind: 'undecided';
  readonly next: Micros;
}

/**
 * Judges a signal against a window; signal.ts has examples. The deciding stretch (`stable`) is the first true one that
 * begins by the deadline and either outlasts `lasts` or is still going on. If there is none by the deadline, the result
 * is `broken` if the signal was true too briefly, `unobserved` if it was not recorded in time, and otherwise `late`.
 */
export function within(signal: TruthSignal, window: Window): WindowDecision | Undecided {
  const { start, earliest, deadline, lasts } = window;
  const periods = withoutEarlierTruth(stretches(signal, start), window);
  const trueByDeadline = periods.filter(({ truth, from }) => truth === true && from <= deadline);
  const stable = trueByDeadline.find(
    ({ from, to, isLast }) => lasts === 0 || isLast || to > from + lasts,
  );
  if (stable) {
    const end = stable.from + lasts;
    return signal.until < end
      ? { kind: 'undecided', next: end }
      : decideStart(stable, periods, window);
  }
  if (signal.until < deadline) {
    // A measure can grow without any event, so look once more just before each bound.
    return { kind: 'undecided', next: signal.until < earliest - 1 ? earliest - 1 : deadline };
  }

  const last = trueByDeadline.at(-1);
  if (last) return { kind: 'broken', heldUs: last.to - last.from };

  const before = periods[0]?.from ?? signal.until;
  if (periods.length === 0 || before > deadline) return { kind: 'unobserved', before };
  return { kind: 'late', at: periods.find(({ truth }) => truth === true)?.from };
}

/**
 * With `since` and a lower bound, a check may still be true from before when the window opens. If it became false
 * before the step began, this treats that first period as false, so that it does not count as early.
 */
function withoutEarlierTruth(
  periods: Stretch[],
  { start, earliest, stepBegan }: Window,
): Stretch[] {
  if (earliest === start || stepBegan === undefined || periods[0]?.truth !== true) return periods;
  const firstFalse = periods.find(({ truth }) => truth === false);
  if (!firstFalse || firstFalse.from > stepBegan) return periods;
  return [
    { ...firstFalse, from: periods[0].from },
    ...periods.slice(periods.indexOf(firstFalse) + 1),
  ];
}

/** Compares the start of the stretch that satisfies the check with the earliest time. */
function decideStart(stable: Stretch, periods: readonly Stretch[], window: Window): WindowDecision {
  const { start, earliest } = window;
  const at = stable.from;
  if (at < earliest) return { kind: 'early', at };
  if (earliest === start) return { kind: 'held', at, unknownUs: 0 };
  const previous = periods[periods.indexOf(stable) - 1];
  if (!previous) return { kind: 'unobserved', before: at };
  // The signal was unknown from before `earliest` until it turned true, so it may have been true too early.
  const mayHaveBeenEarly = previous.truth === 'unknown' && previous.from < earliest;
  const unobservedUs = Math.min(periods[0]!.from, earliest) - start;
  return {
    kind: 'held',
    at,
    unknownUs: unobservedUs + (mayHaveBeenEarly ? earliest - previous.from : 0),
  };
}
