/** Applies the layers of an image to a directory. All files come to belong to the user who runs Quorate. */

import {
  chmodSync,
  closeSync,
  futimesSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { leavesRoot, normalized } from './archive.ts';
import { BadImage, SizeBudget } from './bad-image.ts';
import { resolveInRoot, statusOf } from './root-paths.ts';
import { readTar, type TarEntry } from './tar-file.ts';

/** `.wh.NAME` removes NAME from the lower layers. */
const WHITEOUT_PREFIX = '.wh.';
/** This name removes all that the lower layers have in its directory. */
const OPAQUE_WHITEOUT = '.wh..wh..opq';
/** Without the setuid and setgid bits, which would stand for the user who runs Quorate. */
const KEPT_MODE_BITS = 0o1777;
/** The one owner must be able to read everything, and to remove the cache. */
const OWNER_MODE = { file: 0o600, directory: 0o700 };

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

  /** Resolves with the digest of the uncompressed layer. @throws BadImage */
  applyLayer(file: string, title: string): Promise<string> {
    this.layerPaths.clear();
    return readTar(file, title, (entry) => this.apply(entry));
  }

  private async apply(entry: TarEntry): Promise<void> {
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
    await this.create(path, entry);
  }

  /** Follows the links on the way to an entry, but not the entry itself, which replaces what is there. */
  private locate(name: string): string {
    const { dir, base } = posix.parse(normalized(name));
    return posix.join(resolveInRoot(this.root, dir), base);
  }

  private async create(path: string, entry: TarEntry): Promise<void> {
    const { type, mode = 0, uid = 0, gid = 0, linkname = '' } = entry.header;
    const place = join(this.root, path);

    const existing = statusOf(place);
    const mergesDirectories = type === 'directory' && existing?.isDirectory();
    if (existing && !mergesDirectories) this.remove(path);
    if (!existing) mkdirSync(dirname(place), { recursive: true, mode: 0o755 });

    // Devices and pipes are left out. A container gets the /dev of its host.
    switch (type) {
      case 'directory':
        mkdirSync(place, { recursive: true });
        chmodSync(place, (mode & KEPT_MODE_BITS) | OWNER_MODE.directory);
        return void (uid === 0 ? this.owners.delete(path) : this.owners.set(path, { uid, gid }));
      case 'file':
        return writeFile(place, entry);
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

async function writeFile(place: string, { header, body }: TarEntry): Promise<void> {
  const descriptor = openSync(place, 'wx');
  try {
    for await (const chunk of body) writeFileSync(descriptor, chunk);
    // Python would otherwise compile all its modules again.
    if (header.mtime) futimesSync(descriptor, header.mtime, header.mtime);
  } finally {
    closeSync(descriptor);
  }
  chmodSync(place, ((header.mode ?? 0) & KEPT_MODE_BITS) | OWNER_MODE.file);
}
