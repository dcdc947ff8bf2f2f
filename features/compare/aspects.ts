/** Classifies differences, so that a reworded message does not look like a lost cluster. */

import type { OutcomeDifference } from './outcome.ts';

/** The most serious comes first. */
export const ASPECTS = ['result', 'daemons', 'timing', 'output'] as const;

export type Aspect = (typeof ASPECTS)[number];

/** Returns the aspects in which the runs differ, the most serious first. */
export function aspectsOf(differences: readonly OutcomeDifference[]): Aspect[] {
  const differing = differences.map(aspectOf);
  return ASPECTS.filter((aspect) => differing.includes(aspect));
}

function aspectOf({ what, isLate, isUnending }: OutcomeDifference): Aspect {
  switch (what) {
    case 'result':
    case 'exit code':
    case 'lost writes':
      return 'result';
    case 'measure': {
      const isDuration = isLate !== undefined;
      return isDuration && !isUnending ? 'timing' : 'result';
    }
    case 'time':
      return 'timing';
    case 'daemons':
    case 'output':
      return what;
  }
}
