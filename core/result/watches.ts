/** What a verbose report says about the watch of each check. */

import type { Span } from '../plugin/values/source.ts';

export type UnwatchedReason =
  /** The check's step (with `for`) or its group already specifies how long it must hold. */
  | 'own-duration'
  | 'before-first-action'
  /** A scenario with `fails` has no short watch, and the check needs no long one. */
  | 'expects-failure';

export type WatchEnd =
  | 'lasted'
  | 'transient'
  /** The timeline made the check false. */
  | 'changed'
  /** A later check expects the change. */
  | 'expected'
  /** The timeline waited during an impairment, and then repaired it in time. */
  | 'repaired'
  | 'failed'
  /** The watch needed a replay, which was not possible or did not finish. */
  | 'unverified';

export type CheckWatch = { readonly check: string; readonly at: Span } & (
  | { readonly watch: 'none'; readonly outcome: UnwatchedReason }
  | { readonly watch: 'short' | 'long'; readonly outcome: WatchEnd }
);
