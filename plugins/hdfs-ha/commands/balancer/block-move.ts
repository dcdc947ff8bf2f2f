/** `PendingMove.dispatch`: asks the target DataNode to copy a block, and waits for the copy to finish. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { blockName, xferAddress } from '../../protocols/block-names.ts';
import type { Block } from '../../protocols/blocks.ts';
import type { BlockOpResponse, ReplaceBlock } from '../../protocols/data-transfer.ts';
import { DataChannel } from '../../transfer/channel.ts';
import { checkStatus } from '../../transfer/check-status.ts';
import { DISPATCHER_LOG } from './format.ts';
import type { NameNodeConnector } from './name-node-connector.ts';
import type { StorageGroup } from './storage-group.ts';

/** `HdfsConstants.READ_TIMEOUT` */
const CONNECT_MS = 60_000;

export interface BlockMove {
  readonly block: Block;
  readonly source: StorageGroup;
  readonly target: StorageGroup;
  /** The DataNode from which the target takes its copy. */
  readonly proxy: StorageGroup;
}

export function moveText({ block, source, target, proxy }: BlockMove): string {
  const through = xferAddress(proxy.datanode);
  return `${blockName(block)} with size=${block.bytes} from ${source} to ${target} through ${through}`;
}

/** @throws JavaException */
export async function moveBlock(
  { client: { sys, conf, log }, poolId }: NameNodeConnector,
  move: BlockMove,
  isIterationOver: () => boolean,
): Promise<void> {
  if (isIterationOver()) {
    const why = 'iteration is already cancelled due to dfs.balancer.max-iteration-time is passed.';
    log.info(DISPATCHER_LOG, `Cancel moving ${moveText(move)} as ${why}`);
    throw ioError('Block move cancelled.');
  }

  log.info(DISPATCHER_LOG, `Start moving ${moveText(move)}`);
  const timeout = hdfsKeys['dfs.balancer.block-move.timeout'];
  const key = timeout.name;
  const maxMs = conf.read(timeout);
  const { address, xferPort } = move.target.datanode;
  const channel = await DataChannel.connect(sys, address, xferPort, { ms: CONNECT_MS, key });
  const beganMs = sys.clock.monotonic();

  try {
    const request: ReplaceBlock = {
      op: 'REPLACE_BLOCK',
      block: { ...move.block, poolId },
      ...(move.target.type !== 'DISK' && { storageType: move.target.type }),
      delHint: move.source.datanode.uuid,
      proxySource: move.proxy.datanode,
    };
    channel.send(request);

    for (;;) {
      const { header } = await channel.receive<BlockOpResponse>({ ms: 5 * CONNECT_MS, key });
      if (header.status !== 'IN_PROGRESS') {
        return checkStatus(header, 'reportedBlock move is failed');
      }
      const elapsedMs = sys.clock.monotonic() - beganMs;
      if (isIterationOver() || (maxMs > 0 && elapsedMs > maxMs)) {
        throw ioError('Block move timed out');
      }
    }
  } finally {
    channel.close();
  }
}
