/** Applies the layers of an image to a directory. All files come to belong to the user who runs Quorate, so their owners are noted. */

import {
  chmodSync,
  linkSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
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

export interface Attributes extends Owner {
  readonly mode: number;
}

const MODE_BITS = 0o7777;
/** Of a directory that a layer uses without listing it. */
const IMPLIED_MODE = 0o755;

export class Unpacker {
  private readonly attributes = new Map<string, Attributes>();
  private readonly budget = new SizeBudget();
  /** The paths of the current layer, with their parents. A whiteout may follow them, and must spare them. */
  private readonly layerPaths = new Set<string>();

  constructor(private readonly root: string) {
    createDirectory(root);
  }

  /** By path, parents first: the files that do not belong to root, or whose mode the cache cannot keep. */
  get lostAttributes(): Record<string, Attributes> {
    const exists = (path: string) => this.locate(path) === path && statusOf(join(this.root, path));
    const paths = [...this.attributes.keys()].filter(exists).sort();
    return Object.fromEntries(paths.map((path) => [path, this.attributes.get(path)!]));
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
    const { type, linkname = '' } = header;
    const place = join(this.root, path);

    const existing = statusOf(place);
    const mergesDirectories = type === 'directory' && existing?.isDirectory();
    if (existing && !mergesDirectories) this.remove(path);
    if (!existing) createDirectory(dirname(place));
    this.noteAttributes(path, header);

    // Devices and pipes are left out. A container gets the /dev of its host.
    switch (type) {
      case 'directory':
        mkdirSync(place, { recursive: true });
        return chmodSync(place, modeOf(header));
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

  private noteAttributes(path: string, header: LayerEntry['header']): void {
    const { type, uid = 0, gid = 0, mode = 0 } = header;
    const keepsMode = type === 'symlink' || modeOf(header) === (mode & MODE_BITS);
    if (uid === 0 && gid === 0 && keepsMode) this.attributes.delete(path);
    else this.attributes.set(path, { uid, gid, mode: mode & MODE_BITS });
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
    this.attributes.delete(path);
    if (statusOf(join(this.root, path))) rmSync(join(this.root, path), { recursive: true });
  }
}

/** With its parents, and whatever the umask is. */
function createDirectory(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  createDirectory(dirname(path));
  mkdirSync(path);
  chmodSync(path, IMPLIED_MODE);
}
