/** `BlockManager.getBlocksWithLocations`: blocks that the balancer can move away from a DataNode. */

import { hadoopIllegalArgument } from '../../../../core/stdlib/java/index.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { BlockWithLocations, NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import { isComplete, plainBlock } from './block-info.ts';
import type { BlockManager } from './block-manager.ts';

/** Lists blocks from a random start until they add up to `size` bytes. @throws HadoopIllegalArgumentException */
export function blocksWithLocations(
  blocks: BlockManager,
  { datanode, size, minBlockSize }: Parameters<NamenodeProtocol['getBlocks']>[0],
): readonly BlockWithLocations[] {
  const node = blocks.datanodes.get(datanode.uuid);
  if (!node) throw hadoopIllegalArgument(`Datanode ${xferAddress(datanode)} not found.`);

  // Skips stale storages, whose replicas may already have been deleted before a failover.
  const known = [...node.storages.values()].filter(({ contentsStale }) => !contentsStale);
  const all = known.flatMap((storage) => [...storage.blocks]);
  if (all.length === 0) return [];

  const start = blocks.host.sys.random('getBlocks').int(0, all.length - 1);
  const found: BlockWithLocations[] = [];
  let total = 0;
  for (const block of [...all.slice(start), ...all.slice(0, start)]) {
    if (total >= size) break;
    // Skips erasure-coded blocks, because a move could put two blocks of one group on the same DataNode.
    if (!isComplete(block) || block.group || block.bytes < minBlockSize) continue;

    const storages = [...block.storages].filter(
      ({ node }) => !blocks.redundancy.invalidates.has(block, node),
    );
    if (storages.length === 0) continue;

    const datanodes = storages.map(({ node }) => node.uuid);
    const types = storages.map(({ type }) => type);
    const hasOther = types.some((type) => type !== 'DISK');
    found.push({ block: plainBlock(block), datanodes, ...(hasOther && { types }) });
    total += block.bytes;
  }

  return found;
}
