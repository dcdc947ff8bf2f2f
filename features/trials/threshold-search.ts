/** Searches an ordered list of round values for the last value that passes a test. */

/** Round numbers of seconds, or of attempts. */
export const ROUND_VALUES: readonly number[] = [
  1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 35, 40, 45, 50, 60, 75, 90, 120, 150, 180, 240, 300,
  420, 600, 900, 1_200, 1_800, 3_600,
];

/**
 * Returns the last index that passes, or -1. Assumes that all indexes below a passing index pass too.
 * Uses exponential search from `first`, then bisects, so a correct guess takes only two tests.
 */
export async function findLastPassingIndex(
  count: number,
  first: number,
  passes: (index: number) => Promise<boolean>,
): Promise<number> {
  let good = -1;
  let bad = count;
  for (let at = first, step = 1; bad - good > 1; step *= 2) {
    at = Math.min(Math.max(at, good + 1), bad - 1);
    if (await passes(at)) good = at;
    else bad = at;

    if (bad === count) at += step;
    else if (good === -1) at -= step;
    else at = Math.floor((good + bad) / 2);
  }
  return good;
}
