/** `MasterService`: calls of administrators to the active master. */

import type { Bytes } from './bytes.ts';
import type { RemoteError } from './client-service.ts';
import type { ClusterStatus } from './cluster-status.ts';
import type { QuotaOwner, Throttle, ThrottleType } from './quotas.ts';
import type { RegionInfo, ServerName, TableName } from './regions.ts';
import type { ReplicationPeer } from './replication.ts';
import type { SnapshotDescription } from './snapshots.ts';
import type { NamespaceDescriptor, TableDescriptor } from './tables.ts';

type None = Record<string, never>;

interface OfTable {
  readonly tableName: TableName;
}

/** The id of a submitted procedure, with which clients poll for its result. */
export interface SubmittedProcedure {
  readonly procId: number;
}

/** `Procedure`, as `list_procedures` shows it. */
export interface ProcedureInfo {
  readonly procId: number;
  /** The full Java class. */
  readonly className: string;
  /** `ProcedureState`, with `ROLLEDBACK` and `SUCCESS` for finished ones. */
  readonly state: string;
  readonly submittedTime: number;
  readonly lastUpdate: number;
  /** The procedure's parameters, formatted as the shell prints them. */
  readonly parameters: string;
}

/** `LockedResource` */
export interface LockInfo {
  readonly resourceType: 'SERVER' | 'NAMESPACE' | 'TABLE' | 'REGION' | 'PEER' | 'META' | 'GLOBAL';
  readonly resourceName: string;
  readonly lockType: 'EXCLUSIVE' | 'SHARED';
  readonly exclusiveLockOwnerProcedure?: ProcedureInfo;
  readonly sharedLockCount: number;
  readonly waitingProcedures: readonly ProcedureInfo[];
}

export interface MasterMaintenanceService {
  /** Lists the decommissioned servers, to which no regions are assigned. */
  listDecommissionedRegionServers(params: None): readonly ServerName[];
  /** @param offload whether to move the servers' current regions to other servers */
  decommissionRegionServers(params: { serverNames: readonly ServerName[]; offload: boolean }): void;
  /** Lets the server have regions again, and moves `regions` to it. */
  recommissionRegionServer(params: { serverName: ServerName; regions: readonly Bytes[] }): void;
  /** @returns the servers that are still being recovered */
  clearDeadServers(params: { serverNames: readonly ServerName[] }): readonly ServerName[];
  switchCleaners(params: { enabled: boolean }): boolean;
  areCleanersEnabled(params: None): boolean;
  /** Deletes old logs and store files now. @returns whether none are left */
  runCleaners(params: None): boolean;
}

export interface MasterService extends MasterMaintenanceService {
  isMasterRunning(params: None): boolean;
  getClusterStatus(params: None): ClusterStatus;
  stopMaster(params: None): void;
  /** Stops the whole cluster. */
  shutdown(params: None): void;

  // --- tables ------------------------------------------------------------------------------

  /** Sorted by name. Tables of the namespace `hbase` are included only on request. */
  getTableDescriptors(params: {
    tableNames?: readonly TableName[];
    namespace?: string;
    includeSysTables: boolean;
    /** Stands for `getTableNames`, which a master answers while it initializes. */
    wantsNamesOnly?: boolean;
  }): readonly TableDescriptor[];
  createTable(params: {
    descriptor: TableDescriptor;
    splitKeys: readonly Bytes[];
  }): SubmittedProcedure;
  modifyTable(params: OfTable & { descriptor: TableDescriptor }): SubmittedProcedure;
  deleteTable(params: OfTable): SubmittedProcedure;
  truncateTable(params: OfTable & { preserveSplits: boolean }): SubmittedProcedure;
  enableTable(params: OfTable): SubmittedProcedure;
  disableTable(params: OfTable): SubmittedProcedure;

  // --- namespaces --------------------------------------------------------------------------

