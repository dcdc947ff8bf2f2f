/** Types that `quorate/reporter` has released. No report has ever had a value of them. */

import type { Text } from '../base/errors/message.ts';

/** @deprecated Not used. */
export interface EarlyCheck {
  readonly id: number;
  readonly stretch: number;
  readonly isAtEnd: boolean;
  readonly isOfLevel4?: boolean;
  readonly claimsSurvival?: boolean;
}

type WatchPlace = Pick<EarlyCheck, 'id' | 'stretch' | 'isAtEnd'>;

interface Fall {
  readonly afterUs: number;
  readonly saw: Text;
  readonly isProgress?: boolean;
  readonly followsFaultChange?: boolean;
}

/** @deprecated Not used. */
export interface FollowedCheck {
  readonly place: WatchPlace;
  readonly fate:
    | 'lasted'
    | 'outlasted'
    | 'unfinished'
    | 'transient'
    | 'expected'
    | 'changed'
    | 'fell'
    | 'fell-without-load'
    | 'fell-after-action';
  readonly fall: Fall | undefined;
  readonly wasUnknown: boolean;
  readonly wasHarmPending: boolean;
  readonly placeUnderLoad: WatchPlace | undefined;
}

/** @deprecated Not used. */
export interface WatchedCheck {
  readonly id: number;
  readonly wasUnknown: boolean;
  readonly fall?: Fall;
}

/** @deprecated Not used. */
export interface WatchOutcome {
  readonly checks: readonly WatchedCheck[];
  readonly isComplete: boolean;
  readonly hasOtherFailure: boolean;
  readonly error: Text | undefined;
}
