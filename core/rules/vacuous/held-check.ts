/** What is observed when the checks of an `expect` hold, for the rules that ask whether this has proved anything. */

import type { Observation } from '../../base/observation.ts';
import type { JudgeContext } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'check-held': HeldCheck & {
      /** Undefined without `within`. */
      wait: { hasFor: boolean; after: PrecedingAction } | undefined;
    };
  }
}

export interface HeldCheck {
  /** They have been true ever since before the last fault or command. Consecutive ones count as one. */
  wasAlwaysTrue: boolean;
  /** They were true when their window opened, as `since` allows, and no longer are. */
  heldOnlyAtFirst: boolean;
  /** What the checks themselves doubt about their verdict. */
  doubt: Observation | undefined;
}

/** One note on a step is enough, provided that it fails every strict level. */
export function isAlreadyNoted({ doubt }: HeldCheck, { levelOf }: JudgeContext): boolean {
  return doubt !== undefined && levelOf(doubt) === 1;
}

export function hasLapsed({ heldOnlyAtFirst, wasAlwaysTrue }: HeldCheck): boolean {
  return heldOnlyAtFirst && !wasAlwaysTrue;
}

/**
 * What a check is about: the step that its `since` names, or else the last step before it that has acted. A fault is
 * `across-lists` if the edge of a group lies between it and the check.
 */
export type PrecedingAction = 'fault' | 'fault-across-lists' | 'other';
