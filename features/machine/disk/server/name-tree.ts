/** The names of an isolated disk. The kernel has checked permissions, types and the existence of names before it calls. */

import { constants } from 'node:fs';
import { CallError } from './call-error.ts';
import { Inode, nowNs } from './inode.ts';
import { inodesOf, type NameChange, type Place } from './name-change.ts';

export const MAX_NAME_BYTES = 255;
/** FUSE expects this id. */
const ROOT_ID = 1;

interface TreeListener {
  /** The tree keeps the inodes of the change until it is passed to `release`. */
  onChanged(change: Omit<NameChange, 'atUs'>): void;
  /** Neither a name nor the kernel refers to the inode. Unless `isGone`, a power failure may still bring it back. */
  onUnused(inode: Inode, isGone: boolean): void;
}

export class NameTree {
  private readonly root = new Inode(ROOT_ID, constants.S_IFDIR | 0o700);
  private readonly inodes = new Map([[ROOT_ID, this.root]]);
  private lastId = ROOT_ID;
  /** Valid until a name changes. */
  private knownPaths: Map<Inode, string> | undefined;

  constructor(private readonly listener: TreeListener) {
    this.root.links = 1;
  }

  get(id: number): Inode {
    return this.inodes.get(id)!;
  }

  find({ directory, name }: Place): Inode | undefined {
    if (name.length > MAX_NAME_BYTES) throw new CallError('ENAMETOOLONG');
    return directory.entries!.get(name);
  }

  lookUp(place: Place): Inode {
    const inode = this.find(place);
    if (!inode) throw new CallError('ENOENT');
    return inode;
  }

  /** The inode has no name until it is linked. */
  create(mode: number): Inode {
    const inode = new Inode(++this.lastId, mode);
    this.inodes.set(inode.id, inode);
    return inode;
  }

  link(inode: Inode, place: Place): Inode {
    this.change(inode.links === 0 ? 'creation' : 'link', [place, inode]);
    return inode;
  }

  remove(place: Place): void {
    this.checkRemovable(place);
    this.change('removal', [place, undefined]);
  }

  rename(from: Place, to: Place): void {
    if (to.directory.entries!.has(to.name)) this.checkRemovable(to);
    this.change('rename', [from, undefined], [to, this.lookUp(from)]);
  }

  exchange(one: Place, other: Place): void {
    this.change('rename', [one, this.lookUp(other)], [other, this.lookUp(one)]);
  }

  /** Later changes of the same names must have been undone. */
  undo({ entries }: NameChange): void {
    for (const { place, before } of entries.toReversed()) this.setEntry(place, before);
  }

  release(change: NameChange): void {
    for (const inode of inodesOf(change)) {
      inode.pendingChanges--;
      this.freeIfUnused(inode);
    }
  }

  forget(id: number, lookups: number): void {
    const inode = this.get(id);
    inode.lookups -= lookups;
    this.freeIfUnused(inode);
  }

  /** Maps each inode that has a name to one of its paths, relative to the root. That of the root is empty. */
  paths(): Map<Inode, string> {
    const paths = new Map([[this.root, '']]);
    for (const [directory, path] of paths) {
      for (const [name, inode] of directory.entries ?? []) paths.set(inode, joinName(path, name));
    }
    return paths;
  }

  /** Undefined if the inode has no name. */
  pathOf(id: number): string | undefined {
    this.knownPaths ??= this.paths();
    return this.knownPaths.get(this.get(id));
  }

  private checkRemovable(place: Place): void {
    if (this.lookUp(place).entries?.size) throw new CallError('ENOTEMPTY');
  }

  private change(kind: NameChange['kind'], ...targets: [Place, Inode | undefined][]): void {
    const entries = targets.map(([place, after]) => {
      const before = place.directory.entries!.get(place.name);
      this.setEntry(place, after);
      return { place, before, after };
    });

    const inodes = inodesOf({ entries });
    for (const inode of inodes) inode.pendingChanges++;
    for (const inode of inodes) this.freeIfUnused(inode);
    this.listener.onChanged({ kind, entries });
  }

  private setEntry({ directory, name }: Place, inode: Inode | undefined): void {
    const entries = directory.entries!;
    const previous = entries.get(name);
    entries.delete(name);
    directory.markModified();
    this.knownPaths = undefined;

    if (previous) {
      previous.links--;
      previous.changedNs = nowNs();
    }
    if (!inode) return;

    entries.set(name, inode);
    inode.links++;
    inode.changedNs = nowNs();
    if (inode.entries) inode.parent = directory;
  }

  private freeIfUnused(inode: Inode): void {
    if (inode.links > 0 || inode.lookups > 0) return;

    const isGone = inode.pendingChanges === 0;
    this.listener.onUnused(inode, isGone);
    if (!isGone) return;

    this.inodes.delete(inode.id);
    // A directory whose creation was undone takes its content with it.
    for (const [name, child] of inode.entries ?? []) {
      this.setEntry({ directory: inode, name }, undefined);
      this.freeIfUnused(child);
    }
  }
}

export function joinName(directoryPath: string, name: string): string {
  const text = Buffer.from(name, 'latin1').toString();
  return directoryPath === '' ? text : `${directoryPath}/${text}`;
}
