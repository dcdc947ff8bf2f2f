/** File changes shared by operations on the active NameNode and replayed edits on a standby. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { blockName } from '../../protocols/block-names.ts';
import type { Block } from '../../protocols/blocks.ts';
import { traceOf } from '../../trace.ts';
import type { INode, INodeFile } from '../blocks/block-info.ts';
import { type BlockInfo, isComplete, type UnderConstruction } from '../blocks/block-info.ts';
import { newBlock, setExpectedLocations } from '../blocks/new-block.ts';
import { storedBlocksOf, updateInternalBlocks } from '../blocks/striped-blocks.ts';
import type { EditOpOf } from '../ops/edit-op.ts';
import { filesOf, pathOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

/** Removes a subtree with its leases and blocks. */
export function deleteInode(ns: Namesystem, inode: INode, mtime: number): void {
  const files = [...filesOf(inode)];
  ns.dir.remove(inode, mtime);
  for (const file of files) {
    ns.leases.removeFile(file.id);
    for (const block of file.blocks) removeBlock(ns, block);
  }
}

/** Like {@link deleteInode}, but also updates the metrics. Not for replayed edits. */
export function deleteAndCount(ns: Namesystem, inode: INode, mtime: number): void {
  const before = ns.dir.size;
  deleteInode(ns, inode, mtime);
  ns.counts.deleted += before - ns.dir.size;
}

/** Sets the owner and the group. A null value leaves that field unchanged. */
export function applyOwner(inode: INode, { owner, group }: EditOpOf<'OP_SET_OWNER'>): void {
  inode.owner = owner ?? inode.owner;
  inode.group = group ?? inode.group;
}

/** Sets the modification and access times. A value of -1 leaves that time unchanged. */
export function applyTimes(inode: INode, { mtime, atime }: { mtime: number; atime: number }): void {
  if (mtime !== -1) inode.mtime = mtime;
  if (atime !== -1 && inode.kind === 'file') inode.atime = atime;
}

export function applyReplication(ns: Namesystem, file: INodeFile, replication: number): void {
  file.replication = replication;
  for (const block of file.blocks) ns.blocks.redundancy.review(block);
}

export function openFile(ns: Namesystem, file: INodeFile, writer: UnderConstruction): void {
  const { clientName, clientMachine } = writer;
  file.writer = { clientName, clientMachine };
  ns.leases.add(clientName, file.id);
}

export function closeFile(ns: Namesystem, file: INodeFile): void {
  file.writer = null;
  ns.leases.removeFile(file.id);
}

export function addBlockTo(ns: Namesystem, file: INodeFile, block: Block): BlockInfo {
  const added = newBlock(block, file);
  file.blocks.push(added);
  ns.blocks.add(added);
  return added;
}

export function removeLastBlock(ns: Namesystem, file: INodeFile): void {
  const last = file.blocks.pop();
  if (last) removeBlock(ns, last);
}

/** Removes a block, unless a snapshot still needs it. */
export function removeBlock(ns: Namesystem, block: BlockInfo): void {
  if (ns.dir.snapshots.takeOver(block)) return;
  const pool = ns.poolId;
  for (const { id } of storedBlocksOf(block))
    traceOf(ns.sys).observe('block-removed', { pool, block: id });
  ns.blocks.remove(block);
}

/** Reopens the last block for an append. Returns null if the file has no block, or its last block is full. */
export function reopenLastBlock(ns: Namesystem, file: INodeFile): BlockInfo | null {
  const last = file.blocks.at(-1);
  if (!last || last.bytes === file.blockSize) return null;
  reopenBlock(ns, last);
  return last;
}

export function reopenBlock(ns: Namesystem, block: BlockInfo): void {
  ns.blocks.reopen(block);
  setExpectedLocations(block, [...block.storages]);
}

/** Drops the blocks after `newLength`. `onBoundary` means that no recovery is needed. */
export function truncateFile(
  ns: Namesystem,
  file: INodeFile,
  newLength: number,
  mtime: number,
): { readonly last: BlockInfo | null; readonly onBoundary: boolean; readonly lastLength: number } {
  let length = 0;
  let kept = 0;
  while (kept < file.blocks.length && length < newLength) {
    length += file.blocks[kept]!.bytes;
    kept += 1;
  }

  while (file.blocks.length > kept) removeLastBlock(ns, file);
  file.mtime = mtime;

  const last = file.blocks.at(-1) ?? null;
  const lastLength = (last?.bytes ?? 0) - (length - newLength);
  return { last, onBoundary: length === newLength, lastLength };
}

function update(block: BlockInfo, { bytes, stamp }: Omit<Block, 'id'>): void {
  block.bytes = bytes;
  block.stamp = stamp;
  if (block.units) updateInternalBlocks(block, block);
}

/** Gives a block a new generation stamp and drops replicas reported with another one. */
export function updateBlockStamp(ns: Namesystem, block: BlockInfo, { bytes, stamp }: Block): void {
  const isOld = block.stamp !== stamp;
  update(block, { bytes, stamp });
  if (!isOld) return;
  block.expected = block.expected.filter((replica) => replica.stamp === stamp);
  const fresh = new Set(block.expected.map(({ storage }) => storage.node));
  for (const { node } of [...block.storages]) {
    if (!fresh.has(node)) ns.blocks.removeStored(block, node);
  }
}

/**
 * Updates a file's blocks to match the list in an edit, which may drop the last block, change its generation
 * stamp, or add blocks. An existing block is completed if another block follows it or the file is closed.
 * @throws IOException for any other difference
 */
export function updateBlocks(
  ns: Namesystem,
  file: INodeFile,
  listed: readonly Block[],
  isClosed: boolean,
): void {
  const known = [...file.blocks];
  const wrong = known.findIndex((old, at) => {
    const { id, stamp } = listed[at] ?? old;
    return id !== old.id || (stamp !== old.stamp && old !== known.at(-1));
  });
  if (wrong >= 0 || listed.length + 1 < known.length) {
    throw ioError(
      wrong < 0
        ? `Trying to remove more than one block from file ${pathOf(file)}`
        : `Mismatched block IDs or generation stamps, attempting to replace block ${blockName(known[wrong]!)} with ${blockName(listed[wrong]!)} as block # ${wrong}/${listed.length} of ${pathOf(file)}`,
    );
  }

  const touched = listed.flatMap((block, at) => {
    const old = known[at];
    const blockInfo = old ?? addBlockTo(ns, file, block);
    if (!isComplete(blockInfo) && (isClosed || (old && at + 1 < listed.length))) {
      updateBlockStamp(ns, blockInfo, block);
      blockInfo.expected = blockInfo.expected.filter(({ stamp }) => stamp === block.stamp);
      ns.blocks.complete(blockInfo);
    } else if (old?.bytes === block.bytes && old.stamp === block.stamp) return [];
    // Keeps the known replicas, because DataNodes do not report the new stamp after a pipeline recovery.
    else update(blockInfo, block);
    return blockInfo;
  });

  if (listed.length < known.length) removeLastBlock(ns, file);
  for (const block of touched) onBlockReplayed(ns, block);
}

/** Processes the queued DataNode reports for a block, after a replayed edit has touched it. */
export function onBlockReplayed(ns: Namesystem, block: BlockInfo): void {
  ns.knownStamp = Math.max(ns.knownStamp, block.stamp);
  for (const part of storedBlocksOf(block)) ns.blocks.reports.blockChanged(part);
}
