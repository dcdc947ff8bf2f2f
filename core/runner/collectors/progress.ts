/** How far a run got: the steps that began, and the limits that ran out. */

import { allSteps, type Step } from '../../scenario/model.ts';
import type { StepTracker } from '../../timeline/step-tracker.ts';

export interface TimelineProgress {
  readonly steps: readonly BegunStep[];
  readonly limits: readonly SpentLimit[];
}

export interface BegunStep {
  /** The path of its result. A step that was still running at the end has no result. */
  readonly path: string;
  /** Its position in `allSteps` of the timeline. */
  readonly index: number;
}

/** A time-out or a count of retries that ran out on a host. */
export interface SpentLimit {
  /** Not always a key of a file: a time-out may be a constant, or an option of a command. */
  readonly key: string;
  readonly lane: number;
  /** The count, or the time in milliseconds. */
  readonly amount: number;
}

export function begunSteps(timeline: readonly Step[], tracker: StepTracker): BegunStep[] {
  const indexes = new Map(allSteps(timeline).map((step, index) => [step, index]));
  return [...tracker.begun].flatMap(([path, step]) => {
    const index = indexes.get(step);
    return index === undefined ? [] : { path, index };
  });
}
