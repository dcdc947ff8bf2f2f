/** Replication peers: other clusters that get the edits of families with `REPLICATION_SCOPE => 1`. */

import { tableParts } from './names.ts';
import type { TableName } from './regions.ts';

export interface ReplicationPeer {
  readonly id: string;
  /** `m1,m2,m3:2181:/hbase`: quorum, port and znode */
  readonly clusterKey: string;
  readonly isEnabled: boolean;
  /** If false, `tableFamilies` and `namespaces` select what is replicated. */
  readonly replicateAll: boolean;
  /** The column families to replicate, by table. An empty list means all families. */
  readonly tableFamilies: Readonly<Record<TableName, readonly string[]>>;
  readonly namespaces: readonly string[];
  /** The limit per RegionServer in bytes per second, or 0 for none. The simulator stores but does not enforce it. */
  readonly bandwidth: number;
}

export interface ClusterAddress {
  readonly quorum: string;
  readonly clientPort: string;
  readonly znodeParent: string;
}

/** Parses a cluster key. Undefined if it is malformed. */
export function clusterAddress(key: string): ClusterAddress | undefined {
  const [, quorum, clientPort, znodeParent] = /^([^:]+):(\d+):(\/.+)$/.exec(key) ?? [];
  return quorum && clientPort && znodeParent ? { quorum, clientPort, znodeParent } : undefined;
}

/** Whether edits of this column family are replicated to the peer. `family` is decoded text, not `Bytes`. */
export function isForPeer(peer: ReplicationPeer, table: TableName, family: string): boolean {
  if (peer.replicateAll || peer.namespaces.includes(tableParts(table)[0])) return true;
  const families = Object.hasOwn(peer.tableFamilies, table) ? peer.tableFamilies[table] : undefined;
  return families !== undefined && (families.length === 0 || families.includes(family));
}
