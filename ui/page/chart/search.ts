/** Binary search, for charts with a million events. */

/** The first index from `from` and below `end` for which `isPast` holds, or `end` if there is none. */
export function binarySearch(end: number, isPast: (at: number) => boolean, from = 0): number {
  let low = from;
  let high = end;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isPast(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Like the binary search, but probes exponentially from `from`. Faster if the result is near `from`. */
export function exponentialSearch(
  end: number,
  isPast: (at: number) => boolean,
  from: number,
): number {
  let step = 1;
  while (from + step < end && !isPast(from + step)) step *= 2;
  return binarySearch(Math.min(end, from + step), isPast, from + (step >> 1));
}
