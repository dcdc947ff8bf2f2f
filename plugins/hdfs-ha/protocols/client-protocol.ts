/** `ClientProtocol`: calls of clients and administrators to a NameNode. */

import type { HAServiceState, TokenIdentifier } from '../../hadoop-common/api.ts';
import type { ErasureCodingPolicy } from '../erasure/policies.ts';
import type { AclEntry, ModeAndAcl } from './acl.ts';
import type { DatanodeInfo, ExtendedBlock, LocatedBlock, StorageReport } from './blocks.ts';
import type { CreateModes } from './create-modes.ts';
import type { StoragePolicy } from './storage-policy.ts';
import type { XAttr, XAttrSetFlag } from './xattr.ts';

/** `HdfsFileStatus` */
export interface FileStatus {
  /** The last path component; empty when the status describes the requested path itself. */
  readonly name: string;
  readonly isDirectory: boolean;
  readonly length: number;
  readonly replication: number;
  readonly blockSize: number;
  /** Wall-clock time in ms. */
  readonly modificationTime: number;
  readonly accessTime: number;
  /** Mode bits as for `chmod`: 0o755. */
  readonly permission: number;
  /** Set if the ACL has entries beyond the mode bits. */
  readonly hasAcl?: true;
  readonly owner: string;
  readonly group: string;
  readonly fileId: number;
  readonly childrenNum: number;
  /** The id of the storage policy, possibly inherited from an ancestor. Undefined if no policy is set. */
  readonly storagePolicy?: number;
  /** The id of the erasure coding policy. Undefined if the path is not erasure-coded. */
  readonly ecPolicy?: number;
  /** Set for a directory that has or inherits the policy `replication`. */
  readonly hasReplicationPolicy?: boolean;
}

export interface LocatedBlocks {
  readonly fileLength: number;
  readonly underConstruction: boolean;
  readonly blocks: readonly LocatedBlock[];
  readonly lastBlockComplete: boolean;
}

export interface ContentSummary {
  readonly length: number;
  readonly fileCount: number;
  readonly directoryCount: number;
  readonly spaceConsumed: number;
  readonly quota: number;
  readonly spaceQuota: number;
}

/** `ClientProtocol.getStats` with named values. */
export interface FsStats {
  readonly capacity: number;
  readonly used: number;
  readonly remaining: number;
  readonly lowRedundancyBlocks: number;
  readonly corruptBlocks: number;
  readonly missingBlocks: number;
  readonly missingReplicationOneBlocks: number;
  readonly highestPriorityLowRedundancyBlocks: number;
  readonly pendingDeletionBlocks: number;
  /** The size of the replicas that are newer than the namespace; undefined without any. */
  readonly bytesInFuture?: number;
  /** Undefined if there are no erasure-coded files. */
  readonly groups?: GroupStats;
}

/** `ECBlockGroupStats` */
export interface GroupStats {
  readonly lowRedundancy: number;
  readonly corrupt: number;
  readonly missing: number;
  readonly highestPriority: number;
}

export type SafeModeAction =
  'SAFEMODE_ENTER' | 'SAFEMODE_LEAVE' | 'SAFEMODE_GET' | 'SAFEMODE_FORCE_EXIT';

export const ROLLING_UPGRADE_ACTIONS = ['QUERY', 'PREPARE', 'FINALIZE'] as const;

/** Its times are those of the wall clock; 0 means not yet. */
export interface RollingUpgradeInfo {
  readonly poolId: string;
  readonly hasRollbackImage: boolean;
  readonly startMs: number;
  readonly finalizeMs: number;
}

export type DatanodeReportType =
  'ALL' | 'LIVE' | 'DEAD' | 'DECOMMISSIONING' | 'ENTERING_MAINTENANCE' | 'IN_MAINTENANCE';

/** `SnapshottableDirectoryStatus` */
export interface SnapshottableDirectory {
  readonly path: string;
  readonly permission: number;
  readonly owner: string;
  readonly group: string;
  readonly modificationTime: number;
  readonly snapshots: number;
  readonly quota: number;
}

/** `DiffReportEntry`, with paths below the compared directory: `./a.txt`. */
export interface SnapshotDiffEntry {
  /** Modified, created, deleted or renamed. */
  readonly type: 'M' | '+' | '-' | 'R';
  readonly path: string;
  /** The new path after a rename. */
  readonly target?: string;
}

