/** How `fsck` shows a part of a total. */

import { floatText } from '../../../../core/java/index.ts';

/** Formats a percentage: `(9.090909 %)`. */
export function share(part: number, whole: number): string {
  return `(${floatText(Math.fround(part * 100) / Math.fround(whole))} %)`;
}
