/** Which watches each strict level applies. */

import type { StrictLevel } from '../rules/levels.ts';

export interface WatchRules {
  /**
   * The checks that get the long watch:
   * - `too-soon`: only those with the note `check/too-soon`, which the watch can dismiss;
   * - `after-fault`: each that has been true ever since the last fault;
   * - `while-impaired`: each that has not been false since the last fault or damage, unless the cluster is sound;
   * - `unreacted`: the same, however sound the cluster looks.
   */
  readonly longWatch: 'too-soon' | 'after-fault' | 'while-impaired' | 'unreacted';
  /** Whether the other checks get the short watch. */
  readonly hasShortWatch: boolean;
  readonly letsTransientStatesEnd: boolean;
  /** Whether all elapsed time counts as a wait, as opposed to the steps that state a duration. */
  readonly countsElapsedTime: boolean;
  /** Whether the commands that end a timeline are watched, if they only read. */
  readonly repeatsQueries: boolean;
  /** Whether two different checks of a plugin have the same subject if their options are equal. */
  readonly sharesDerivedSubjects: boolean;
}

const LEVEL_1: WatchRules = {
  longWatch: 'too-soon',
  hasShortWatch: false,
  letsTransientStatesEnd: false,
  countsElapsedTime: false,
  repeatsQueries: false,
  sharesDerivedSubjects: true,
};

const LEVEL_3: WatchRules = { ...LEVEL_1, longWatch: 'after-fault' };

const LEVEL_4: WatchRules = {
  ...LEVEL_3,
  longWatch: 'while-impaired',
  hasShortWatch: true,
  letsTransientStatesEnd: true,
};

const LEVEL_5: WatchRules = {
  ...LEVEL_4,
  longWatch: 'unreacted',
  countsElapsedTime: true,
  repeatsQueries: true,
  sharesDerivedSubjects: false,
};

const WATCH_RULES: Readonly<Record<StrictLevel, WatchRules>> = {
  1: LEVEL_1,
  2: LEVEL_1,
  3: LEVEL_3,
  4: LEVEL_4,
  5: LEVEL_5,
};

/** A scenario with `fails` expects some check to stop holding, so its rules are capped at level 3. */
export function watchRulesOf(level: StrictLevel, expectsFailure: boolean): WatchRules {
  return WATCH_RULES[expectsFailure && level > 3 ? 3 : level];
}

/** Only a replay can give the long watch. So a run without replays demands it only while the cluster is impaired. */
export function withoutReplays(rules: WatchRules): WatchRules {
  const longWatch = rules.longWatch === 'unreacted' ? 'while-impaired' : rules.longWatch;
  return { ...rules, longWatch, repeatsQueries: false };
}
