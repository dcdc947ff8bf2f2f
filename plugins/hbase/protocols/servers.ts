/** Calls between masters and RegionServers. */

import type { Bytes } from './bytes.ts';
import type { RemoteError } from './client-service.ts';
import type { ServerLoad } from './cluster-status.ts';
import type { RegionInfo, ServerName } from './regions.ts';
import type { TableDescriptor } from './tables.ts';

export interface RegionTransition {
  readonly encodedName: string;
  readonly code: 'OPENED' | 'FAILED_OPEN' | 'CLOSED';
  /** The id of the master's procedure that requested the transition. */
  readonly procId: number;
  readonly openSeqNum?: number;
}

/** Calls of a RegionServer to the active master. */
export interface RegionServerStatusService {
  /** @throws ServerNotRunningYetException, PleaseHoldException, ClockOutOfSyncException */
  regionServerStartup(params: {
    /** If undefined, the master resolves the caller's IP address to a host name. */
    useThisHostnameInstead?: string;
    port: number;
    serverStartCode: number;
    serverCurrentTime: number;
  }): { readonly serverName: ServerName };
  /** `load` is null if nothing has changed since the last report. @throws YouAreDeadException */
  regionServerReport(params: { server: ServerName; load: ServerLoad | null }): void;
  reportRegionStateTransition(params: {
    server: ServerName;
    transitions: readonly RegionTransition[];
  }): void;
  reportProcedureDone(params: { server: ServerName; procId: number; error?: RemoteError }): void;
}

export const REGION_SERVER_STATUS_SERVICE = 'RegionServerStatusService';

export interface OpenRegion {
  readonly procId: number;
  readonly region: RegionInfo;
  readonly descriptor: TableDescriptor;
}

export interface CloseRegion {
  readonly procId: number;
  readonly regionName: Bytes;
  /** The server that the region moves to. Clients are redirected there. */
  readonly destination?: ServerName;
  /** Set for a move whose destination the master picks only after the close. */
  readonly isMove?: true;
}

export interface SplitWal {
  readonly procId: number;
  readonly path: string;
  /** Encoded region name -> sequence id of its last flushed edit. Older edits need no replay. */
  readonly flushed: Readonly<Record<string, number>>;
}

/** Part of `AdminService`: the calls of the master to a RegionServer. */
export interface ExecuteProcedures {
  executeProcedures(params: {
    master: ServerName;
    openRegions: readonly OpenRegion[];
    closeRegions: readonly CloseRegion[];
    splitWals: readonly SplitWal[];
  }): void;
  /** Returns the middle row of a region, or no row if the region has no store files. */
  getSplitRow(params: { regionName: Bytes }): { readonly row?: Bytes };
  /** Notifies the server of a new snapshot. Real RegionServers watch `/hbase/online-snapshot/acquired` instead. */
  joinSnapshot(params: { name: string }): void;
  /** Whether the server hears of the flush of a table. Real RegionServers watch `/hbase/flush-table-proc/acquired`. */
  joinFlush(params: object): boolean;
  /** Has the server read its switch for quotas from ZooKeeper. */
  refreshRpcThrottle(params: object): void;
  /** Has the server drop a peer, or read it from ZooKeeper. */
  setReplicationPeers(params: { id: string; isRemoved: boolean }): void;
  /** Takes over the replication queues of a dead server, unless the answer asks to wait and call again. */
  claimReplicationQueues(params: { server: ServerName }): { readonly waitMs: number };
}

export const EXECUTE_PROCEDURES = 'ExecuteProcedures';

/** The master has declared the calling server dead. */
export const YOU_ARE_DEAD = 'org.apache.hadoop.hbase.YouAreDeadException';
