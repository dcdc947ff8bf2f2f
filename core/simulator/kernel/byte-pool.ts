/** Short-lived byte arrays that share a buffer, since a buffer of its own costs a small message more than its encoding. */

const POOL_BYTES = 8_192;
const MAX_POOLED_BYTES = 1_024;

let pool = new ArrayBuffer(POOL_BYTES);
let used = 0;

/**
 * Returns zeros that no other caller gets. The array keeps the whole pool alive, and its `buffer` has the bytes
 * of other hosts. So copy it before it is stored for long, or given to a user's code.
 */
export function allocateBytes(length: number): Uint8Array {
  if (length > MAX_POOLED_BYTES) return new Uint8Array(length);
  if (used + length > POOL_BYTES) {
    pool = new ArrayBuffer(POOL_BYTES);
    used = 0;
  }
  used += length;
  return new Uint8Array(pool, used - length, length);
}
