/**
 * A digest of transactions: the sum of their checksums, which cover the txid. The digest of a range
 * is therefore the sum of the digests of its parts, regardless of batching.
 */

import { encodeRecords } from './edit-record-codec.ts';
import type { EditRecord } from './journal-manager.ts';

const MODULUS = 2 ** 32;

/** Digest of complete encoded records. */
export function digestOfEncoded(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let digest = 0;
  for (let at = 0; at < bytes.length;) {
    const checksum = at + 1 + view.getUint32(at + 1);
    digest = (digest + view.getUint32(checksum)) % MODULUS;
    at = checksum + 4;
  }
  return digest;
}

export function digestOf(records: readonly EditRecord[]): number {
  return digestOfEncoded(encodeRecords(records));
}
