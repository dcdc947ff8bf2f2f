/** The bean `NameNodeInfo`: the figures of the NameNode's web page. Some values are strings of JSON. */

import { json } from '../../../../core/stdlib/java/index.ts';
import { COMPILED_AT, COMPILED_BY, REVISION, VERSION } from '../../../hadoop-common/api.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import type { Journal } from '../edit-log/journal-set.ts';
import { pathOf } from '../namesystem/inode.ts';
import { statistics } from '../namesystem/reads.ts';
import { rollingUpgradeInfo } from '../namesystem/rolling-upgrade.ts';
import type { NameNodeParts } from '../server/parts.ts';
import {
  deadNodes,
  decommissioningNodes,
  enteringMaintenanceNodes,
  liveNodes,
  nodeUsage,
} from './datanode-lists.ts';
import { percentOf } from './percent.ts';

export function nameNodeInfo(parts: NameNodeParts) {
  const { core, namesystem, startedMs } = parts;
  const { blocks } = namesystem;
  const { blockPoolId, clusterId } = core.image.storage.namespaceInfo;
  const { capacity, used, remaining, ...stats } = statistics(namesystem);
  const { live } = blocks.datanodes;
  const poolUsed = live.reduce((sum, node) => sum + node.info().blockPoolUsed, 0);
  const corrupt = corruptFiles(parts);

  const versions = new Map<string, number>();
  for (const { registration } of live) {
    const { softwareVersion } = registration;
    versions.set(softwareVersion, (versions.get(softwareVersion) ?? 0) + 1);
  }

  return {
    Version: `${VERSION}, r${REVISION}`,
    UpgradeFinalized: true,
    BlockPoolId: blockPoolId,
    ClusterId: clusterId,
    HighestPriorityLowRedundancyReplicatedBlocks: stats.highestPriorityLowRedundancyBlocks,
    HighestPriorityLowRedundancyECBlocks: 0,
    Used: used,
    Free: remaining,
    Total: capacity,
    ProvidedCapacity: 0,
    Safemode: namesystem.inSafeMode ? `Safe mode is ON. ${namesystem.safeMode.tip}` : '',
    NonDfsUsedSpace: Math.max(0, capacity - used - remaining),
    PercentUsed: percentOf(used, capacity, 100),
    BlockPoolUsedSpace: poolUsed,
    PercentBlockPoolUsed: percentOf(poolUsed, capacity, 100),
    PercentRemaining: percentOf(remaining, capacity, 0),
    CacheCapacity: 0,
    CacheUsed: 0,
    TotalBlocks: blocks.total,
    NumberOfMissingBlocks: stats.missingBlocks,
    NumberOfMissingBlocksWithReplicationFactorOne: stats.missingReplicationOneBlocks,
    LiveNodes: liveNodes(parts),
    DeadNodes: deadNodes(parts),
    DecomNodes: decommissioningNodes(parts),
    EnteringMaintenanceNodes: enteringMaintenanceNodes(parts),
    NameDirStatuses: json(nameDirs(parts)),
    NodeUsage: nodeUsage(parts),
    NameJournalStatus: json(journals(parts)),
    JournalTransactionInfo: json({
      MostRecentCheckpointTxId: `${core.image.storage.mostRecentCheckpoint.txid}`,
      LastAppliedOrWrittenTxId: `${core.image.lastAppliedOrWritten(namesystem)}`,
    }),
    NNStartedTimeInMillis: startedMs,
    CompileInfo: `${COMPILED_AT} by ${COMPILED_BY} from (HEAD detached at release-${VERSION}-RC1)`,
    CorruptFiles: json(corrupt),
    CorruptFilesCount: corrupt.length,
    NumberOfSnapshottableDirs: namesystem.dir.snapshots.directories.size,
    DistinctVersionCount: versions.size,
    DistinctVersions: [...versions].map(([key, value]) => ({ key, value })),
    SoftwareVersion: VERSION,
    RollingUpgradeStatus: rollingUpgradeStatus(parts),
  };
}

function nameDirs({ core }: NameNodeParts): object {
  const { nameDirs: forImages, editsDirs } = core.node;
  const { dirs, usable } = core.image.storage;
  const typeOf = (dir: string): string => {
    if (!editsDirs.includes(dir)) return 'IMAGE';
    return forImages.includes(dir) ? 'IMAGE_AND_EDITS' : 'EDITS';
  };
  const typed = (some: readonly string[]) =>
    Object.fromEntries(some.map((dir) => [dir, typeOf(dir)]));
  return { active: typed(usable), failed: typed(dirs.filter((dir) => !usable.includes(dir))) };
}

function journals({ core }: NameNodeParts): object[] {
  const { editLog } = core.image;
  const streamOf = ({ disabled, segment }: Journal): string => {
    if (disabled) return 'Failed';
    if (editLog.mode !== 'write') return 'open for read';
    return segment?.stream.report?.() ?? segment?.stream.name ?? 'not currently writing';
  };
  return editLog.journals.map((journal) => ({
    manager: `${journal.manager}`,
    stream: streamOf(journal),
    disabled: `${journal.disabled ?? false}`,
    required: `${journal.required}`,
  }));
}

/** `getCorruptFiles`: files with a block that has no good replica. */
function corruptFiles({ namesystem }: NameNodeParts): string[] {
  const { missing } = namesystem.blocks.redundancy.needed;
  const blocks = new Set(missing.map((block) => block.group ?? block));
  return [...blocks].flatMap(({ id, file }) =>
    file ? [`blk_${blockIdText(id)}\t${pathOf(file)}`] : [],
  );
}

function rollingUpgradeStatus({ namesystem }: NameNodeParts) {
  const info = rollingUpgradeInfo(namesystem);
  return (
    info && {
      blockPoolId: info.poolId,
      createdRollbackImages: info.hasRollbackImage,
      finalizeTime: 0,
      startTime: info.startMs,
    }
  );
}
