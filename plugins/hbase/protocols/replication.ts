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
  /** An empty list stands for all families. */
  readonly tableFamilies: Readonly<Record<TableName, readonly string[]>>;
  readonly namespaces: readonly string[];
  /** Bytes per second of each RegionServer; 0: no limit. Without effect. */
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

/** Whether the peer gets the edits of this family, which is given as text and not as bytes. */
export function isForPeer(peer: ReplicationPeer, table: TableName, family: string): boolean {
  if (peer.replicateAll || peer.namespaces.includes(tableParts(table)[0])) return true;
  const families = Object.hasOwn(peer.tableFamilies, table) ? peer.tableFamilies[table] : undefined;
  return families !== undefined && (families.length === 0 || families.includes(family));
}
