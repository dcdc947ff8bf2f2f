/** Reduces two lists of lines to their difference. */

import type { OutcomeDifference } from './outcome.ts';

/** Keeps the lines that appear in only one of the two runs. Ignores line order, which depends on thread scheduling. */
export function diffLines(whole: OutcomeDifference): OutcomeDifference[] {
  const real = [...whole.real];
  const simulated = whole.simulated.filter((line) => {
    const at = real.indexOf(line);
    if (at >= 0) real.splice(at, 1);
    return at < 0;
  });
  return simulated.length + real.length === 0 ? [] : [{ ...whole, simulated, real }];
}
