/** `DFSUtilClient.getPercentUsed` and `getPercentRemaining`: single-precision percentages. */

import { javaFloat } from '../../../../core/stdlib/java/index.ts';

/** @param otherwise the value to return if `capacity` is not positive */
export function percentOf(part: number, capacity: number, otherwise: number): unknown {
  if (capacity <= 0) return javaFloat(otherwise);
  return javaFloat(Math.fround(part * 100) / Math.fround(capacity));
}
