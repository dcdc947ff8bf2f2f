/**
 * The beans `FSNamesystem` and `FSNamesystemState`: capacity, blocks and DataNodes. The figures are
 * the same as in `dfsadmin -report`.
 */

import { javaFloat, json } from '../../../../core/stdlib/java/index.ts';
import { ecPolicyNames } from '../../erasure/policies.ts';
import type { DatanodeDescriptor } from '../blocks/block-info.ts';
import { groupStats } from '../blocks/striped-blocks.ts';
import { statistics } from '../namesystem/reads.ts';
import type { NameNodeParts } from '../server/parts.ts';

const GIGABYTE = 1024 ** 3;

export function namesystemMetrics(parts: NameNodeParts) {
  const { core, context, namesystem } = parts;
  const { blocks, leases } = namesystem;
  const { editLog, storage } = core.image;
  const { capacity, used, remaining, ...stats } = statistics(namesystem);
  const lastTxId = core.image.lastAppliedOrWritten(namesystem);

  const writers = new Set(leases.openFiles.map((file) => leases.of(file)));
  return {
    'tag.Context': 'dfs',
    'tag.EnabledEcPolicies': ecPolicyNames(namesystem.ecPolicies).join(', '),
    'tag.HAState': context.state,
    'tag.TotalSyncTimes': syncTimes(parts),
    'tag.Hostname': core.sys.host.name,
    MissingBlocks: stats.missingBlocks,
    MissingReplOneBlocks: stats.missingReplicationOneBlocks,
    ExpiredHeartbeats: blocks.datanodes.expiredHeartbeats,
    TransactionsSinceLastCheckpoint: lastTxId - storage.mostRecentCheckpoint.txid,
    TransactionsSinceLastLogRoll:
      editLog.mode === 'write' ? editLog.lastWrittenTxId - editLog.segment.first + 1 : 0,
    LastWrittenTransactionId: editLog.lastWrittenTxId,
    LastCheckpointTime: storage.mostRecentCheckpoint.wallMs,
    CapacityTotal: capacity,
    CapacityTotalGB: gigabytes(capacity),
    CapacityUsed: used,
    CapacityUsedGB: gigabytes(used),
    CapacityRemaining: remaining,
    ProvidedCapacityTotal: 0,
    CapacityRemainingGB: gigabytes(remaining),
    CapacityUsedNonDFS: Math.max(0, capacity - used - remaining),
    TotalLoad: load(parts),
    ...snapshotStats(parts),
    NumEncryptionZones: 0,
    CurrentTokensCount: namesystem.tokens.all.length,
    BlocksTotal: blocks.total,
    NumFilesUnderConstruction: leases.openFiles.length,
    NumActiveClients: writers.size,
    FilesTotal: namesystem.dir.size,
    ...queues(parts),
    CorruptBlocks: stats.corruptBlocks,
    PendingDeletionBlocks: stats.pendingDeletionBlocks,
    LowRedundancyReplicatedBlocks: stats.lowRedundancyBlocks,
    CorruptReplicatedBlocks: stats.corruptBlocks,
    MissingReplicatedBlocks: stats.missingBlocks,
    MissingReplicationOneBlocks: stats.missingReplicationOneBlocks,
    HighestPriorityLowRedundancyReplicatedBlocks: stats.highestPriorityLowRedundancyBlocks,
    PendingDeletionReplicatedBlocks: stats.pendingDeletionBlocks,
    TotalReplicatedBlocks: blocks.total,
    ExcessBlocks: blocks.redundancy.excess.size,
    NumTimedOutPendingReconstructions: blocks.redundancy.pending.counts.timedOut,
    PostponedMisreplicatedBlocks: blocks.redundancy.postponed.size,
    PendingDataNodeMessageCount: blocks.reports.queuedMessages,
    MillisSinceLastLoadedEdits: Math.floor(context.sinceLastLoadMs),
    ...countDatanodes(parts),
    StaleDataNodes: staleNodes(parts),
    NumStaleStorages: staleStorages(parts),
    TotalSyncCount: editLog.segment.syncs,
    ...countMaintenance(parts),
  };
}

/** Each journal's total sync time for the current segment, in milliseconds. */
function syncTimes({ core }: NameNodeParts): string {
  const open = core.image.editLog.journals.flatMap(({ segment }) => segment ?? []);
  return open.map(({ syncMs }) => `${Math.floor(syncMs)} `).join('');
}

