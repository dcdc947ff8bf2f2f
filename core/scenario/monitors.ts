/** The words that watch a whole timeline or group. Other files take them from here, and list none by hand. */

import type { Check, Whenever } from './step-parts.ts';

/** `inGroups`: a group of steps can have the word too. `failsRun`: one run can break it, so `fails` can name it. */
const WATCHES = {
  always: { inGroups: true, failsRun: true },
  never: { inGroups: true, failsRun: true },
  whenever: { inGroups: true, failsRun: true },
  sometimes: { inGroups: false, failsRun: false },
} as const;

export type WatchWord = keyof typeof WATCHES;

export const WATCH_WORDS = Object.keys(WATCHES) as readonly WatchWord[];
export const GROUP_WATCH_WORDS = WATCH_WORDS.filter((word) => WATCHES[word].inGroups);
export const FAILING_WATCH_WORDS = WATCH_WORDS.filter((word) => WATCHES[word].failsRun);

/** What a scenario or a group watches. */
export interface MonitoredChecks {
  readonly always: readonly Check[];
  readonly never: readonly Check[];
  readonly whenever?: readonly Whenever[] | undefined;
  /** Checks that must each hold at least once, in at least one run of a seed sweep. */
  readonly sometimes?: readonly Check[];
}

export function isWatchWord(word: string): word is WatchWord {
  return Object.hasOwn(WATCHES, word);
}

/** Returns all watched checks, with both sides of each rule. */
export function watchedChecks(watches: MonitoredChecks): Check[] {
  return WATCH_WORDS.flatMap((word) =>
    word === 'whenever'
      ? (watches[word] ?? []).flatMap(({ when, answer }) => [...when, ...answer])
      : (watches[word] ?? []),
  );
}
