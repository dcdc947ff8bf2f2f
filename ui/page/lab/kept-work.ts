/** What a reader has done in a lab, kept in the browser so that a reload loses nothing. */

import { type Address, toFragment } from '../address.ts';

export interface Work {
  readonly steps: readonly object[];
  readonly hints: number;
  readonly isSolved: boolean;
}

const NO_WORK: Work = { steps: [], hints: 0, isSolved: false };
const VERSION = 1;

/** Several sites can share the storage of one origin. */
const keyOf = (lab: Address): string => `quorate/${VERSION} ${location.pathname}${toFragment(lab)}`;

/** Nothing, also if the browser forbids storage or has something else under the key. */
export function keptWork(lab: Address): Work {
  try {
    const { steps, hints, isSolved } = JSON.parse(localStorage.getItem(keyOf(lab)) ?? '');
    const isStep = (step: unknown) => typeof step === 'object' && step !== null;
    return steps.every(isStep) ? { steps, hints: Number(hints) || 0, isSolved } : NO_WORK;
  } catch {
    return NO_WORK;
  }
}

/** Without a change, forgets the work. Returns false if the browser does not keep it. */
export function keepWork(lab: Address, change?: Partial<Work>): boolean {
  try {
    localStorage.setItem(
      keyOf(lab),
      JSON.stringify(change ? { ...keptWork(lab), ...change } : NO_WORK),
    );
    return true;
  } catch {
    return false;
  }
}