export function namesystemState(parts: NameNodeParts) {
  const { namesystem, startedMs } = parts;
  const { capacity, used, remaining, pendingDeletionBlocks } = statistics(namesystem);

  return {
    CapacityTotal: capacity,
    CapacityUsed: used,
    CapacityRemaining: remaining,
    ProvidedCapacityTotal: 0,
    TotalLoad: load(parts),
    SnapshotStats: json(snapshotStats(parts)),
    NumEncryptionZones: 0,
    CurrentTokensCount: namesystem.tokens.all.length,
    BlocksTotal: namesystem.blocks.total,
    MaxObjects: 0,
    FilesTotal: namesystem.dir.size,
    ...queues(parts),
    PendingDeletionBlocks: pendingDeletionBlocks,
    BlockDeletionStartTime: startedMs,
    FSState: namesystem.inSafeMode ? 'safeMode' : 'Operational',
    ...countDatanodes(parts),
    NumStaleDataNodes: staleNodes(parts),
    NumStaleStorages: staleStorages(parts),
    ...countMaintenance(parts),
  };
}

export function blockGroupsState({ namesystem }: NameNodeParts) {
  const { blocks, ecPolicies } = namesystem;
  const { corrupt, lowRedundancy, missing } = groupStats(blocks);
  return {
    LowRedundancyECBlockGroups: lowRedundancy,
    CorruptECBlockGroups: corrupt,
    MissingECBlockGroups: missing,
    BytesInFutureECBlockGroups: 0,
    PendingDeletionECBlocks: 0,
    TotalECBlockGroups: blocks.striped.length,
    EnabledEcPolicies: ecPolicyNames(ecPolicies).join(', '),
  };
}

const gigabytes = (bytes: number) => javaFloat(Math.round(bytes / GIGABYTE));

function snapshotStats({ namesystem }: NameNodeParts) {
  const { count, directories } = namesystem.dir.snapshots;
  return { SnapshottableDirectories: directories.size, Snapshots: count };
}

function queues({ namesystem }: NameNodeParts) {
  const { needed, pending } = namesystem.blocks.redundancy;
  return {
    PendingReplicationBlocks: pending.size,
    PendingReconstructionBlocks: pending.size,
    // Includes missing blocks, unlike `dfsadmin -report`.
    UnderReplicatedBlocks: needed.size,
    LowRedundancyBlocks: needed.size,
  };
}

function countDatanodes({ namesystem }: NameNodeParts) {
  const { datanodes } = namesystem.blocks;
  const live = datanodes.all.filter((node) => !datanodes.isDead(node));
  const dead = datanodes.report('DEAD');
  const isGone = ({ adminState }: DatanodeDescriptor) => adminState === 'Decommissioned';
  const gone = live.filter(isGone).length;

  return {
    NumLiveDataNodes: live.length,
    NumDeadDataNodes: dead.length,
    NumDecomLiveDataNodes: gone,
    NumDecomDeadDataNodes: dead.filter(isGone).length,
    NumInServiceLiveDataNodes: live.length - gone - live.filter(isInMaintenance).length,
    VolumeFailuresTotal: live.reduce((sum, node) => sum + node.failedVolumes, 0),
    EstimatedCapacityLostTotal: 0,
    NumDecommissioningDataNodes: datanodes.report('DECOMMISSIONING').length,
  };
}

function countMaintenance({ namesystem }: NameNodeParts) {
  const { datanodes } = namesystem.blocks;
  return {
    NumInMaintenanceLiveDataNodes: datanodes.report('LIVE').filter(isInMaintenance).length,
    NumInMaintenanceDeadDataNodes: datanodes.report('DEAD').filter(isInMaintenance).length,
    NumEnteringMaintenanceDataNodes: datanodes.report('ENTERING_MAINTENANCE').length,
  };
}

function isInMaintenance({ adminState }: DatanodeDescriptor): boolean {
  return adminState === 'In maintenance';
}

function load({ namesystem }: NameNodeParts): number {
  return namesystem.blocks.datanodes.live.reduce((sum, { xceivers }) => sum + xceivers, 0);
}

function staleNodes({ namesystem }: NameNodeParts): number {
  const { datanodes } = namesystem.blocks;
  return datanodes.live.filter((node) => datanodes.stale(node)).length;
}

function staleStorages({ namesystem }: NameNodeParts): number {
  const storages = namesystem.blocks.datanodes.live.flatMap((node) => [...node.storages.values()]);
  return storages.filter(({ contentsStale }) => contentsStale).length;
}
