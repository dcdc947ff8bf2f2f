/** Data model of a NameNode: files, directories, blocks, and DataNodes with their storages. */

import { DEFAULT_RACK } from '../../../hadoop-common/api.ts';
import type { ErasureCodingPolicy } from '../../erasure/policies.ts';
import type { AclEntry } from '../../protocols/acl.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type {
  Block,
  DatanodeInfo,
  ExtendedBlock,
  LocatedBlock,
  ReplicaState,
  StorageReport,
} from '../../protocols/blocks.ts';
import type { BlockDeletion, DatanodeRegistration } from '../../protocols/datanode-protocol.ts';
import type { StorageType } from '../../protocols/storage-policy.ts';
import type { XAttr } from '../../protocols/xattr.ts';

interface INodeFields {
  readonly id: number;
  name: string;
  parent: INodeDirectory | null;
  owner: string;
  group: string;
  mode: number;
  acl?: readonly AclEntry[] | undefined;
  xattrs?: readonly XAttr[] | undefined;
  /** The id of a storage policy. If unset, the parent directory's policy applies. */
  storagePolicy?: number | undefined;
  /** Wall-clock time in ms. */
  mtime: number;
}

/** `FileUnderConstructionFeature`: the writer of a file. */
export interface UnderConstruction {
  clientName: string;
  readonly clientMachine: string;
}

export interface INodeFile extends INodeFields {
  readonly kind: 'file';
  atime: number;
  replication: number;
  readonly blockSize: number;
  /** The id of the erasure coding policy of a striped file; its replication is 1. */
  readonly ecPolicy?: number | undefined;
  blocks: BlockInfo[];
  writer: UnderConstruction | null;
  /** The file length when the snapshot was taken, as the last block may have grown since. Set only in snapshots. */
  readonly frozenLength?: number;
}

/** The usage or the quota of a tree: its number of names, and its bytes including all replicas. */
export interface TreeSize {
  readonly names: number;
  readonly space: number;
}

export interface INodeDirectory extends INodeFields {
  readonly kind: 'directory';
  /** A value of -1 means no limit. */
  quota: TreeSize;
  readonly children: Map<string, INode>;
  /** `.snapshot`, if the directory can have snapshots. */
  snapshots?: INodeDirectory | undefined;
}

export type INode = INodeFile | INodeDirectory;

/** `BlockUCState` */
export type BlockState = 'UNDER_CONSTRUCTION' | 'UNDER_RECOVERY' | 'COMMITTED' | 'COMPLETE';

/** `ReplicaUnderConstruction`: an expected replica and its last reported state. */
export interface ExpectedReplica {
  readonly storage: StorageInfo;
  stamp: number;
  bytes: number;
  state: ReplicaState;
  chosenAsPrimary: boolean;
}

/** The internal blocks of a group. */
export interface InternalBlocks {
  readonly policy: ErasureCodingPolicy;
  /** By unit index. */
  readonly blocks: ReadonlyMap<number, BlockInfo>;
}

export interface BlockInfo {
  readonly id: number;
  bytes: number;
  stamp: number;
  state: BlockState;
  /** The file that owns the block; null once the file is deleted. */
  file: INodeFile | null;
  /** Storages with a finalized replica. */
  readonly storages: Set<StorageInfo>;
  /** `BlockUnderConstructionFeature.replicas`; empty when complete. */
  expected: ExpectedReplica[];
  /** Generation stamp of the running recovery, or 0. */
  recoveryId: number;
  /** New length for a truncate recovery, otherwise null. */
  truncateTo: number | null;
  /** For an erasure-coded block group: its internal blocks. The group itself has no replicas. */
  units?: InternalBlocks;
  /** For an internal block: its erasure-coded block group. */
  readonly group?: BlockInfo;
}

export function plainBlock({ id, bytes, stamp }: Block): Block {
  return { id, bytes, stamp };
}

