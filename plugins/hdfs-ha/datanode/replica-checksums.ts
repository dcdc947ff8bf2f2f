/**
 * Checksums of whole replicas. An append finalizes the same replica again, so the last checksum is continued.
 * The bytes are still compared, since a fault or a command may have changed the file.
 */

import { crc32c } from '../transfer/crc32c.ts';

/** Limits what each DataNode of a large cluster keeps in memory. */
const MAX_KEPT_BYTES = 256 * 1024;

export class ReplicaChecksums {
  private last: { readonly bytes: Uint8Array; readonly sum: number } | undefined;

  /** The caller must not modify `bytes` afterwards. */
  of(bytes: Uint8Array): number {
    const { last } = this;
    const isContinued =
      last && Buffer.compare(last.bytes, bytes.subarray(0, last.bytes.length)) === 0;
    const sum = isContinued ? crc32c(bytes.subarray(last.bytes.length), last.sum) : crc32c(bytes);
    if (bytes.length <= MAX_KEPT_BYTES) this.last = { bytes, sum };
    return sum;
  }
}
