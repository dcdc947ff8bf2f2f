/** Reads a replica as a client would get it, but reports no damage to anyone. */

import { type Disk, SystemError } from '../../../core/plugin/index.ts';
import { verifiedLength } from '../transfer/crc32c.ts';
import type { Replica } from './replica.ts';

/** A view is read after each event of its host, so a replica is verified again only when its files have changed. */
export class VerifyingReader {
  private readonly known = new WeakMap<
    Replica,
    { version: string; data: Uint8Array | undefined }
  >();

  constructor(private readonly disk: Disk) {}

  /** Returns undefined if the replica is damaged. */
  read(replica: Replica): Uint8Array | undefined {
    const { disk } = this;
    const { movingFrom = replica } = replica;
    const blockPath = disk.exists(replica.blockPath) ? replica.blockPath : movingFrom.blockPath;
    const metaPath = disk.exists(replica.metaPath) ? replica.metaPath : movingFrom.metaPath;
    try {
      const stats = [disk.stat(blockPath), disk.stat(metaPath)];
      const version = JSON.stringify([replica.bytesOnDisk, stats]);
      if (this.known.get(replica)?.version !== version) {
        const data = disk.read(blockPath, 0, replica.bytesOnDisk);
        const isIntact = verifiedLength(data, disk.read(metaPath)) === replica.bytesOnDisk;
        this.known.set(replica, { version, data: isIntact ? data : undefined });
      }
      return this.known.get(replica)?.data;
    } catch (error) {
      if (error instanceof SystemError) return undefined;
      throw error;
    }
  }
}
