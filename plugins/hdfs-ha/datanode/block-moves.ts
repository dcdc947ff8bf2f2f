/** The operations `REPLACE_BLOCK` and `COPY_BLOCK`, with which the balancer moves a replica. */

import { extendedName } from '../protocols/block-names.ts';
import type { BlockOpResponse, CopyBlock, ReplaceBlock } from '../protocols/data-transfer.ts';
import { opResponse } from '../protocols/data-transfer.ts';
import { DataChannel } from '../transfer/channel.ts';
import { checkStatus } from '../transfer/check-status.ts';
import { BlockReceiver } from './block-receiver.ts';
import { BlockSender } from './block-sender.ts';
import type { DataNode } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';
import type { Replica } from './replica.ts';

/** Runs on the target of a move, which copies the replica from `proxySource`. */
export async function replaceBlock(
  datanode: DataNode,
  channel: DataChannel,
  request: ReplaceBlock,
): Promise<void> {
  const { balancing, log } = datanode;
  const { block, delHint, proxySource, storageType = 'DISK' } = request;

  if (balancing.moves >= balancing.maxMoves) {
    const why = `because threads quota=${balancing.maxMoves} is exceeded.`;
    const text = `Not able to receive block ${block.id} from ${channel.remote} ${why}`;
    log.warn(DATANODE_LOG, text);
    channel.send(opResponse('ERROR', text));
    return;
  }

  balancing.moves += 1;
  let response = opResponse('SUCCESS');
  try {
    if (proxySource.uuid === datanode.storage.uuid) {
      const from = datanode.dataset.get(block).volume.type;
      datanode.announce(await datanode.dataset.moveTo(block, storageType), 'RECEIVED_BLOCK');
      const text = `Moved ${extendedName(block)} from StorageType ${from} to ${storageType}`;
      log.info(DATANODE_LOG, text);
      return;
    }

    const replica = await receiveCopy(datanode, channel, request);
    datanode.announce(replica, 'RECEIVED_BLOCK', delHint);
    const text = `Moved ${extendedName(block)} from ${channel.remote}, delHint=${delHint}`;
    log.info(DATANODE_LOG, text);
  } catch (error) {
    response = opResponse('ERROR', datanode.logFailedOp('opReplaceBlock', block, error));
    throw error;
  } finally {
    balancing.moves -= 1;
    channel.send(response);
  }
}

/** @throws JavaException */
async function receiveCopy(
  datanode: DataNode,
  balancer: DataChannel,
  { block, proxySource, storageType: type }: ReplaceBlock,
): Promise<Replica> {
  const { balancing, dataset, settings, sys } = datanode;
  const timeout = settings.socketTimeout;
  const { address, xferPort } = proxySource;
  const proxy = await DataChannel.connect(sys, address, xferPort, timeout);
  try {
    const request: CopyBlock = { op: 'COPY_BLOCK', block };
    proxy.send(request);
    const { header } = await proxy.receive<BlockOpResponse>(timeout);
    checkStatus(header, `copy block ${extendedName(block)} from ${proxy.remote}`);

    // Asks for room for a full block of the configured block size.
    const room = { ...block, bytes: settings.blockSize };
    const replica = dataset.create(room, 'TEMPORARY', { type });

    let answeredMs = sys.clock.monotonic();
    const throttle = (bytes: number) => {
      if (sys.clock.monotonic() - answeredMs > timeout.ms / 2) {
        balancer.send(opResponse('IN_PROGRESS'));
        answeredMs = sys.clock.monotonic();
      }
      return balancing.throttle(bytes);
    };

    const write = { clientName: '', stage: 'PIPELINE_SETUP_CREATE', targets: [] } as const;
    await new BlockReceiver(datanode, write, replica, proxy, undefined, throttle).receive();
    // The source sends one more message when it is ready for the next copy.
    await proxy.receive(timeout);
    return replica;
  } finally {
    proxy.close();
  }
}

export async function copyBlock(
  datanode: DataNode,
  channel: DataChannel,
  { block }: CopyBlock,
): Promise<void> {
  const { balancing, counts, dataset, log, settings } = datanode;
  if (balancing.moves >= balancing.maxMoves) {
    const why = `because threads quota=${balancing.maxMoves} is exceeded.`;
    const text = `Not able to copy block ${block.id} to ${channel.remote} ${why}`;
    log.info(DATANODE_LOG, text);
    channel.send(opResponse('ERROR', text));
    return;
  }

  balancing.moves += 1;
  try {
    const range = { offset: 0, length: dataset.get(block).visibleBytes };
    const sender = await BlockSender.open(datanode, block, range);
    channel.send(opResponse('SUCCESS'));
    await sender.send(channel, settings.writeTimeout, (bytes) => balancing.throttle(bytes));
    counts.BlocksRead += 1;
    counts.BytesRead += sender.wireBytes;
    log.info(DATANODE_LOG, `Copied ${extendedName(block)} to ${channel.remote}`);
  } catch (error) {
    datanode.logFailedOp('opCopyBlock', block, error);
    throw error;
  } finally {
    balancing.moves -= 1;
  }
  channel.send({});
}
