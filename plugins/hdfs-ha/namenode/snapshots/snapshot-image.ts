/** Saves snapshots to an image, and loads them back. */

import type { Block } from '../../protocols/blocks.ts';
import type { INode, INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import { type BlockInfo, plainBlock } from '../blocks/block-info.ts';
import { newBlock } from '../blocks/new-block.ts';
import { type ImageTail, inodeRecord, type SnapshotEntry } from '../namesystem/image-content.ts';
import {
  decodeReplication,
  encodeReplication,
  lengthOf,
  pathOf,
  walk,
} from '../namesystem/inode.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import { NO_QUOTA } from '../namesystem/quotas.ts';

type Snapshots = ImageTail['snapshots'];

export function snapshotRecords(ns: Namesystem): Snapshots {
  return [...ns.dir.snapshots.directories].map((directory) => ({
    path: pathOf(directory),
    snapshots: [...directory.snapshots!.children.values()].map((snapshot) => ({
      name: snapshot.name,
      entries: [...walk(snapshot)].map(entryOf),
    })),
  }));
}

function entryOf(inode: INode): SnapshotEntry {
  return { inode: inodeRecord(inode), file: inode.kind === 'file' ? fileOf(inode) : null };
}

function fileOf(file: INodeFile): SnapshotEntry['file'] {
  const { atime, blockSize } = file;
  const replication = encodeReplication(file);
  const blocks = file.blocks.map(plainBlock);
  const last = blocks.pop();
  // Uses the snapshot's length for the last block, which may have grown since the snapshot was taken.
  if (last) blocks.push({ ...last, bytes: lengthOf(file) - sizeOf(blocks) });
  return { atime, replication, blockSize, blocks, writer: null };
}

export function readSnapshots(ns: Namesystem, directories: Snapshots): void {
  for (const { path, snapshots } of directories) {
    const directory = ns.dir.directory(path);
    ns.dir.snapshots.allow(directory);
    for (const { name, entries } of snapshots) {
      const all = directory.snapshots!;
      const known = new Map([[pathOf(all), all]]);
      for (const entry of entries) addEntry(ns, known, entry);
      ns.dir.snapshots.hold(all.children.get(name)!);
    }
  }
}

function addEntry(
  ns: Namesystem,
  known: Map<string, INodeDirectory>,
  { inode, file }: SnapshotEntry,
): void {
  const { id, path, mtime, permissions } = inode;
  const slash = path.lastIndexOf('/');
  const parent = known.get(path.slice(0, slash))!;
  const fields = { id, name: path.slice(slash + 1), parent, ...permissions, mtime };
  const added: INode = file
    ? {
        kind: 'file',
        ...fields,
        ...file,
        ...decodeReplication(file.replication),
        blocks: [],
        writer: null,
        frozenLength: sizeOf(file.blocks),
      }
    : { kind: 'directory', ...fields, quota: NO_QUOTA, children: new Map() };

  parent.children.set(added.name, added);
  if (added.kind === 'directory') known.set(path, added);
  else for (const block of file!.blocks) added.blocks.push(shared(ns, block, added));
}

function sizeOf(blocks: readonly Block[]): number {
  return blocks.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Returns the block that the namespace already has, or adds one that only snapshots use. */
function shared(ns: Namesystem, block: Block, file: INodeFile): BlockInfo {
  const current = ns.blocks.ofFile(block.id);
  if (current) return current;
  const own = newBlock(block, file);
  ns.blocks.add(own);
  ns.blocks.complete(own);
  return own;
}
