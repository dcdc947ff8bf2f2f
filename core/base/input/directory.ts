/** Lists a user's folder as a program sees it: through symbolic links, such as `/etc/hadoop/conf`. */

import { type Dirent, readdirSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { describeFileError } from '../errors/file-reason.ts';

export interface Unreadable {
  readonly path: string;
  readonly why: string;
}

export interface Listing {
  /** Regular files, and links to them. Those nearer to the top come first. */
  readonly files: readonly string[];
  /** Broken links, and folders that cannot be listed. */
  readonly unreadable: readonly Unreadable[];
}

export interface DiskListing extends Listing {
  /** Other paths to directories that were already listed. */
  readonly aliases: readonly string[];
  /** What is never entered, such as `.git`. */
  readonly skipped: readonly string[];
  /** Whether there was no link, and nothing was left out. */
  readonly isPlain: boolean;
}

interface ListOptions {
  /** The listing stops soon after this many files. */
  readonly maxFiles?: number;
  readonly skips?: (path: string, kind: 'file' | 'directory') => boolean;
}

/** Includes `..data` and similar, where Kubernetes keeps duplicates of a mounted volume's files. */
const SKIPPED = /^(node_modules|\.git|\.\..*)$/;

/** A folder that several links lead to is listed under the first of its names. */
export function listFilesBelow(top: string, options: ListOptions = {}): DiskListing {
  const { maxFiles = Infinity, skips } = options;
  const walk = new Walk(top, skips);
  const { files, directories, unreadable, aliases } = walk;
  // A breadth-first walk: `enter` appends to `directories` while this loop runs. The second limit ends the walk in a
  // huge tree that has few files.
  for (const directory of directories) {
    if (files.length > maxFiles || files.length + directories.length > 2 * maxFiles) break;
    walk.attempt(directory, () => walk.enter(directory));
  }
  return { files, unreadable, aliases, skipped: walk.skipped, isPlain: walk.isPlain };
}

class Walk {
  readonly files: string[] = [];
  readonly unreadable: Unreadable[] = [];
  readonly aliases: string[] = [];
  readonly skipped: string[] = [];
  readonly directories: string[];
  isPlain = true;
  readonly #realFolders = new Set<string>();
  /** For directories that are no links. Resolving a path takes a system call for each of its segments. */
  readonly #knownRealPaths = new Map<string, string>();

  constructor(
    top: string,
    private readonly skips: ListOptions['skips'],
  ) {
    this.directories = [top];
  }

  enter(directory: string): void {
    const real = this.#knownRealPaths.get(directory) ?? join(realpathSync(directory), sep);
    const [top] = this.#realFolders;
    // Skip a link to the root or one of its ancestors: it forms a loop, and would pull in the root's siblings.
    if (top?.startsWith(real)) return;
    if (this.#realFolders.has(real)) {
      this.aliases.push(directory);
      return;
    }

    this.#realFolders.add(real);
    const entries = readdirSync(directory, { withFileTypes: true });
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) this.#knownRealPaths.set(path, real + entry.name + sep);
      this.attempt(path, () => this.#add(path, entry));
    }
  }

  attempt(path: string, work: () => void): void {
    try {
      work();
    } catch (error) {
      this.isPlain = false;
      this.unreadable.push({ path, why: describeFailure(path, error) });
    }
  }

  #add(path: string, entry: Dirent): void {
    const isSkipped = SKIPPED.test(entry.name);
    if (entry.isSymbolicLink() || (isSkipped && entry.name !== '.git')) this.isPlain = false;
    if (isSkipped) {
      this.skipped.push(path);
      return;
    }

    // A file needs the system call, which fails in a directory that can be listed but not entered.
    const kind = entry.isDirectory() ? 'directory' : kindOf(path);
    if (!kind) return;
    if (this.skips?.(path, kind)) this.isPlain = false;
    else if (kind === 'file') this.files.push(path);
    else this.directories.push(path);
  }
}

/** Undefined for a pipe or a device, whose reading may never end. */
function kindOf(path: string): 'file' | 'directory' | undefined {
  const status = statSync(path);
  if (status.isDirectory()) return 'directory';
  return status.isFile() ? 'file' : undefined;
}

function describeFailure(path: string, error: unknown): string {
  const reason = describeFileError(error);
  try {
    return `it is a link to \`${readlinkSync(path)}\` (${reason})`;
  } catch {
    return reason;
  }
}
