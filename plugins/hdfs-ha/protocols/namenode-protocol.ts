/** `NamenodeProtocol`: calls of other NameNodes and of the balancer. */

import type { NamespaceInfo, RemoteEditLog } from '../../journalnode/api.ts';
import type { Block, DatanodeInfo } from './blocks.ts';
import type { DatanodeProtocol } from './datanode-protocol.ts';
import type { StorageType } from './storage-policy.ts';

export interface CheckpointSignature extends NamespaceInfo {
  readonly mostRecentCheckpointTxId: number;
  readonly curSegmentTxId: number;
}

export interface BlockWithLocations {
  readonly block: Block;
  /** Uuids of the DataNodes that have a replica. */
  readonly datanodes: readonly string[];
  /** The storage type of each replica. Undefined if all are `DISK`. */
  readonly types?: readonly StorageType[];
}

export interface NamenodeProtocol {
  /** Returns blocks stored on a DataNode, totalling about `size` bytes. */
  getBlocks(params: {
    readonly datanode: DatanodeInfo;
    readonly size: number;
    readonly minBlockSize: number;
  }): readonly BlockWithLocations[];
  versionRequest: DatanodeProtocol['versionRequest'];
  /** Always null, because block tokens are not modelled. */
  getBlockKeys(params: Record<string, never>): null;
  isUpgradeFinalized(params: Record<string, never>): boolean;
  getTransactionId(params: Record<string, never>): number;
  getMostRecentCheckpointTxId(params: Record<string, never>): number;
  rollEditLog(params: Record<string, never>): CheckpointSignature;
  getEditLogManifest(params: { sinceTxId: number }): readonly RemoteEditLog[];
}

export const NAMENODE_PROTOCOL = 'org.apache.hadoop.hdfs.server.protocol.NamenodeProtocol';
