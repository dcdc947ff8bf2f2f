/** Names of blocks and DataNodes in logs, messages and files. */

import type { Block, DatanodeId, DatanodeInfo, ExtendedBlock } from './blocks.ts';

/** Offset from Hadoop's block group ids, which start at -2^63, to ids that are safe JavaScript integers. */
const GROUP_ID_SHIFT = 2n ** 63n - 2n ** 52n;
export const FIRST_GROUP_ID = -(2 ** 52);

export function blockIdText(id: number): string {
  return id < 0 ? String(BigInt(id) - GROUP_ID_SHIFT) : String(id);
}

/** The inverse of {@link blockIdText}. */
export function parseBlockId(text: string): number {
  return text.startsWith('-') ? Number(BigInt(text) + GROUP_ID_SHIFT) : Number(text);
}

/** `Block.getBlockName()` with the generation stamp: `blk_1073741825_1001`. */
export function blockName(block: Pick<Block, 'id' | 'stamp'>): string {
  return `blk_${blockIdText(block.id)}_${block.stamp}`;
}

/** `ExtendedBlock.toString()`: `BP-…:blk_1073741825_1001`. */
export function extendedName(block: Pick<ExtendedBlock, 'poolId' | 'id' | 'stamp'>): string {
  return `${block.poolId}:${blockName(block)}`;
}

/** `DatanodeID.getXferAddr()`: `192.168.0.2:9866`. */
export function xferAddress(node: Pick<DatanodeId, 'address' | 'xferPort'>): string {
  return `${node.address}:${node.xferPort}`;
}

/** `[192.168.0.2:9866, 192.168.0.3:9866]` */
export function xferAddresses(nodes: readonly DatanodeId[]): string {
  return `[${nodes.map(xferAddress).join(', ')}]`;
}

/** `DatanodeInfoWithStorage.toString()` */
export function datanodeName(node: DatanodeInfo): string {
  const { storageIds, storageType = 'DISK' } = node;
  return `DatanodeInfoWithStorage[${xferAddress(node)},${storageIds[0] ?? ''},${storageType}]`;
}

/** `Arrays.toString(DatanodeInfo[])` */
export function datanodeNames(nodes: readonly DatanodeInfo[]): string {
  return `[${nodes.map(datanodeName).join(', ')}]`;
}
