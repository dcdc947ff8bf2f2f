/** Reads bundled scripts and bytecode into a reused buffer, since allocating one takes longer than the read. */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/** A weak reference, so that the buffer can be collected once the thread has started. */
let reusedBuffer: WeakRef<Buffer> | undefined;

/**
 * Returns a file's bytes with an ASCII prefix and suffix, or undefined if it cannot be read. The buffer
 * is valid until the next call.
 */
export function readWithPrefixAndSuffix(file: string, head = '', tail = ''): Buffer | undefined {
  let descriptor: number;
  try {
    descriptor = openSync(file, 'r');
  } catch {
    return undefined;
  }

  try {
    const { size } = fstatSync(descriptor);
    const length = head.length + size + tail.length;

    let bytes = reusedBuffer?.deref();
    if (!bytes || bytes.length < length) {
      bytes = Buffer.allocUnsafeSlow(Math.max(MIN_BYTES, length));
      reusedBuffer = new WeakRef(bytes);
    }
    bytes.write(head, 'latin1');

    const read = readSync(descriptor, bytes, head.length, size, 0);
    bytes.write(tail, head.length + read, 'latin1');
    return bytes.subarray(0, head.length + read + tail.length);
  } finally {
    closeSync(descriptor);
  }
}

const MIN_BYTES = 1_048_576;
