/** The directory tree of a disk. Operations fail with POSIX error codes. */

import { type Errno, type SymbolicLink, SystemError } from '../system.ts';
import { File } from './file.ts';

class Link implements SymbolicLink {
  constructor(
    readonly target: string,
    readonly modifiedMs: number,
  ) {}
}

/** A compact representation of a disk image file that has not been opened yet. Most files never are. */
export class ImageFile {
  constructor(
    readonly bytes: Uint8Array,
    readonly executable: boolean,
    readonly isSystem: boolean,
  ) {}

  get size(): number {
    return this.bytes.length;
  }
}

type Entry = Directory | File | Link | ImageFile;

export class Directory {
  readonly entries = new Map<string, Entry>();
  modifiedMs = 0;
  owner = 'root';
  group = 'root';
  mode = 0o755;
}

/** The parent directory and base name of a path. The entry itself need not exist. */
interface Location {
  readonly parent: Directory;
  readonly name: string;
}

export class DirectoryTree {
  private readonly root: Directory;
  private readonly imageMs: number;
  /** Caches path look-ups. Cleared when a directory or a link is removed or replaced. */
  private readonly locations = new Map<string, Location>();

  /** @param wallMs the clock for modification times; disk image files get the time at which the tree was created */
  constructor(private readonly wallMs: () => number) {
    this.imageMs = wallMs();
    this.root = this.newDirectory();
  }

  /** Follows symbolic links. */
  find(path: string): Directory | File | undefined {
    const place = this.locate(path);
    const entry = place?.parent.entries.get(place.name);
    if (entry instanceof File || entry instanceof Directory || (place && !entry)) return entry;
    const { names } = parsePath(path);
    return this.walk(names, names.length);
  }

  link(path: string): Link | undefined {
    const place = this.locate(path);
    const entry = place?.parent.entries.get(place.name);
    return entry instanceof Link ? entry : undefined;
  }

  symlink(target: string, path: string): void {
    if (this.link(path) || this.find(path)) fail('EEXIST', path);
    this.place(path, new Link(target, this.wallMs()));
  }

  get(path: string): Directory | File {
    return this.find(path) ?? fail(this.hasFileAsAncestor(path) ? 'ENOTDIR' : 'ENOENT', path);
  }

  file(path: string): File {
    const node = this.get(path);
    return node instanceof File ? node : fail('EISDIR', path);
  }

  directory(path: string): Directory {
    const node = this.get(path);
    return node instanceof Directory ? node : fail('ENOTDIR', path);
  }

  /** Opens or creates the file at `path`. Its directory must exist. */
  create(path: string): File {
    const node = this.find(path);
    if (node) return node instanceof File ? node : fail('EISDIR', path);
    const file = new File();
    this.place(path, file);
    return file;
  }

  /** Adds or replaces an entry. Its directory must exist. */
  place(path: string, entry: Entry): void {
    const { parent, name } = this.split(path);
    this.set(parent, name, entry);
  }

  mkdir(path: string, parents: boolean): void {
    const node = this.find(path);
    if (node) {
      if (!(parents && node instanceof Directory)) fail('EEXIST', path);
      return;
    }
    if (parents) this.mkdir(parentOf(path), true);
    this.place(path, this.newDirectory());
  }

  remove(path: string, recursive: boolean): void {
    const node = this.link(path) ?? this.get(path);
    if (node instanceof Directory && !recursive) {
      fail(node.entries.size > 0 ? 'ENOTEMPTY' : 'EISDIR', path);
    }
    this.delete(path);
  }

  rename(from: string, to: string): void {
    const node = this.link(from) ?? this.get(from);
    const target = this.link(to) ?? this.find(to);
    if (target === node) return;

    if (node instanceof Directory) {
      if (to.startsWith(`${from}/`)) fail('EINVAL', to);
      if (target && !(target instanceof Directory)) fail('ENOTDIR', to);
    }
    if (target instanceof Directory) {
      if (!(node instanceof Directory)) fail('EISDIR', to);
      if (target.entries.size > 0) fail('ENOTEMPTY', to);
    }

    const { parent, name } = this.split(to);
    this.delete(from);
    this.set(parent, name, node);
  }

  /** Searches the whole tree for a name of `node`. */
  pathOf(node: Directory | File): string | undefined {
    const directories = new Map([[this.root, '']]);
    for (const [directory, path] of directories) {
      for (const [name, entry] of directory.entries) {
        if (entry === node) return `${path}/${name}`;
        if (entry instanceof Directory && !directories.has(entry))
          directories.set(entry, `${path}/${name}`);
      }
    }
    return undefined;
  }

