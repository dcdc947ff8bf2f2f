/**
 * `FSEditLogLoader.scanEditLog`: the complete records of a segment. A file without a header is
 * corrupt, a file without records is empty.
 */

import { decodeHeader, HEADER_LENGTH } from './edit-log-header.ts';
import { decodeRecords } from './edit-record-codec.ts';
import type { EditRecord } from './journal-manager.ts';
import { INVALID_TXID } from './segment-name.ts';

export interface SegmentScan {
  readonly records: readonly EditRecord[];
  /** {@link INVALID_TXID} if there is no complete record. */
  readonly lastTxId: number;
  readonly hasCorruptHeader: boolean;
  /** End offset of the last complete record. */
  readonly validLength: number;
  /** Whether invalid data follows the last complete record. */
  readonly torn: boolean;
}

export function scanSegment(bytes: Uint8Array): SegmentScan {
  const hasCorruptHeader = decodeHeader(bytes) === undefined;
  const { records, offsets, torn } = hasCorruptHeader
    ? { records: [], offsets: [0], torn: bytes.length > 0 }
    : decodeRecords(bytes, HEADER_LENGTH);
  const lastTxId = records.at(-1)?.txid ?? INVALID_TXID;
  return { records, lastTxId, hasCorruptHeader, validLength: offsets.at(-1)!, torn };
}
