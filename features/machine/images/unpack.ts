/** Applies the layers of an image to a directory. All files come to belong to the user who runs Quorate. */

import { chmodSync, linkSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { leavesRoot, normalized } from './archive.ts';
import { BadImage, SizeBudget } from './bad-image.ts';
import { type LayerEntry, modeOf } from './layer.ts';
import { resolveInRoot, statusOf } from './root-paths.ts';

/** `.wh.NAME` removes NAME from the lower layers. */
const WHITEOUT_PREFIX = '.wh.';
/** This name removes all that the lower layers have in its directory. */
const OPAQUE_WHITEOUT = '.wh..wh..opq';

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

export class Unpacker {
  /** By path: the directories that do not belong to root in the image. */
  readonly owners = new Map<string, Owner>();
  private readonly budget = new SizeBudget();
  /** The paths of the current layer, with their parents. A whiteout may follow them, and must spare them. */
  private readonly layerPaths = new Set<string>();

  constructor(private readonly root: string) {
    mkdirSync(root, { mode: 0o755 });
  }

  /** @throws BadImage */
  applyLayer(entries: readonly LayerEntry[]): void {
    this.layerPaths.clear();
    for (const entry of entries) this.apply(entry);
  }

  private apply(entry: LayerEntry): void {
    this.budget.spend(entry.header.size);
    const path = this.locate(entry.header.name);
    if (path === '/') return;

    const { dir: parent, base: name } = posix.parse(path);
    if (name === OPAQUE_WHITEOUT) return this.removeLowerChildren(parent);
    if (name.startsWith(WHITEOUT_PREFIX)) {
      const hidden = name.slice(WHITEOUT_PREFIX.length);
      if (/^\.{0,2}$/.test(hidden)) throw new BadImage(`the whiteout \`${path}\` names no file`);
      return this.removeLower(posix.join(parent, hidden));
    }

    for (let above = path; above !== '/'; above = posix.dirname(above)) this.layerPaths.add(above);
    this.create(path, entry);
  }

  /** Follows the links on the way to an entry, but not the entry itself, which replaces what is there. */
  private locate(name: string): string {
    const { dir, base } = posix.parse(normalized(name));
    return posix.join(resolveInRoot(this.root, dir), base);
  }

  private create(path: string, { header, content }: LayerEntry): void {
    const { type, uid = 0, gid = 0, linkname = '' } = header;
    const place = join(this.root, path);

    const existing = statusOf(place);
    const mergesDirectories = type === 'directory' && existing?.isDirectory();
    if (existing && !mergesDirectories) this.remove(path);
    if (!existing) mkdirSync(dirname(place), { recursive: true, mode: 0o755 });

    // Devices and pipes are left out. A container gets the /dev of its host.
    switch (type) {
      case 'directory':
        mkdirSync(place, { recursive: true });
        chmodSync(place, modeOf(header));
        return void (uid === 0 ? this.owners.delete(path) : this.owners.set(path, { uid, gid }));
      case 'file':
        return linkSync(content, place);
      case 'symlink':
        if (!linkname.startsWith('/') && leavesRoot(`.${posix.dirname(path)}/${linkname}`))
          throw new BadImage(`the link \`${path}\` leaves its root`);
        return symlinkSync(linkname, place);
      case 'link':
        return linkSync(this.findLinked(path, linkname), place);
    }
  }

  private findLinked(path: string, linkname: string): string {
    const linked = join(this.root, this.locate(linkname));
    if (statusOf(linked)?.isDirectory() === false) return linked;
    throw new BadImage(`the hard link \`${path}\` leads to no file`);
  }

  private removeLower(path: string): void {
    if (this.layerPaths.has(path)) this.removeLowerChildren(path);
    else this.remove(path);
  }

  private removeLowerChildren(path: string): void {
    const directory = join(this.root, path);
    if (!statusOf(directory)?.isDirectory()) return;
    for (const name of readdirSync(directory)) this.removeLower(posix.join(path, name));
  }

  private remove(path: string): void {
    this.owners.delete(path);
    if (statusOf(join(this.root, path))) rmSync(join(this.root, path), { recursive: true });
  }
}