export function expectedStorages(block: BlockInfo): StorageInfo[] {
  return block.expected.map(({ storage }) => storage);
}

export function locatedBlock(
  block: ExtendedBlock,
  offset: number,
  storages: readonly StorageInfo[],
): LocatedBlock {
  const locations = storages.map((storage) => storage.node.info(storage));
  return { block, offset, locations, corrupt: false };
}

export function isComplete(block: BlockInfo): boolean {
  return block.state === 'COMPLETE';
}

export function isCompleteOrCommitted(block: BlockInfo): boolean {
  return block.state === 'COMPLETE' || block.state === 'COMMITTED';
}

export interface StorageInfo {
  readonly storageId: string;
  type: StorageType;
  readonly node: DatanodeDescriptor;
  readonly blocks: Set<BlockInfo>;
  capacity: number;
  dfsUsed: number;
  remaining: number;
  blockPoolUsed: number;
  failed: boolean;
  /** Full block reports since this NameNode registered the storage. */
  reports: number;
  /** The last full report is from before the failover and may list replicas deleted since. */
  contentsStale: boolean;
  heartbeatedSinceFailover: boolean;
}

export interface ReplicationTask {
  readonly block: Block;
  readonly targets: readonly StorageInfo[];
}

/** An internal block that a DataNode must reconstruct from the rest of its block group. */
interface ReconstructionWork {
  readonly block: BlockInfo;
  readonly target: StorageInfo;
}

export class DatanodeDescriptor {
  readonly storages = new Map<string, StorageInfo>();
  private isAlive = false;
  /** Called when its liveness, its admin state or its storages may have changed. */
  onChange: (() => void) | undefined;
  /** Monotonic time in ms. */
  lastUpdateMs = 0;
  lastUpdateWall = 0;
  lastBlockReportWall = 0;
  xceivers = 0;
  failedVolumes = 0;
  private admin: DatanodeInfo['adminState'] = 'Normal';
  /** Wall-clock time at which the maintenance expires. */
  maintenanceEndsMs = 0;
  upgradeDomain: string | undefined;
  rack = DEFAULT_RACK;
  /** Whether a `refreshNodes` since its registration has found that the include file does not allow this DataNode. */
  disallowed = false;
  /** A new bandwidth in bytes per second to send in the next heartbeat response; 0 if none is pending. */
  balancerBandwidth = 0;
  readonly toReplicate: ReplicationTask[] = [];
  readonly toRecover: BlockInfo[] = [];
  readonly toInvalidate: BlockDeletion[] = [];
  readonly toReconstruct: ReconstructionWork[] = [];

  constructor(public registration: DatanodeRegistration) {}

  get alive(): boolean {
    return this.isAlive;
  }

  set alive(isAlive: boolean) {
    this.isAlive = isAlive;
    this.onChange?.();
  }

  disallow(): void {
    this.disallowed = true;
    this.onChange?.();
  }

  get adminState(): DatanodeInfo['adminState'] {
    return this.admin;
  }

  set adminState(state: DatanodeInfo['adminState']) {
    this.admin = state;
    this.onChange?.();
  }

  get uuid(): string {
    return this.registration.uuid;
  }

  /** `DatanodeInfo.toString`: address and data transfer port. */
  get name(): string {
    return xferAddress(this.registration);
  }

  /** The DataNode's path in the network topology: `/rack/address`. */
  get path(): string {
    return `${this.rack}/${this.name}`;
  }

  get blocks(): number {
    return this.sum(({ blocks }) => blocks.size);
  }

  get heldBlocks(): BlockInfo[] {
    return [...this.storages.values()].flatMap((storage) => [...storage.blocks]);
  }

  get remaining(): number {
    return this.sum(({ remaining }) => remaining);
  }

  get capacity(): number {
    return this.sum(({ capacity }) => capacity);
  }

  get inService(): boolean {
    return this.adminState === 'Normal';
  }

