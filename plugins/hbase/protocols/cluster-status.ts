/** `ClusterStatus`: a master's view of its cluster. */

import type { Bytes } from './bytes.ts';
import type { RegionInfo, RegionState, ServerName, TableName } from './regions.ts';

/** `RegionLoad`; sizes in MB, times in ms. */
export interface RegionLoad {
  readonly regionName: Bytes;
  readonly stores: number;
  readonly storefiles: number;
  readonly storefileSizeMb: number;
  readonly memstoreSizeMb: number;
  readonly readRequests: number;
  readonly writeRequests: number;
  readonly lastMajorCompaction: number;
  /** The sequence id of the last flushed edit, or -1 before the first flush. */
  readonly completeSequenceId: number;
  readonly dataLocality: number;
}

/** `ReplicationLoadSource`: the progress of one replication queue. Times are 0 before the first edit. */
export interface ReplicationLoad {
  readonly peer: string;
  readonly queue: string;
  readonly isRecovered: boolean;
  readonly logs: number;
  readonly editsRead: number;
  readonly editsSent: number;
  readonly sentAt: number;
  readonly nextAt: number;
}

/** `ServerLoad`, as of the last report of the server. */
export interface ServerLoad {
  readonly serverName: ServerName;
  readonly requestsPerSecond: number;
  readonly usedHeapMb: number;
  readonly maxHeapMb: number;
  readonly regions: readonly RegionLoad[];
  readonly coprocessors: readonly string[];
  /** Undefined if the cluster has no replication peers. */
  readonly replication?: readonly ReplicationLoad[];
}

export interface RegionInTransition {
  readonly region: RegionInfo;
  readonly state: RegionState;
  /** The wall-clock time in ms at which the region entered its current state. */
  readonly since: number;
  readonly serverName: ServerName | null;
}

/** `RegionStatesCount` */
export interface RegionStatesCount {
  readonly openRegions: number;
  readonly closedRegions: number;
  readonly regionsInTransition: number;
  readonly totalRegions: number;
}

export interface ClusterStatus {
  readonly hbaseVersion: string;
  readonly clusterId: string;
  readonly master: ServerName;
  readonly backupMasters: readonly ServerName[];
  readonly liveServers: readonly ServerLoad[];
  readonly deadServers: readonly ServerName[];
  readonly regionsInTransition: readonly RegionInTransition[];
  readonly tableRegionStates: Readonly<Record<TableName, RegionStatesCount>>;
}
