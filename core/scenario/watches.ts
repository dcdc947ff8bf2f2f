/** What a strict run and its replays observe of checks after these have passed. The verdict is made from this. */

import type { Text } from '../base/errors/message.ts';

/** A check that passed without ever being false since the last fault. */
export interface EarlyCheck {
  /** Its position among the scenario's watchable checks. */
  readonly id: number;
  /** No action lies between the checks of one stretch, so one replay can watch them all. */
  readonly stretch: number;
  /** It is watched from the end of the timeline, and not from its step. */
  readonly isAtEnd: boolean;
  /** Set if only strict level 4 counts it as early. */
  readonly isOfLevel4?: boolean;
  /** It reads the present state of the cluster, so by staying true it shows that this has survived the fault. */
  readonly claimsSurvival?: boolean;
}

/** Where a replay watches a check. */
export type WatchPlace = Pick<EarlyCheck, 'id' | 'stretch' | 'isAtEnd'>;

export interface WatchRequest extends WatchPlace {
  /** Set for a short watch: its length. */
  readonly forUs?: number;
  /** The replay is suspended only at the end of the timeline. */
  readonly runsAllSteps?: boolean;
}

/** The moment at which a check stopped being true. */
export interface Fall {
  readonly afterUs: number;
  readonly saw: Text;
  /** The check had passed on a transient state, such as an election, which has now ended normally. */
  readonly isProgress?: boolean;
  /** A fault has ended, or has been triggered, since the check passed, and the fall is not due to a crash. */
  readonly followsFaultChange?: boolean;
}

/** What became of a check in the run itself. */
export type CheckFate =
  /** It stayed true for the short watch. */
  | 'lasted'
  /** It stayed true through an outage that the timeline waited in and then ended. */
  | 'outlasted'
  /** The run ended before the watch did. */
  | 'unfinished'
  /** It had passed on a transient state. */
  | 'transient'
  /** A later step expected it to become false. */
  | 'expected'
  /** The timeline made it false. */
  | 'changed'
  /** It became false by itself. */
  | 'fell'
  /** It became false after the workloads had stopped. */
  | 'fell-without-load'
  /** It became false after a later action, which may or may not be the cause. */
  | 'fell-after-action';

export interface FollowedCheck {
  readonly place: WatchPlace;
  readonly fate: CheckFate;
  readonly fall: Fall | undefined;
  readonly wasUnknown: boolean;
  /** It is early, and when it passed, a fault was active, a daemon was down, or a step had changed a daemon's data. */
  readonly wasHarmPending: boolean;
  /** Set if the workloads stopped before the short watch ended: where a replay can watch it with them. */
  readonly placeUnderLoad: WatchPlace | undefined;
}

export interface WatchedCheck {
  readonly id: number;
  readonly wasUnknown: boolean;
  /** Set if it became false. */
  readonly fall?: Fall;
}

export interface WatchOutcome {
  readonly checks: readonly WatchedCheck[];
  /** Whether the watch lasted for its whole time, or until all checks were false. */
  readonly isComplete: boolean;
  /** Whether an invariant or a monitor failed meanwhile. */
  readonly hasOtherFailure: boolean;
  readonly error: Text | undefined;
}
