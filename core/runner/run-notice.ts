/** What a run with real processes says about its progress. */

export type RunNotice =
  | { readonly kind: 'begins'; readonly activity: Activity }
  | {
      readonly kind: 'waits';
      readonly activity: Activity;
      readonly waitedMs: number;
      readonly unready: readonly UnreadyMember[];
    }
  | WatchNotice;

export type Activity =
  { readonly kind: 'setup' | 'final-checks' } | { readonly kind: 'step'; readonly title: string };

export interface UnreadyMember {
  readonly host: string;
  readonly state: 'down' | 'paused' | 'unready';
  /** What its healthcheck, its ports or its state show. */
  readonly why?: string | undefined;
}

/** Why a run goes on after its last step. */
export interface WatchNotice {
  readonly kind: 'watches';
  /** The title of a check that has yet to last. Undefined if only a restarted member has yet to survive. */
  readonly check: string | undefined;
  /** How long each restarted member must stay up. Undefined if none has yet to. */
  readonly memberWatchMs: number | undefined;
}
