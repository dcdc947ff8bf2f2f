/**
 * The digest of the tree (`DigestCalculator`, version 2): the sum over all nodes of a CRC-32 of
 * path, data and persisted stat. The sum is a `number`, which is exact for up to two million nodes.
 */

import type { StatPersisted } from '../protocol/records.ts';
import { CRC_START, crcEnd, crcUpdate, crcUpdateText } from './checksum.ts';
import { nodeKey } from './path.ts';

export const DIGEST_VERSION = 2;

/** The size in bytes of a serialized stat: three versions, three zxids, two timestamps and the ephemeral owner. */
const STAT_LENGTH = 60;

/** Computes node digests. An instance holds a scratch buffer, so trees must not share it. */
export class DigestCalculator {
  private readonly stat = new Uint8Array(STAT_LENGTH);
  private readonly view = new DataView(this.stat.buffer);

  /** Returns a node's digest, or 0 for the quota and config nodes, which servers change without transactions. */
  nodeDigest(path: string, data: Uint8Array | null, stat: StatPersisted): number {
    if (path.startsWith('/zookeeper/quota') || path.startsWith('/zookeeper/config')) return 0;

    const view = this.view;
    view.setBigInt64(0, stat.czxid);
    view.setBigInt64(8, stat.mzxid);
    view.setBigInt64(16, stat.pzxid);
    setLong(view, 24, stat.ctime);
    setLong(view, 32, stat.mtime);
    view.setInt32(40, stat.version);
    view.setInt32(44, stat.cversion);
    view.setInt32(48, stat.aversion);
    view.setBigInt64(52, stat.ephemeralOwner);

    let crc = crcUpdateText(CRC_START, nodeKey(path));
    if (data !== null) crc = crcUpdate(crc, data);
    return crcEnd(crcUpdate(crc, this.stat));
  }
}

function setLong(view: DataView, at: number, value: number): void {
  const high = Math.floor(value / 0x1_0000_0000);
  view.setInt32(at, high);
  view.setUint32(at + 4, value - high * 0x1_0000_0000);
}

/** A digest is logged when the low seven bits of the zxid are 0. */
const DIGEST_LOG_MASK = 127n;
const DIGEST_LOG_LIMIT = 1024;

/** The history that the `hash` command prints: the digest after every 128th transaction, up to 1024 entries. */
export class DigestLog {
  readonly entries: { readonly zxid: bigint; readonly digest: number }[] = [];

  applied(zxid: bigint, digest: number): void {
    if ((zxid & DIGEST_LOG_MASK) !== 0n) return;
    this.entries.push({ zxid, digest });
    if (this.entries.length > DIGEST_LOG_LIMIT) this.entries.shift();
  }
}