  /** Whether the node is entering maintenance, or in it. */
  get isMaintained(): boolean {
    return this.adminState === 'Entering maintenance' || this.adminState === 'In maintenance';
  }

  /** Whether each of its storages has sent a block report. */
  get hasReported(): boolean {
    const { storages } = this;
    return storages.size > 0 && storages.values().every(({ reports }) => reports > 0);
  }

  /** Whether the node is waiting to be decommissioned or to enter maintenance. */
  get isLeaving(): boolean {
    return (
      this.adminState === 'Decommission in progress' || this.adminState === 'Entering maintenance'
    );
  }

  /** Whether its replicas count for their blocks, but are offered to no reader and copied nowhere. */
  get isAway(): boolean {
    return this.adminState === 'In maintenance' || (this.isMaintained && !this.alive);
  }

  storage(storageId: string): StorageInfo {
    let storage = this.storages.get(storageId);
    if (!storage) {
      storage = {
        storageId,
        type: 'DISK',
        node: this,
        blocks: new Set(),
        capacity: 0,
        dfsUsed: 0,
        remaining: 0,
        blockPoolUsed: 0,
        failed: false,
        reports: 0,
        contentsStale: true,
        heartbeatedSinceFailover: false,
      };
      this.storages.set(storageId, storage);
    }

    return storage;
  }

  recordHeartbeat(
    reports: readonly StorageReport[],
    xceivers: number,
    now: number,
    wall: number,
  ): void {
    this.lastUpdateMs = now;
    this.lastUpdateWall = wall;
    this.xceivers = xceivers;
    this.onChange?.();

    for (const { type = 'DISK', ...report } of reports) {
      Object.assign(this.storage(report.storageId), report, {
        type,
        heartbeatedSinceFailover: true,
      });
    }
  }

  storageReports(): StorageReport[] {
    return [...this.storages.values()].map(
      ({ storageId, type, capacity, dfsUsed, remaining, blockPoolUsed, failed }) => ({
        storageId,
        capacity,
        dfsUsed,
        remaining,
        blockPoolUsed,
        failed,
        ...(type !== 'DISK' && { type }),
      }),
    );
  }

  /** Marks the contents of every storage as stale until it sends a full block report. */
  markStale(): void {
    for (const storage of this.storages.values()) {
      storage.contentsStale = true;
      storage.heartbeatedSinceFailover = false;
    }
  }

  clearQueues(): void {
    this.toReplicate.length = 0;
    this.toRecover.length = 0;
    this.toInvalidate.length = 0;
    this.toReconstruct.length = 0;
  }

  /** @param storage listed first in `storageIds`, because it holds or receives a replica */
  info(storage?: StorageInfo): DatanodeInfo {
    const { uuid, hostName, address, xferPort, infoPort, ipcPort } = this.registration;
    const { capacity, remaining } = this;
    const dfsUsed = this.sum((storage) => storage.dfsUsed);

    return {
      uuid,
      hostName,
      address,
      xferPort,
      infoPort,
      ipcPort,
      capacity,
      dfsUsed,
      nonDfsUsed: Math.max(0, capacity - dfsUsed - remaining),
      remaining,
      blockPoolUsed: this.sum((storage) => storage.blockPoolUsed),
      xceivers: this.xceivers,
      lastUpdate: this.lastUpdateWall,
      lastBlockReport: this.lastBlockReportWall,
      blocks: this.blocks,
      adminState: this.adminState,
      storageIds: [...new Set([...(storage ? [storage.storageId] : []), ...this.storages.keys()])],
      ...(storage && storage.type !== 'DISK' && { storageType: storage.type }),
      ...(this.upgradeDomain && { upgradeDomain: this.upgradeDomain }),
      ...(this.rack !== DEFAULT_RACK && { rack: this.rack }),
    };
  }

  private sum(of: (storage: StorageInfo) => number): number {
    let sum = 0;
    for (const storage of this.storages.values()) sum += of(storage);
    return sum;
  }
}
