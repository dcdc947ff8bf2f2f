/** `BlockUnderConstructionFeature.initializeBlockRecovery`, and commands for DataNodes. */

import { blockName } from '../../protocols/block-names.ts';
import type {
  DatanodeCommand,
  ReconstructionTask,
  RecoveringBlock,
} from '../../protocols/datanode-protocol.ts';
import {
  type BlockInfo,
  type DatanodeDescriptor,
  plainBlock,
  type StorageInfo,
} from './block-info.ts';
import type { BlockManager } from './block-manager.ts';
import { locateGroup } from './striped-blocks.ts';

/** Chooses the primary DataNode, which brings all replicas to the same length and generation stamp. */
export function startBlockRecovery(
  blocks: BlockManager,
  block: BlockInfo,
  recoveryId: number,
): void {
  block.state = 'UNDER_RECOVERY';
  block.recoveryId = recoveryId;
  if (!blocks.active) return;

  const { log } = blocks.host;
  if (block.expected.length === 0) {
    log.warn(
      'BlockStateChange',
      'BLOCK* BlockUnderConstructionFeature.initializeBlockRecovery: No blocks found, lease removed.',
    );
    return;
  }

  const living = block.expected.filter(({ storage }) => storage.node.alive);
  if (living.every(({ chosenAsPrimary }) => chosenAsPrimary)) {
    for (const replica of block.expected) replica.chosenAsPrimary = false;
  }

  // Of the nodes not tried yet, the one with the latest heartbeat becomes the primary.
  const [primary] = living
    .filter(({ chosenAsPrimary }) => !chosenAsPrimary)
    .sort((a, b) => b.storage.node.lastUpdateMs - a.storage.node.lastUpdateMs);
  if (!primary) return;

  primary.chosenAsPrimary = true;
  primary.storage.node.toRecover.push(block);
  log.info(
    'BlockStateChange',
    `BLOCK* ${blockName(block)} recovery started, primary=${primary.storage.node.name}`,
  );
}

/** `handleHeartbeat`: takes the commands for a DataNode from its queues. */
export function takeCommands(
  blocks: BlockManager,
  node: DatanodeDescriptor,
  poolId: string,
): DatanodeCommand[] {
  const commands: DatanodeCommand[] = [];
  const recover = node.toRecover
    .splice(0)
    .filter(({ state, file }) => file && state === 'UNDER_RECOVERY')
    .map((block) => recovering(blocks, block, poolId));
  if (recover.length > 0) commands.push({ action: 'recover', blocks: recover });

  const { maxStreams, invalidateLimit } = blocks.host.settings;
  const room = Math.max(0, maxStreams - node.xceivers);
  const transfers = node.toReplicate.splice(0, Math.max(1, room)).map(({ block, targets }) => ({
    block,
    targets: targets.map((target) => target.node.info(target)),
  }));
  if (transfers.length > 0) commands.push({ action: 'transfer', poolId, blocks: transfers });

  const tasks = node.toReconstruct
    .splice(0)
    .filter(({ block }) => block.file)
    .map(({ block, target }) => reconstruction(blocks, block, target, poolId));
  if (tasks.length > 0) commands.push({ action: 'reconstruct', tasks });

  const invalid = node.toInvalidate.splice(0, invalidateLimit);
  if (invalid.length > 0) commands.push({ action: 'invalidate', poolId, blocks: invalid });

  if (node.balancerBandwidth > 0) {
    commands.push({ action: 'bandwidth', bytesPerSecond: node.balancerBandwidth });
    node.balancerBandwidth = 0;
  }
  return commands;
}

/** Builds the command to reconstruct an internal block from the healthy blocks of its group. */
function reconstruction(
  { corrupt }: BlockManager,
  block: BlockInfo,
  { type }: StorageInfo,
  poolId: string,
): ReconstructionTask {
  const group = block.group!;
  return {
    block: { ...plainBlock(block), poolId },
    ...(type !== 'DISK' && { storageType: type }),
    group: locateGroup(group, corrupt, poolId, 0),
  };
}

function recovering(blocks: BlockManager, block: BlockInfo, poolId: string): RecoveringBlock {
  const all = block.expected.map(({ storage }) => storage.node);
  // Leaves out stale nodes, which would delay the recovery, if at least two fresh nodes remain.
  const fresh = all.filter((node) => node.alive && !blocks.datanodes.stale(node));
  const chosen = fresh.length > 1 ? fresh : all;
  return {
    block: { ...plainBlock(block), poolId },
    locations: chosen.map((node) => node.info()),
    newStamp: block.recoveryId,
    ...(block.truncateTo === null ? {} : { truncateTo: block.truncateTo }),
  };
}
