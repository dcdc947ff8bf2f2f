/**
 * Helpers that avoid copying all-zero data, which large files in scenarios mostly consist of.
 * A new array takes no physical memory until it is written to, so skipping zeros saves memory.
 */

/** Arrays shorter than this are cheaper to copy than to scan for zeros. */
const MIN_SCANNED_BYTES = 512;
const STEP_BYTES = 65_536;

let sharedZeros = new Uint8Array(STEP_BYTES);

/** Whether all bytes are zero. Always false for short arrays. */
export function isZeros(bytes: Uint8Array): boolean {
  if (bytes.length < MIN_SCANNED_BYTES || bytes[0] !== 0) return false;
  if (bytes.buffer === sharedZeros.buffer) return true;
  for (let at = 0; at < bytes.length; at += STEP_BYTES) {
    const part = bytes.subarray(at, at + STEP_BYTES);
    if (Buffer.compare(part, sharedZeros.subarray(0, part.length)) !== 0) return false;
  }
  return true;
}

/** Returns a copy that must not be modified, because all-zero copies share one buffer. */
export function immutableCopy(bytes: Uint8Array): Uint8Array {
  if (!isZeros(bytes)) return bytes.slice();
  if (sharedZeros.length < bytes.length) sharedZeros = new Uint8Array(bytes.length);
  return sharedZeros.subarray(0, bytes.length);
}
