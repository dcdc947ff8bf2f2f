/** What a verbose report says about the watch of each check. */

import type { Span } from '../plugin/values/source.ts';

export type UnwatchedReason =
  /** Its step has `for`, or its group goes on after its last action. */
  | 'own-duration'
  | 'excused'
  | 'before-first-action'
  /** The strict level has no short watch, and the check needs no long one. */
  | 'level';

export type WatchEnd =
  | 'lasted'
  | 'transient'
  /** The timeline made it false. */
  | 'changed'
  /** A later check expects the change. */
  | 'expected'
  /** The timeline waited in an outage, and ended that in time. */
  | 'repaired'
  | 'failed'
  /** It needed a replay, which was not possible or did not finish. */
  | 'unverified';

export type CheckWatch = { readonly check: string; readonly at: Span } & (
  | { readonly watch: 'none'; readonly outcome: UnwatchedReason }
  | { readonly watch: 'short' | 'long'; readonly outcome: WatchEnd }
);
