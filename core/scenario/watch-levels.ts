/** Which watches each strict level applies. */

import type { StrictLevel } from './strict-levels.ts';

export interface WatchRules {
  /**
   * The checks that get the long watch:
   * - `too-soon`: only those with the note `check/too-soon`, which the watch can dismiss;
   * - `after-fault`: each that has been true ever since the last fault;
   * - `while-harm-pending`: each that has not been false since the last fault or damage, unless the cluster is sound.
   */
  readonly longWatch: 'too-soon' | 'after-fault' | 'while-harm-pending';
  /** Whether the other checks get the short watch. */
  readonly hasShortWatch: boolean;
  readonly letsTransientStatesEnd: boolean;
}

const WATCH_RULES: Readonly<Record<StrictLevel, WatchRules>> = {
  1: { longWatch: 'too-soon', hasShortWatch: false, letsTransientStatesEnd: false },
  2: { longWatch: 'too-soon', hasShortWatch: false, letsTransientStatesEnd: false },
  3: { longWatch: 'after-fault', hasShortWatch: false, letsTransientStatesEnd: false },
  4: { longWatch: 'while-harm-pending', hasShortWatch: true, letsTransientStatesEnd: true },
  5: { longWatch: 'while-harm-pending', hasShortWatch: true, letsTransientStatesEnd: true },
};

/** A scenario with `fails` expects some check to stop holding, so its rules are capped at level 3. */
export function watchRulesOf(level: StrictLevel, expectsFailure: boolean): WatchRules {
  return WATCH_RULES[expectsFailure && level > 3 ? 3 : level];
}
