/**
 * Large files in scenarios are mostly zeros. A new array takes no memory until something is written
 * to it, so code that copies large data looks for zeros and leaves them out.
 */

/** Shorter arrays are cheaper to copy than to examine. */
const WORTH_LOOKING = 512;
const STEP_BYTES = 65_536;

let shared = new Uint8Array(STEP_BYTES);

/** Whether the bytes are many, and all zero. */
export function isZeros(bytes: Uint8Array): boolean {
  if (bytes.length < WORTH_LOOKING || bytes[0] !== 0) return false;
  if (bytes.buffer === shared.buffer) return true;
  for (let at = 0; at < bytes.length; at += STEP_BYTES) {
    const part = bytes.subarray(at, at + STEP_BYTES);
    if (Buffer.compare(part, shared.subarray(0, part.length)) !== 0) return false;
  }
  return true;
}

/** A copy that nobody may change, so that all copies of zeros can be the same memory. */
export function fixedCopy(bytes: Uint8Array): Uint8Array {
  if (!isZeros(bytes)) return bytes.slice();
  if (shared.length < bytes.length) shared = new Uint8Array(bytes.length);
  return shared.subarray(0, bytes.length);
}
