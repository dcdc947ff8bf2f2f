/** Three-valued logic. A condition that was not observed is `unknown`, which is neither true nor false. */

export type Truth = boolean | 'unknown';

export function not(truth: Truth): Truth {
  return truth === 'unknown' ? truth : !truth;
}

/** One false value decides; otherwise one unknown value leaves the answer open. */
export function every(truths: readonly Truth[]): Truth {
  if (truths.includes(false)) return false;
  return truths.includes('unknown') ? 'unknown' : true;
}

/** One true value decides; otherwise one unknown value leaves the answer open. */
export function some(truths: readonly Truth[]): Truth {
  return not(every(truths.map(not)));
}
