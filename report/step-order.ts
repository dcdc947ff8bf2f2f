/** Sorts steps by their paths. The browser page uses this file too, so it must not import Node modules. */

/** Orders `2` before `2.1` before `10`, and final checks (`eventually`) last. */
export function compareStepPaths(a: string, b: string): number {
  const left = numericSegments(a);
  const right = numericSegments(b);
  for (let at = 0; at < Math.max(left.length, right.length); at++) {
    const difference = (left[at] ?? -1) - (right[at] ?? -1);
    if (difference !== 0 && !Number.isNaN(difference)) return difference;
  }
  return 0;
}

function numericSegments(path: string): number[] {
  return path.split('.').map((part) => (/^\d+$/.test(part) ? Number(part) : Number.MAX_VALUE));
}
