/**
 * A plan of key changes, and how to make its values less aggressive.
 *
 * A limit is a timeout or a retry count, and its floor is its lowest sensible value. Only a change that lowers a limit
 * has `floor`. Such a change starts at the floor, and `raisedTo` moves it back towards the present value.
 */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { KeyChange } from '../../../core/plugin/declarations/failure-mode.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { ROUND_VALUES } from '../../trials/threshold-search.ts';

/** Converts a retry count to a duration, assuming that each attempt takes Hadoop's connect timeout. */
const ATTEMPT_MS = 20_000;

/** A unit of change: either one key that can be lowered, or all keys of a fix that only work together. */
export interface PlannedKeyChange {
  readonly mode: ResolvedFailureMode;
  readonly keys: readonly KeyChange[];
}

export type KeyChangePlan = readonly PlannedKeyChange[];

/** The changes that a failure mode asks for, with each limit at its floor. */
export function changesOfMode(mode: ResolvedFailureMode): PlannedKeyChange[] {
  // Each limit is a separate change. All other keys share the group '', and so form one change.
  return groupBy(mode.set!, ({ key, floor }) => (floor ? key : '')).map((keys) => ({ mode, keys }));
}

export function keyChangesOfPlan(plan: KeyChangePlan): KeyChange[] {
  return plan.flatMap(({ keys }) => keys.map(({ file, key, value }) => ({ file, key, value })));
}

export function lowersLimit({ keys }: PlannedKeyChange): boolean {
  return keys[0]!.floor !== undefined;
}

/**
 * Raises a change from its floor to the largest round value that waits at most `capMs`. Returns undefined if the
 * present value does that already.
 */
export function raisedTo(edit: PlannedKeyChange, capMs: number): PlannedKeyChange | undefined {
  const { floor, value: lowest } = edit.keys[0]!;
  if (!floor) return edit;
  const cap = floor.unit === 'ms' ? capMs : capMs / ATTEMPT_MS;
  if (floor.present <= cap) return undefined;
  const roundValues = ROUND_VALUES.map((value) => (floor.unit === 'ms' ? value * 1_000 : value));
  const value = String(
    Math.max(Number(lowest), ...roundValues.filter((candidate) => candidate <= cap)),
  );
  return { ...edit, keys: edit.keys.map((key) => ({ ...key, value })) };
}

/**
 * Returns the changes that are kept only if runs get worse without them. Timeouts and their retry counts are exempt:
 * they multiply into one wait, and the few reruns may never hit its full length.
 */
export function changesToJustify(plan: KeyChangePlan): KeyChangePlan {
  const timeouts = plan.filter(({ keys }) => keys[0]!.floor?.unit === 'ms');
  return plan.filter(
    (edit) => !lowersLimit(edit) || !timeouts.some(({ mode }) => mode === edit.mode),
  );
}

/** Adds a change, unless the plan has that key already with a value that is as low. */
export function withChange(plan: KeyChangePlan, edit: PlannedKeyChange): KeyChangePlan {
  const existing = plan.find(({ keys }) => keys[0]!.key === edit.keys[0]!.key);
  if (!existing) return [...plan, edit];
  const isLower =
    lowersLimit(edit) && Number(edit.keys[0]!.value) < Number(existing.keys[0]!.value);
  return isLower
    ? plan.map((entry) => (entry === existing ? { ...existing, keys: edit.keys } : entry))
    : plan;
}
