/** Reads the snapshot that follows a SNAP packet, up to its closing signature. */

import { JuteError, JuteReader, JuteUnderflow } from '../protocol/jute.ts';
import {
  type QuorumPacketReader,
  SignatureSearch,
  SNAPSHOT_SIGNATURE,
} from '../protocol/quorum-packet.ts';
import { readSnapshotBody, type Snapshot } from '../storage/snapshot.ts';

/** Reads raw bytes until the end of the snapshot. @throws JuteError while reading */
export function receiveSnapshot(
  reader: QuorumPacketReader,
  received: (snapshot: Snapshot) => void,
): void {
  const signature = new SignatureSearch();
  reader.raw = (bytes) => {
    if (!signature.isIn(bytes)) return -1;

    const input = new JuteReader(bytes, 0, reader.maxFieldBytes);
    let snapshot: Snapshot;
    try {
      snapshot = readSnapshotBody(input);
      if (input.string() !== SNAPSHOT_SIGNATURE) throw new JuteError('Missing signature');
    } catch (error) {
      // Underflow means that the signature appeared inside a znode's data, so wait for the rest of the snapshot.
      if (error instanceof JuteUnderflow) return -1;
      throw error;
    }

    reader.raw = undefined;
    reader.consume(input.position);
    received(snapshot);
    return input.position;
  };
}
