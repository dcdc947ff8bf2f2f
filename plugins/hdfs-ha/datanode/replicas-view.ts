/** A read-only view for probes: what a reader would get of some replicas. Unlike a reader, it reports no damage. */

import type { DataNode } from './datanode.ts';
import { VerifyingReader } from './verifying-reader.ts';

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
  const reader = new VerifyingReader(datanode.sys.disk);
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
