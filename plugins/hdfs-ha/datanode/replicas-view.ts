/** A read-only view for probes: what a reader would get of some replicas. Unlike a reader, it reports no damage. */

import { type DamagedFile, SystemError } from '../../../core/plugin/index.ts';
import { verifiedLength } from '../transfer/crc32c.ts';
import type { DataNode } from './datanode.ts';
import type { Replica } from './replica.ts';

/** The argument of the view, as JSON. */
export interface ReplicasQuery {
  readonly poolId: string;
  readonly ids: readonly number[];
  readonly withData: boolean;
}

export type ReplicaView = {
  readonly id: number;
  readonly stamp: number;
  /** The bytes that a reader gets; -1 if the replica is damaged or waits for recovery. */
  readonly bytes: number;
  readonly data: Uint8Array | null;
};

export type ReplicasView = { readonly uuid: string; readonly replicas: readonly ReplicaView[] };

export function exposeReplicas(datanode: DataNode): void {
  const reader = new VerifyingReader(datanode);
  datanode.sys.expose('replicas', (argument): ReplicasView => {
    const { poolId, ids, withData } = JSON.parse(argument) as ReplicasQuery;
    const found = ids.flatMap((id) => datanode.dataset.find(poolId, id) ?? []);
    const replicas = found.map((replica) => {
      const { id, stamp, visibleBytes } = replica;
      const data = visibleBytes < 0 ? undefined : reader.read(replica)?.subarray(0, visibleBytes);
      return { id, stamp, bytes: data?.length ?? -1, data: withData && data ? data : null };
    });
    return { uuid: datanode.storage.uuid ?? '', replicas };
  });
}

/** Tells `cluster: redundant` which replicas of a block pool no reader would get. */
export function inspectReplicas(datanode: DataNode, poolId: string): void {
  const { sys, dataset, storage } = datanode;
  const reader = new VerifyingReader(datanode);
  const damageOf = ({ id, blockPath: path }: Replica): DamagedFile => ({
    path,
    flaw: sys.disk.exists(path) ? 'unreadable' : 'missing',
    holds: { store: poolId, id },
  });

  sys.inspectFiles?.({
    directories: () => storage.volumes.map(({ dir }) => `${dir}/current/${poolId}`),
    findDamage: () =>
      dataset.all
        .filter((replica) => replica.poolId === poolId && replica.visibleBytes > 0)
        .filter((replica) => !reader.read(replica))
        .map(damageOf),
  });
}

/** A view is read after each event of its host, so a replica is verified again only when its files have changed. */
class VerifyingReader {
  private readonly known = new WeakMap<
    Replica,
    { version: string; data: Uint8Array | undefined }
  >();

  constructor(private readonly datanode: DataNode) {}

  /** Returns undefined if the replica is damaged. */
  read(replica: Replica): Uint8Array | undefined {
    const { disk } = this.datanode.sys;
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
