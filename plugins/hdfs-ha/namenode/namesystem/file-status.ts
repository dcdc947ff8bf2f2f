/** Files and blocks as sent to clients: `HdfsFileStatus`, `LocatedBlock`. */

import { REPLICATION } from '../../erasure/policies.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';
import type { FileStatus, LocatedBlocks } from '../../protocols/client-protocol.ts';
import {
  type BlockInfo,
  type DatanodeDescriptor,
  expectedStorages,
  type INode,
  type INodeFile,
  isComplete,
  locatedBlock,
  plainBlock,
  type StorageInfo,
} from '../blocks/block-info.ts';
import { locateGroup } from '../blocks/striped-blocks.ts';
import { ecPolicyId, lengthOf, nearestEcPolicy, storagePolicyId } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

/** @param name empty for the requested path itself */
export function statusOf(inode: INode, name: string): FileStatus {
  const file = inode.kind === 'file' ? inode : undefined;
  const storagePolicy = storagePolicyId(inode);
  const ecPolicy = file ? (file.ecPolicy ?? 0) : ecPolicyId(inode);

  return {
    name,
    isDirectory: file === undefined,
    length: file ? lengthOf(file) : 0,
    replication: file?.replication ?? 0,
    blockSize: file?.blockSize ?? 0,
    modificationTime: inode.mtime,
    accessTime: file?.atime ?? 0,
    permission: inode.mode,
    ...(inode.acl && { hasAcl: true }),
    owner: inode.owner,
    group: inode.group,
    fileId: inode.id,
    childrenNum: inode.kind === 'directory' ? inode.children.size : 0,
    ...(storagePolicy !== 0 && { storagePolicy }),
    ...(ecPolicy !== 0 && { ecPolicy }),
    ...(!file && nearestEcPolicy(inode) === REPLICATION && { hasReplicationPolicy: true }),
  };
}

/** A block that is being written, with its expected locations. */
export function pipelineBlock(ns: Namesystem, block: BlockInfo, offset: number): LocatedBlock {
  const { poolId } = ns;
  if (block.units) return locateGroup(block, ns.blocks.corrupt, poolId, offset);
  return locatedBlock({ ...plainBlock(block), poolId }, offset, expectedStorages(block));
}

export function appendedBlock(
  { poolId }: Namesystem,
  file: INodeFile,
  block: BlockInfo,
): LocatedBlock {
  const offset = lengthOf(file) - block.bytes;
  return locatedBlock({ ...plainBlock(block), poolId }, offset, expectedStorages(block));
}

export function locatedBlocks(
  ns: Namesystem,
  file: INodeFile,
  range: { readonly offset: number; readonly length: number },
  client: string,
): LocatedBlocks {
  const blocks: LocatedBlock[] = [];
  let offset = 0;
  for (const block of file.blocks) {
    const end = offset + block.bytes;
    if (end > range.offset && offset < range.offset + range.length) {
      blocks.push(locate(ns, block, offset, client));
    }
    offset = end;
  }

  const last = file.blocks.at(-1);
  const unfinished = last && !isComplete(last);
  // Includes an unfinished last block even at length 0, since only the DataNodes know its real length.
  if (unfinished && last.bytes === 0) blocks.push(locate(ns, last, offset, client));

  return {
    fileLength: lengthOf(file),
    underConstruction: file.writer !== null,
    blocks,
    lastBlockComplete: !unfinished,
  };
}

function locate(ns: Namesystem, block: BlockInfo, offset: number, client: string): LocatedBlock {
  const { poolId } = ns;
  const { corrupt } = ns.blocks;
  if (block.units) return locateGroup(block, corrupt, poolId, offset);

  const all = isComplete(block) ? [...block.storages] : expectedStorages(block);
  const good = all.filter(({ node }) => !corrupt.has(block, node));
  // A block with only corrupt replicas is returned and marked as corrupt.
  const isCorrupt = isComplete(block) && good.length === 0 && all.length > 0;
  const offered = (isCorrupt ? all : good).filter(
    ({ node }) => !(node.isAway && isComplete(block)),
  );
  const storages = sortByDistance(ns, offered, client);

  return {
    ...locatedBlock({ ...plainBlock(block), poolId }, offset, storages),
    corrupt: isCorrupt,
  };
}

/** Sorts replicas: the reader's own DataNode first, then its rack, and stale DataNodes last. */
function sortByDistance(
  ns: Namesystem,
  storages: readonly StorageInfo[],
  client: string,
): readonly StorageInfo[] {
  const { datanodes } = ns.blocks;
  const isOwn = ({ registration }: DatanodeDescriptor) => registration.address === client;
  const rack = datanodes.hadRacks ? datanodes.live.find(isOwn)?.rack : undefined;
  const shuffled = ns.sys.random('NetworkTopology').shuffle([...storages]);

  const rank = ({ node }: StorageInfo) => {
    if (!node.inService) return 4;
    if (ns.settings.avoidReadStale && datanodes.stale(node)) return 3;
    if (isOwn(node)) return 0;
    return node.rack === rack ? 1 : 2;
  };

  return shuffled.sort((a, b) => rank(a) - rank(b));
}
