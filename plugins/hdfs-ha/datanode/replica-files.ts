/** File operations on a replica's block and `.meta` files, and loading them at startup. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { joinBytes } from '../../hadoop-common/api.ts';
import { parseBlockId } from '../protocols/block-names.ts';
import type { ReplicaState } from '../protocols/blocks.ts';
import {
  BYTES_PER_CHECKSUM,
  encodeChecksums,
  isVerified,
  META_HEADER_BYTES,
  metaBytes,
  type Range,
  verifiedLength,
} from '../transfer/crc32c.ts';
import type { Volume } from './data-storage.ts';
import { Replica } from './replica.ts';

const NOTHING = new Uint8Array(0);

export class ReplicaFiles {
  constructor(private readonly sys: System) {}

  create(replica: Replica): void {
    const { disk } = this.sys;
    disk.mkdir(replica.dir, { parents: true });
    disk.write(replica.blockPath, NOTHING);
    disk.write(replica.metaPath, encodeChecksums(NOTHING));
  }

  /** @throws SystemError ENOSPC, leaving the files unchanged */
  append(replica: Replica, data: Uint8Array): void {
    const { disk } = this.sys;
    const { bytesOnDisk: end } = replica;
    replica.output ??= { block: disk.open(replica.blockPath), meta: disk.open(replica.metaPath) };

    const { block, meta } = replica.output;
    const from = end - (end % BYTES_PER_CHECKSUM);
    const chunks = from < end ? joinBytes([this.lastChunk(replica, from), data]) : data;
    try {
      block.append(data);
      meta.truncate(metaBytes(from));
      meta.append(encodeChecksums(chunks).subarray(META_HEADER_BYTES));
    } catch (error) {
      this.truncate(replica, end);
      throw error;
    }

    replica.bytesOnDisk += data.length;
    replica.lastChunk = chunks.slice(chunks.length - (replica.bytesOnDisk % BYTES_PER_CHECKSUM));
  }

  /** Returns the partial last chunk. As in Hadoop, the chunk is cached while the replica is being written. */
  private lastChunk(replica: Replica, from: number): Uint8Array {
    const { blockPath, bytesOnDisk: end, lastChunk } = replica;
    if (lastChunk?.length === end - from) return lastChunk;
    return this.sys.disk.read(blockPath, from, end - from);
  }

  /** Shortens the data, and rewrites the checksums. */
  truncate(replica: Replica, bytes: number): void {
    const { disk } = this.sys;
    disk.truncate(replica.blockPath, bytes);
    disk.write(replica.metaPath, encodeChecksums(disk.read(replica.blockPath)));
    replica.bytesOnDisk = bytes;
    replica.lastChunk = undefined;
  }

  async sync(replica: Replica): Promise<void> {
    const { disk } = this.sys;
    await (replica.output?.block.fsync() ?? disk.fsync(replica.blockPath));
    await (replica.output?.meta.fsync() ?? disk.fsync(replica.metaPath));
  }

  private close(replica: Replica): void {
    replica.output?.block.close();
    replica.output?.meta.close();
    replica.output = undefined;
  }

  /** Applies `change` (of state or stamp), then renames the files to match, `.meta` first. */
  async move(replica: Replica, change: () => void): Promise<void> {
    const { disk } = this.sys;
    const { blockPath, metaPath } = replica;
    replica.lastChunk = undefined;
    this.close(replica);
    change();
    disk.mkdir(replica.dir, { parents: true });
    replica.movingFrom = { blockPath, metaPath };

    try {
      if (metaPath !== replica.metaPath) await disk.rename(metaPath, replica.metaPath);
      if (blockPath !== replica.blockPath) await disk.rename(blockPath, replica.blockPath);
    } finally {
      replica.movingFrom = undefined;
    }
  }

  read(replica: Replica, { offset, length }: Range = { offset: 0, length: Infinity }): Uint8Array {
    const count = Math.min(length, replica.bytesOnDisk - offset);
    return this.sys.disk.read(replica.blockPath, offset, count);
  }

  /** Verifies checksums. @param data the replica's bytes in this range, which consists of whole chunks */
  isIntact(replica: Replica, data: Uint8Array, { offset, length }: Range): boolean {
    const { disk } = this.sys;
    if (!disk.exists(replica.metaPath)) return false;
    const from = metaBytes(offset);
    return isVerified(data, disk.read(replica.metaPath, from, metaBytes(offset + length) - from));
  }

  remove(replica: Replica): void {
    const { disk } = this.sys;
    this.close(replica);
    for (const path of [replica.blockPath, replica.metaPath]) {
      if (disk.exists(path)) disk.remove(path);
    }
  }

  /** Scans a volume at startup. Unfinished replicas wait for recovery, unless an upgrade has just stopped their writers. */
  load(volume: Volume, poolId: string): Replica[] {
    const pool = `${volume.dir}/current/${poolId}`;
    for (const name of this.list(`${pool}/tmp`)) this.sys.disk.remove(`${pool}/tmp/${name}`);
    const finalized = `${pool}/current/finalized`;
    const folders = this.list(finalized).flatMap((outer) =>
      this.list(`${finalized}/${outer}`).map((inner) => `${finalized}/${outer}/${inner}`),
    );
    return [
      ...folders.flatMap((dir) => this.replicasIn(volume, poolId, dir, 'FINALIZED')),
      ...this.replicasIn(volume, poolId, `${pool}/current/rbw`, 'RWR'),
    ];
  }

  private replicasIn(volume: Volume, poolId: string, dir: string, state: ReplicaState): Replica[] {
    const names = this.list(dir);
    return names.flatMap((name) => {
      const id = /^blk_(-?\d+)$/.exec(name)?.[1];
      if (id === undefined) return [];

      const meta = names.find(
        (candidate) => candidate.startsWith(`${name}_`) && candidate.endsWith('.meta'),
      );
      const stamp = Number(meta?.slice(name.length + 1, -'.meta'.length) ?? 0);
      const { size: bytes } = this.sys.disk.stat(`${dir}/${name}`);
      const replica = new Replica(poolId, { id: parseBlockId(id), bytes, stamp }, state, volume);

      if (state === 'RWR') this.validate(replica);
      if (state === 'RWR' && this.takeRestartFile(replica) > this.sys.clock.wall())
        replica.state = 'RBW';
      return [replica];
    });
  }

  /** Lets the writer go on with a replica, if the DataNode starts again before this wall-clock time. */
  keepForRestart(replica: Replica, untilMs: number): void {
    try {
      this.sys.disk.write(replica.restartPath, String(untilMs));
    } catch (error) {
      // The writer then treats this DataNode as any other that has failed.
      if (!(error instanceof SystemError)) throw error;
    }
  }

  /** Removes the file of {@link keepForRestart}, and returns its time; 0 without one. */
  private takeRestartFile({ restartPath }: Replica): number {
    const { disk } = this.sys;
    if (!disk.exists(restartPath)) return 0;
    const untilMs = Number(disk.readText(restartPath));
    disk.remove(restartPath);
    return untilMs;
  }

  /** Truncates the replica to the part with valid checksums. */
  private validate(replica: Replica): void {
    const { disk } = this.sys;
    const meta = disk.exists(replica.metaPath) ? disk.read(replica.metaPath) : NOTHING;
    const bytes = verifiedLength(disk.read(replica.blockPath), meta);
    if (bytes < replica.bytesOnDisk) disk.truncate(replica.blockPath, bytes);
    replica.bytesOnDisk = bytes;
    replica.bytesAcked = bytes;
  }

  private list(dir: string): string[] {
    const { disk } = this.sys;
    return disk.exists(dir) ? disk.list(dir) : [];
  }
}
