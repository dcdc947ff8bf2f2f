/**
 * `SnapshotManager`: the snapshottable directories. A snapshot is a frozen copy of a tree below
 * `.snapshot`. It shares blocks with the tree and keeps them from being deleted.
 */

import type { BlockInfo, INode, INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import { filesOf, lengthOf } from '../namesystem/inode.ts';
import { DOT_SNAPSHOT } from '../namesystem/path.ts';

export class Snapshots {
  /** Directories that can have snapshots. */
  readonly directories = new Set<INodeDirectory>();
  /** Block id -> the frozen files that need the block. */
  private readonly holders = new Map<number, Set<INodeFile>>();

  /** The number of snapshots. */
  get count(): number {
    const counts = [...this.directories].map(({ snapshots }) => snapshots?.children.size ?? 0);
    return counts.reduce((sum, count) => sum + count, 0);
  }

  allow(directory: INodeDirectory): void {
    if (directory.snapshots) return;
    directory.snapshots = {
      ...directory,
      name: DOT_SNAPSHOT,
      parent: directory,
      children: new Map(),
    };
    this.directories.add(directory);
  }

  disallow(directory: INodeDirectory): void {
    directory.snapshots = undefined;
    this.directories.delete(directory);
  }

  create(directory: INodeDirectory, name: string, mtime: number): void {
    directory.mtime = mtime;
    const all = directory.snapshots!;
    const copy = frozen(directory, name, all);
    all.children.set(name, copy);
    this.hold(copy);
  }

  /** Registers the files of a new or loaded snapshot as holders of their blocks. */
  hold(snapshot: INode): void {
    for (const file of filesOf(snapshot)) {
      for (const { id } of file.blocks)
        this.holders.set(id, (this.holders.get(id) ?? new Set()).add(file));
    }
  }

  /** Returns the blocks that no file needs any more. */
  delete(directory: INodeDirectory, name: string): BlockInfo[] {
    const all = directory.snapshots!;
    const snapshot = all.children.get(name)!;
    all.children.delete(name);
    const free: BlockInfo[] = [];
    for (const file of filesOf(snapshot)) {
      for (const block of file.blocks) {
        this.holders.get(block.id)?.delete(file);
        if (block.file === file && !this.takeOver(block)) free.push(block);
      }
    }
    return free;
  }

  rename(directory: INodeDirectory, oldName: string, newName: string): void {
    const { children } = directory.snapshots!;
    const inOrder = [...children.values()];
    children.get(oldName)!.name = newName;
    children.clear();
    for (const snapshot of inOrder) children.set(snapshot.name, snapshot);
  }

  /** Transfers a deleted file's block to a snapshot that contains it. Returns false if no snapshot does. */
  takeOver(block: BlockInfo): boolean {
    const [holder] = this.holders.get(block.id) ?? [];
    if (!holder) {
      this.holders.delete(block.id);
      return false;
    }
    block.file = holder;
    return true;
  }

  has(block: BlockInfo): boolean {
    return (this.holders.get(block.id)?.size ?? 0) > 0;
  }

  /** The first directory with snapshots in this tree. */
  within(inode: INode): INodeDirectory | undefined {
    for (const directory of this.directories) {
      if (directory.snapshots!.children.size === 0) continue;
      for (let at: INode | null = directory; at; at = at.parent) if (at === inode) return directory;
    }
    return undefined;
  }
}

function frozen(inode: INode, name: string, parent: INodeDirectory): INode {
  if (inode.kind === 'file') {
    const length = lengthOf(inode);
    return { ...inode, parent, blocks: [...inode.blocks], writer: null, frozenLength: length };
  }

  const copy: INodeDirectory = {
    ...inode,
    name,
    parent,
    children: new Map(),
    snapshots: undefined,
  };

  for (const child of inode.children.values()) {
    copy.children.set(child.name, frozen(child, child.name, copy));
  }
  return copy;
}
