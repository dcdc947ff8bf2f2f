/**
 * The names of an isolated disk. As in the simulation, a completed creation, removal or rename survives a power failure.
 * The kernel has checked permissions, types and the existence of names before it calls.
 */

import { constants } from 'node:fs';
import { CallError } from './call-error.ts';
import { Inode, nowNs } from './inode.ts';

export const MAX_NAME_BYTES = 255;
/** FUSE expects this id. */
const ROOT_ID = 1;

/** A name in a directory. */
export interface Place {
  readonly directory: Inode;
  readonly name: string;
}

export class NameTree {
  private readonly root = new Inode(ROOT_ID, constants.S_IFDIR | 0o700);
  private readonly inodes = new Map([[ROOT_ID, this.root]]);
  private lastId = ROOT_ID;

  /** @param onFreed called when neither a name nor the kernel refers to an inode any more */
  constructor(private readonly onFreed: (inode: Inode) => void) {
    this.root.links = 1;
  }

  get(id: number): Inode {
    return this.inodes.get(id)!;
  }

  lookUp({ directory, name }: Place): Inode {
    if (name.length > MAX_NAME_BYTES) throw new CallError('ENAMETOOLONG');
    const inode = directory.entries!.get(name);
    if (!inode) throw new CallError('ENOENT');
    return inode;
  }

  /** The inode has no name until it is linked. */
  create(mode: number): Inode {
    const inode = new Inode(++this.lastId, mode);
    this.inodes.set(inode.id, inode);
    return inode;
  }

  link(inode: Inode, { directory, name }: Place): Inode {
    directory.entries!.set(name, inode);
    directory.markModified();
    inode.links++;
    inode.changedNs = nowNs();
    if (inode.entries) inode.parent = directory;
    return inode;
  }

  remove(place: Place): void {
    const inode = this.lookUp(place);
    if (inode.entries?.size) throw new CallError('ENOTEMPTY');
    this.freeIfUnused(this.unlink(place));
  }

  rename(from: Place, to: Place): void {
    if (to.directory.entries!.has(to.name)) this.remove(to);
    this.link(this.unlink(from), to);
  }

  exchange(one: Place, other: Place): void {
    const [first, second] = [this.unlink(one), this.unlink(other)];
    this.link(first, other);
    this.link(second, one);
  }

  forget(id: number, lookups: number): void {
    const inode = this.get(id);
    inode.lookups -= lookups;
    this.freeIfUnused(inode);
  }

  /** Maps each regular file that has a name to one of its paths, relative to the root. */
  pathsOfFiles(): Map<Inode, string> {
    const paths = new Map<Inode, string>();
    const directories = new Map([[this.root, '']]);
    for (const [directory, prefix] of directories) {
      for (const [name, inode] of directory.entries!) {
        if (inode.entries) directories.set(inode, `${prefix}${name}/`);
        else if (inode.file) paths.set(inode, Buffer.from(prefix + name, 'latin1').toString());
      }
    }
    return paths;
  }

  private unlink(place: Place): Inode {
    const inode = this.lookUp(place);
    place.directory.entries!.delete(place.name);
    place.directory.markModified();
    inode.links--;
    inode.changedNs = nowNs();
    return inode;
  }

  private freeIfUnused(inode: Inode): void {
    if (inode.links > 0 || inode.lookups > 0) return;
    this.inodes.delete(inode.id);
    this.onFreed(inode);
  }
}
