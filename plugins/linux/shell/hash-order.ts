/** The order in which bash lists an associative array. Scripts should not depend on it, but their output does. */

const BUCKETS = 1_024;
const FNV_OFFSET = 2_166_136_261;
const FNV_PRIME = 16_777_619;

/** By bucket, and within a bucket the newest first. @param entries in the order in which they were added */
export function inHashOrder<T extends readonly [key: string | number, value: string]>(
  entries: readonly T[],
): T[] {
  return entries.toReversed().sort(([a], [b]) => bucketOf(String(a)) - bucketOf(String(b)));
}

function bucketOf(key: string): number {
  let hash = FNV_OFFSET;
  for (const byte of new Int8Array(new TextEncoder().encode(key)))
    hash = Math.imul(hash, FNV_PRIME) ^ byte;
  return hash & (BUCKETS - 1);
}
