/** `DataNode.DataTransfer`: sends a replica to another DataNode, or to a new pipeline member. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { ioException } from '../../hadoop-common/api.ts';
import {
  datanodeName,
  extendedName,
  xferAddress,
  xferAddresses,
} from '../protocols/block-names.ts';
import type { DatanodeInfo, ExtendedBlock } from '../protocols/blocks.ts';
import {
  type BlockConstructionStage,
  type BlockOpResponse,
  pipelineFields,
  type WriteBlock,
} from '../protocols/data-transfer.ts';
import { DataChannel } from '../transfer/channel.ts';
import { BlockSender } from './block-sender.ts';
import type { DataNode } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';

export interface Transfer {
  readonly block: ExtendedBlock;
  readonly targets: readonly DatanodeInfo[];
  readonly stage: BlockConstructionStage;
  /** The name of the client that writes to the pipeline; empty for replication. */
  readonly clientName: string;
}

/**
 * Only logs a failure, even if a client has asked for the copy. That client goes on to set up its pipeline, which
 * works if the copy failed because the target has the replica already.
 */
export async function sendReplica(datanode: DataNode, transfer: Transfer): Promise<void> {
  try {
    await send(datanode, transfer);
  } catch (error) {
    const { block, targets } = transfer;
    const what = `Failed to transfer ${extendedName(block)} to ${datanodeName(targets[0]!)} got`;
    datanode.log.warn(DATANODE_LOG, `${datanode.registrationText}:${what}`, ioException(error));
  }
}

async function send(datanode: DataNode, transfer: Transfer): Promise<void> {
  const { sys, settings, log } = datanode;
  const { block, targets, stage, clientName } = transfer;
  const target = targets[0] as DatanodeInfo;
  const range = { offset: 0, length: block.bytes };
  const sender = await BlockSender.open(datanode, block, range);
  const timeout = settings.socketTimeout;
  const channel = await DataChannel.connect(sys, target.address, target.xferPort, timeout);

  try {
    const request: WriteBlock = {
      op: 'WRITE_BLOCK',
      block,
      clientName,
      ...pipelineFields(targets),
      stage,
      minBytesRcvd: 0,
      maxBytesRcvd: 0,
      newStamp: block.stamp,
      ...(clientName === '' && { source: datanode.id }),
    };
    channel.send(request);
    await sender.send(channel, settings.writeTimeout);

    const name = extendedName(block);
    const what = `Transmitted ${name} (numBytes=${block.bytes}) to /${xferAddress(target)}`;
    log.info(DATANODE_LOG, `DataTransfer, at ${datanode.displayName}: ${what}`);

    if (clientName === '') {
      datanode.counts.BlocksReplicated += 1;
      return;
    }

    const { header } = await channel.receive<BlockOpResponse>(timeout);
    if (header.status === 'SUCCESS') return;
    throw ioError(`Bad connect ack, targets=${xferAddresses(targets)} status=${header.status}`);
  } finally {
    channel.close();
  }
}