export interface Src {
  readonly src: string;
}

export interface AclSpec extends Src {
  readonly entries: readonly AclEntry[];
}

export interface LeasedSrc extends Src {
  /** `DFSClient_NONMAPREDUCE_…`: the lease holder name. */
  readonly clientName: string;
}

export interface ClientProtocol {
  getServerDefaults(params: Record<string, never>): {
    readonly blockSize: number;
    readonly bytesPerChecksum: number;
    readonly writePacketSize: number;
    readonly replication: number;
    readonly fileBufferSize: number;
    /** In minutes. */
    readonly trashInterval: number;
  };
  getFileInfo(params: Src): FileStatus | null;
  /** Returns one page of a directory listing: the entries after `startAfter`. */
  getListing(params: Src & { startAfter: string }): {
    readonly entries: readonly FileStatus[];
    readonly remaining: number;
  } | null;
  getContentSummary(params: Src & { excludesSnapshots?: boolean }): ContentSummary;
  getBlockLocations(params: Src & { offset: number; length: number }): LocatedBlocks | null;

  create(
    params: LeasedSrc &
      CreateModes & {
        overwrite: boolean;
        createParent: boolean;
        replication: number;
        blockSize: number;
      },
  ): FileStatus;
  /** @param newBlock append to a new block instead of reopening the last block */
  append(params: LeasedSrc & { readonly newBlock?: boolean }): {
    readonly lastBlock: LocatedBlock | null;
    readonly status: FileStatus;
  };
  addBlock(
    params: LeasedSrc & {
      previous: ExtendedBlock | null;
      excluded: readonly string[];
      fileId: number;
      /** Addresses in dotted-quad form. */
      favoredNodes?: readonly string[];
    },
  ): LocatedBlock;
  abandonBlock(params: LeasedSrc & { block: ExtendedBlock; fileId: number }): null;
  getAdditionalDatanode(
    params: LeasedSrc & {
      block: ExtendedBlock;
      existing: readonly DatanodeInfo[];
      excluded: readonly DatanodeInfo[];
      number: number;
    },
  ): LocatedBlock;
  complete(params: LeasedSrc & { last: ExtendedBlock | null; fileId: number }): boolean;
  fsync(params: LeasedSrc & { fileId: number; lastBlockLength: number }): null;
  updateBlockForPipeline(params: { block: ExtendedBlock; clientName: string }): LocatedBlock;
  updatePipeline(params: {
    clientName: string;
    oldBlock: ExtendedBlock;
    newBlock: ExtendedBlock;
    newNodes: readonly DatanodeInfo[];
    storageIds: readonly string[];
  }): null;
  renewLease(params: { clientName: string }): null;
  recoverLease(params: LeasedSrc): boolean;

  setReplication(params: Src & { replication: number }): boolean;
  setPermission(params: Src & { permission: number }): null;
  setOwner(params: Src & { owner: string | null; group: string | null }): null;
  setTimes(params: Src & { modificationTime: number; accessTime: number }): null;
  /** For each quota, -1 clears it and null leaves it unchanged. */
  setQuota(params: Src & { names: number | null; space: number | null }): null;
  rename(params: Src & { dst: string }): boolean;
  truncate(params: LeasedSrc & { newLength: number }): boolean;
  delete(params: Src & { recursive: boolean }): boolean;
  mkdirs(params: Src & CreateModes & { createParent: boolean }): boolean;

  /** The returned ACL omits entries that the permission bits already represent. */
  /** `mode` is the sum of 4 (read), 2 (write) and 1 (execute). @throws AccessControlException */
  checkAccess(params: Src & { mode: number }): null;
  getAclStatus(params: Src): ModeAndAcl & Pick<FileStatus, 'owner' | 'group'>;
  modifyAclEntries(params: AclSpec): null;
  removeAclEntries(params: AclSpec): null;
  setAcl(params: AclSpec): null;
  removeDefaultAcl(params: Src): null;
  removeAcl(params: Src): null;

