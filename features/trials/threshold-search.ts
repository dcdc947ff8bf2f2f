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
  let lastPassing = -1;
  let firstFailing = count;
  for (let index = first, step = 1; firstFailing - lastPassing > 1; step *= 2) {
    index = Math.min(Math.max(index, lastPassing + 1), firstFailing - 1);
    if (await passes(index)) lastPassing = index;
    else firstFailing = index;

    if (firstFailing === count) index += step;
    else if (lastPassing === -1) index -= step;
    else index = Math.floor((lastPassing + firstFailing) / 2);
  }
  return lastPassing;
}
