/** Executes commands of the active NameNode. */

import { JAVA } from '../../../core/stdlib/java/index.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { datanodeName, extendedName } from '../protocols/block-names.ts';
import type { DatanodeInfo, ExtendedBlock } from '../protocols/blocks.ts';
import type { BlockDeletion } from '../protocols/datanode-protocol.ts';
import type { BlockPool, PoolCommand } from './block-pool.ts';
import { recoverBlocks } from './block-recovery-worker.ts';
import { sendReplica } from './data-transfer.ts';
import type { DataNode } from './datanode.ts';
import { reconstruct } from './erasure-coding-worker.ts';
import { DATANODE_LOG } from './log.ts';
import type { NameNodeLink } from './namenode-link.ts';

/** @throws JavaException */
export async function executeCommand(
  pool: BlockPool,
  link: NameNodeLink,
  command: PoolCommand,
): Promise<void> {
  const { datanode } = pool;
  switch (command.action) {
    case 'transfer':
      for (const { block, targets } of command.blocks) {
        await transfer(pool, { ...block, poolId: command.poolId }, targets);
      }
      return;
    case 'reconstruct':
      for (const task of command.tasks) void reconstruct(datanode, task);
      return;
    case 'invalidate':
      return invalidate(datanode, command.poolId, command.blocks);
    case 'recover':
      void recoverBlocks(pool, `NameNode at ${link.addressText}`, command.blocks);
      return;
    case 'bandwidth':
      return setBandwidth(datanode, command.bytesPerSecond);
    case 'finalize':
      datanode.log.info(DATANODE_LOG, `Got finalize command for block pool ${command.poolId}`);
      return;
    case 'shutdown':
      throw new JavaException(JAVA.unsupported, 'Received unimplemented DNA_SHUTDOWN');
  }
}

function setBandwidth({ balancing, log }: DataNode, bytesPerSecond: number): void {
  log.info(DATANODE_LOG, 'DatanodeCommand action: DNA_BALANCERBANDWIDTHUPDATE');
  const change = `from ${balancing.bytesPerSecond} bytes/s to: ${bytesPerSecond} bytes/s.`;
  log.info(DATANODE_LOG, `Updating balance throttler bandwidth ${change}`);
  balancing.bytesPerSecond = bytesPerSecond;
}

function invalidate(datanode: DataNode, poolId: string, blocks: readonly BlockDeletion[]): void {
  const unreported = new Set(blocks.filter(({ noAck }) => noAck).map(({ id }) => id));
  datanode.dataset.invalidate(poolId, blocks, (replica) => {
    if (!unreported.has(replica.id)) datanode.announce(replica, 'DELETED_BLOCK');
  });
  datanode.counts.BlocksRemoved += blocks.length;
}

/** `DataNode.transferBlock`: checks the replica and sends it in the background. */
async function transfer(
  pool: BlockPool,
  block: ExtendedBlock,
  targets: readonly DatanodeInfo[],
): Promise<void> {
  const { datanode } = pool;
  const { log, dataset } = datanode;
  const name = extendedName(block);

  const replica = dataset.find(block.poolId, block.id);
  if (replica?.state !== 'FINALIZED' || replica.stamp !== block.stamp) {
    const message = `Can't send invalid block ${name}`;
    log.info(DATANODE_LOG, message);
    return pool.callAll((namenode, registration) =>
      namenode.errorReport({ registration, code: 'INVALID_BLOCK', message }),
    );
  }

  const { disk } = datanode.sys;
  const bytes = disk.exists(replica.blockPath) ? disk.stat(replica.blockPath).size : undefined;
  if (bytes === undefined || bytes < block.bytes) {
    const why =
      bytes === undefined
        ? "the block file doesn't exist, or is not accessible"
        : `on-disk length ${bytes} is shorter than NameNode recorded length ${block.bytes}`;
    log.warn(DATANODE_LOG, `Can't replicate block ${name} because ${why}`);
    return datanode.reportBad(block);
  }

  const to = targets.map(datanodeName).join(' ');
  const text = `${datanode.registrationText} Starting thread to transfer ${name} to ${to}`;
  log.info(DATANODE_LOG, text);
  void sendReplica(datanode, { block, targets, stage: 'PIPELINE_SETUP_CREATE', clientName: '' });
}