  getStoragePolicies(params: Record<string, never>): readonly StoragePolicy[];
  getStoragePolicy(params: Src): StoragePolicy;
  setStoragePolicy(params: Src & { policy: string }): null;
  unsetStoragePolicy(params: Src): null;
  satisfyStoragePolicy(params: Src): null;

  getErasureCodingPolicies(
    params: Record<string, never>,
  ): readonly (ErasureCodingPolicy & { readonly isEnabled: boolean })[];
  /** Returns the policy of a file, or the policy for new files in a directory. Null means plain replication. */
  getErasureCodingPolicy(params: Src): ErasureCodingPolicy | null;
  /** A null policy selects the default policy. */
  setErasureCodingPolicy(params: Src & { policy: string | null }): null;
  unsetErasureCodingPolicy(params: Src): null;
  enableErasureCodingPolicy(params: { policy: string }): null;
  disableErasureCodingPolicy(params: { policy: string }): null;
  removeErasureCodingPolicy(params: { policy: string }): null;

  setXAttr(params: Src & { xattr: XAttr; flags: readonly XAttrSetFlag[] }): null;
  /** With an empty list of names, returns all attributes that the user may see. */
  getXAttrs(params: Src & { names: readonly string[] }): readonly XAttr[];
  listXAttrs(params: Src): readonly string[];
  removeXAttr(params: Src & { name: string }): null;

  allowSnapshot(params: Src): null;
  disallowSnapshot(params: Src): null;
  /** Returns the path of the snapshot. An empty `name` selects a default name based on the current time. */
  createSnapshot(params: Src & { name: string }): string;
  deleteSnapshot(params: Src & { name: string }): null;
  renameSnapshot(params: Src & { oldName: string; newName: string }): null;
  /** Lists the caller's own directories; a superuser sees all. */
  getSnapshottableDirListing(params: Record<string, never>): readonly SnapshottableDirectory[];
  /** An empty `from` or `to` refers to the directory's current state. */
  getSnapshotDiffReport(params: Src & { from: string; to: string }): readonly SnapshotDiffEntry[];

  /** Returns null if Kerberos is disabled. */
  getDelegationToken(params: { renewer: string }): TokenIdentifier | null;
  /** Returns the new expiry time. */
  renewDelegationToken(params: { identifier: TokenIdentifier }): number;
  cancelDelegationToken(params: { identifier: TokenIdentifier }): null;

  getStats(params: Record<string, never>): FsStats;
  getDatanodeReport(params: { type: DatanodeReportType }): readonly DatanodeInfo[];
  /** `DatanodeStorageReport` */
  getDatanodeStorageReport(params: { type: DatanodeReportType }): readonly {
    readonly datanode: DatanodeInfo;
    readonly storages: readonly StorageReport[];
  }[];
  /** Sets the balancer bandwidth of all DataNodes. A value of 0 is ignored. */
  setBalancerBandwidth(params: { bytesPerSecond: number }): null;
  setSafeMode(params: { action: SafeModeAction; isChecked: boolean }): boolean;
  saveNamespace(params: { timeWindow: number; txGap: number }): boolean;
  rollEdits(params: Record<string, never>): number;
  /** Returns whether failed storage directories are restored. */
  restoreFailedStorage(params: { arg: 'true' | 'false' | 'check' }): boolean;
  refreshNodes(params: Record<string, never>): null;
  /** Returns null if no upgrade is running. */
  rollingUpgrade(params: {
    action: (typeof ROLLING_UPGRADE_ACTIONS)[number];
  }): RollingUpgradeInfo | null;
  finalizeUpgrade(params: Record<string, never>): null;
  /** In Hadoop a method of `GetUserMappingsProtocol`. */
  getGroupsForUser(params: { user: string }): readonly string[];
  /** In Hadoop, these three belong to protocols of their own. */
  refreshServiceAcl(params: Record<string, never>): null;
  refreshSuperUserGroupsConfiguration(params: Record<string, never>): null;
  refreshUserToGroupsMappings(params: Record<string, never>): null;
  metaSave(params: { filename: string }): null;
  getHAServiceState(params: Record<string, never>): HAServiceState;
  msync(params: Record<string, never>): null;
  reportBadBlocks(params: { blocks: readonly LocatedBlock[] }): null;
}

export const CLIENT_PROTOCOL = 'org.apache.hadoop.hdfs.protocol.ClientProtocol';
