/** What a power failure that was meant to tear a write has done. It is stored as a trace annotation, and not hashed. */

import type { Lane } from '../../kernel/lane.ts';
import type { Annotation } from '../../kernel/trace.ts';

export const TEAR_TAG = 'tear';

/** Why the last unsynced write of a file cannot tear. */
export type TearObstacle = 'divides-sector' | 'in-first-sector' | 'not-an-append';

export type TearOutcome = 'torn' | TearObstacle;

export interface FileTear {
  readonly file: string;
  readonly outcome: TearOutcome;
}

export interface TearAttempt {
  /** The id of the fault. */
  readonly fault: string;
  /** The host's files that had unsynced data. */
  readonly files: readonly FileTear[];
}

export function annotateTear(lane: Lane, attempt: TearAttempt): void {
  lane.annotateOnce(`${TEAR_TAG} ${attempt.fault}`, [TEAR_TAG, JSON.stringify(attempt)]);
}

export function readTearAttempts(annotations: readonly Annotation[]): TearAttempt[] {
  return annotations.flatMap(({ words }) => (words[0] === TEAR_TAG ? JSON.parse(words[1]!) : []));
}