  listNamespaceDescriptors(params: None): readonly NamespaceDescriptor[];
  /** @throws NamespaceNotFoundException */
  getNamespaceDescriptor(params: { namespaceName: string }): NamespaceDescriptor;
  createNamespace(params: { descriptor: NamespaceDescriptor }): SubmittedProcedure;
  modifyNamespace(params: { descriptor: NamespaceDescriptor }): SubmittedProcedure;
  deleteNamespace(params: { namespaceName: string }): SubmittedProcedure;

  // --- regions; a region is named in full or by its encoded name ----------------------------

  /** Moves a region, and returns when the move is done. Without `destServerName`, the master picks a server. */
  moveRegion(params: { region: Bytes; destServerName?: ServerName }): void;
  /** Assigns a region, and returns when it is open. */
  assignRegion(params: { region: Bytes }): void;
  unassignRegion(params: { region: Bytes }): void;
  splitRegion(params: { regionInfo: RegionInfo; splitRow?: Bytes }): SubmittedProcedure;
  mergeTableRegions(params: { regions: readonly Bytes[]; forcible: boolean }): SubmittedProcedure;
  /** Returns when the RegionServers of a table have heard of its flush. @throws TimeoutException */
  announceFlush(params: OfTable): void;

  // --- balancer and other switches; each setter returns the previous value ------------------

  balance(params: { force: boolean }): { readonly balancerRan: boolean };
  setBalancerRunning(params: { on: boolean }): boolean;
  isBalancerEnabled(params: None): boolean;
  setSplitOrMergeEnabled(params: { switchType: 'SPLIT' | 'MERGE'; enabled: boolean }): boolean;
  isSplitOrMergeEnabled(params: { switchType: 'SPLIT' | 'MERGE' }): boolean;
  setNormalizerRunning(params: { on: boolean }): boolean;
  isNormalizerEnabled(params: None): boolean;
  enableCatalogJanitor(params: { enable: boolean }): boolean;
  isCatalogJanitorEnabled(params: None): boolean;
  /** Runs the catalog janitor. Returns the number of rows that it removed from `hbase:meta`. */
  runCatalogScan(params: None): number;

  // --- snapshots; the master sets their creation time and type -----------------------------

  /** Starts a snapshot, and returns without waiting for it to finish. */
  snapshot(params: { snapshot: SnapshotDescription }): { readonly expectedTimeoutMs: number };
  /** @throws HBaseSnapshotException if the snapshot failed */
  isSnapshotDone(params: { name: string }): boolean;
  getCompletedSnapshots(params: None): readonly SnapshotDescription[];
  deleteSnapshot(params: { name: string }): void;
  /** Restores a table from a snapshot, creating the table if it does not exist. */
  restoreSnapshot(params: OfTable & { name: string }): SubmittedProcedure;
  switchSnapshotCleanup(params: { enabled: boolean }): boolean;
  isSnapshotCleanupEnabled(params: None): boolean;

  // --- quotas ------------------------------------------------------------------------------

  /** Replaces the quota of the same owner and type. */
  setQuota(params: { owner: QuotaOwner; throttle: Throttle }): void;
  /** Removes an owner's quota of the given type, or all of the owner's quotas if `type` is omitted. */
  removeQuota(params: { owner: QuotaOwner; type?: ThrottleType }): void;
  /** @returns whether quotas were in force */
  switchRpcThrottle(params: { enabled: boolean }): boolean;

  // --- replication -------------------------------------------------------------------------

  listReplicationPeers(params: None): readonly ReplicationPeer[];
  /** @throws ReplicationPeerNotFoundException */
  getReplicationPeer(params: { id: string }): ReplicationPeer;
  addReplicationPeer(params: { peer: ReplicationPeer }): void;
  updateReplicationPeer(params: { id: string; change: Partial<ReplicationPeer> }): void;
  removeReplicationPeer(params: { id: string }): void;

  // --- procedures --------------------------------------------------------------------------

  getProcedureResult(params: SubmittedProcedure): {
    readonly state: 'NOT_FOUND' | 'RUNNING' | 'FINISHED';
    readonly error?: RemoteError;
  };
  getProcedures(params: None): readonly ProcedureInfo[];
  getLocks(params: None): readonly LockInfo[];
}

export const MASTER_SERVICE = 'MasterService';
