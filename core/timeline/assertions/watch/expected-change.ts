/** Decides whether a later step expects the change that has made a check false. */

import { unqualifiedName } from '../../../plugin/loading/registry.ts';
import { type Check, type Leaf, leaves } from '../../../scenario/step-parts.ts';
import { stretches } from '../../temporal/signal.ts';
import type { CheckPast } from './check-history.ts';

/** Hosts report one change to different checks within this time. */
export const SAME_MOMENT_US = 10_000;

export interface CheckWithPast {
  readonly check: Check;
  readonly past: CheckPast | undefined;
}

/** Whether `later` is about the same thing as `earlier`, and was not true when that passed. */
export function contradicts(later: CheckWithPast, earlier: Check, passedUs: number): boolean {
  const subjects = leaves([earlier]).map(subjectOf);
  if (!leaves([later.check]).some((leaf) => subjects.includes(subjectOf(leaf)))) return false;
  const signal = later.past?.signal;
  return signal !== undefined && stretches(signal, passedUs)[0]?.truth !== true;
}

/** If the check was false from `fromUs` until it became true for good, returns when it did. */
export function firstTrueUs(past: CheckPast | undefined, fromUs: number): number | undefined {
  if (!past?.signal || past.triedUs > fromUs) return undefined;
  const all = stretches(past.signal, 0);
  const first = all.find(({ truth }) => truth === true);
  return first?.isLast && all.length > 1 ? first.from : undefined;
}

export function becameTrueAfter(past: CheckPast | undefined, timeUs: number): boolean {
  return past?.signal !== undefined && stretches(past.signal, timeUs - SAME_MOMENT_US).length > 1;
}

/** `role` and `process` have the same subject if they name the same daemon. */
function subjectOf({ expectation, options }: Leaf): string {
  return JSON.stringify([options[unqualifiedName(expectation)], options.host, options.except]);
}