  /** Lists each file once, even if its directory is mounted twice. */
  files(directory = this.root): [string, File | ImageFile][] {
    const files: [string, File | ImageFile][] = [];
    const seen = new Set<Directory>();
    const visit = (entry: Entry, name: string): void => {
      if (entry instanceof Link) return;
      if (!(entry instanceof Directory)) files.push([name, entry]);
      else if (!seen.has(entry)) {
        seen.add(entry);
        entry.entries.forEach(visit);
      }
    };
    visit(directory, '');
    return files;
  }

  private newDirectory(): Directory {
    const directory = new Directory();
    directory.modifiedMs = this.wallMs();
    return directory;
  }

  private unpack(parent: Directory, name: string, image: ImageFile): File {
    const file = new File(image.bytes);
    file.executable = image.executable;
    file.isSystem = image.isSystem;
    file.modifiedMs = this.imageMs;
    parent.entries.set(name, file);
    return file;
  }

  private set(parent: Directory, name: string, node: Entry): void {
    this.invalidate(parent.entries.get(name));
    parent.entries.set(name, node);
    parent.modifiedMs = this.wallMs();
  }

  private delete(path: string): void {
    const { parent, name } = this.split(path);
    this.invalidate(parent.entries.get(name));
    parent.entries.delete(name);
    parent.modifiedMs = this.wallMs();
  }

  private invalidate(entry: Entry | undefined): void {
    if (entry instanceof Directory || entry instanceof Link) this.locations.clear();
  }

  /** Returns undefined for the root, or if the parent directory does not exist. */
  private locate(path: string): Location | undefined {
    const cached = this.locations.get(path);
    if (cached) return cached;
    const { names } = parsePath(path);
    const name = names.at(-1);
    const parent = this.walk(names, names.length - 1);
    if (name === undefined || !(parent instanceof Directory)) return undefined;
    if (this.locations.size >= MAX_CACHED_LOCATIONS) this.locations.clear();
    const place = { parent, name };
    this.locations.set(path, place);
    return place;
  }

  private split(path: string): Location {
    const cached = this.locations.get(path);
    if (cached) return cached;
    const { names, parent: above } = parsePath(path);
    const name = names.at(-1);
    if (name === undefined) return fail('EEXIST', path);
    return { parent: this.directory(above), name };
  }

  private walk(
    names: readonly string[],
    count: number,
    linksLeft = MAX_LINKS,
  ): Directory | File | undefined {
    let node: Directory | File | undefined = this.root;
    for (let at = 0; at < count; at++) {
      if (!(node instanceof Directory)) return undefined;

      const entry: Entry | undefined = node.entries.get(names[at]!);
      if (entry instanceof ImageFile) node = this.unpack(node, names[at]!, entry);
      else if (entry instanceof Link) {
        if (linksLeft === 0) return undefined;
        const { target } = entry;
        const above = target.startsWith('/') ? '' : `/${names.slice(0, at).join('/')}/`;
        // Starts again with the link replaced, so that no link is resolved twice.
        const { names: to } = parsePath(
          [`${above}${target}`, ...names.slice(at + 1, count)].join('/'),
        );
        return this.walk(to, to.length, linksLeft - 1);
      } else node = entry;
    }

    return node;
  }

  private hasFileAsAncestor(path: string): boolean {
    for (let above = parentOf(path); above !== '/'; above = parentOf(above)) {
      const node = this.find(above);
      if (node) return node instanceof File;
    }
    return false;
  }
}

/** As in Linux, a chain of more symbolic links than this is treated as a loop. */
const MAX_LINKS = 40;
const MAX_CACHED_LOCATIONS = 2_000;

interface Path {
  readonly names: readonly string[];
  readonly parent: string;
}

/** Caches parsed paths, which all hosts and runs share. */
const parsedPaths = new Map<string, Path>();
const MAX_CACHED_PATHS = 10_000;

function parsePath(path: string): Path {
  const cached = parsedPaths.get(path);
  if (cached) return cached;
  if (parsedPaths.size >= MAX_CACHED_PATHS) {
    parsedPaths.clear();
    internedNames.clear();
  }
  const names = segments(path).map(intern);
  const read = { names, parent: `/${names.slice(0, -1).join('/')}` };
  parsedPaths.set(path, read);
  return read;
}

/** Interned names make directory look-ups faster. */
const internedNames = new Map<string, string>();

function intern(name: string): string {
  const same = internedNames.get(name) ?? name;
  internedNames.set(same, same);
  return same;
}

function segments(path: string): string[] {
  const kept: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') kept.pop();
    else if (part !== '' && part !== '.') kept.push(part);
  }
  return kept;
}

export function parentOf(path: string): string {
  return parsePath(path).parent;
}

function fail(code: Errno, path: string): never {
  throw new SystemError(code, path);
}
