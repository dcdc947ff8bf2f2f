/** Copies trees on a disk, for `cp` and `tar`. */

import { ERRNO_TEXT, type System } from '../../../core/plugin/index.ts';
import { launchContextOf, setModifiedTime } from '../../../core/plugin/internal.ts';
import { failureOf } from './errors.ts';
import type { LinkStat } from './files.ts';
import { resolvePath } from './paths.ts';
import { walk } from './walk.ts';

export interface CopyOptions {
  /** Keeps the mode and the time, and for root the owner. Otherwise the umask applies to a new copy. */
  readonly preserves?: boolean;
  /** Replaces a file that cannot be opened for writing. */
  readonly isForced?: boolean;
}

interface CopiedEntry {
  readonly source: string;
  readonly target: string;
  /** Of the source. */
  readonly stat: LinkStat;
  /** Whether the copy creates the target, instead of writing into an existing one. */
  isNew: boolean;
}

/**
 * Copies a file or a directory tree and overwrites existing files. Paths are absolute.
 * @param visit called for every entry, directories before their contents
 * @throws SystemError
 */
export function copyTree(
  sys: System,
  from: string,
  to: string,
  visit: (from: string, isDirectory: boolean) => void = () => {},
  options: CopyOptions = {},
): void {
  // Lists the source first, since a link can put the target inside it.
  const sources = [...walk(sys, from, { followsStart: true })];
  const entries = sources.map(({ path, stat }): CopiedEntry => {
    const target = resolvePath(to, `./${path.slice(from.length)}`);
    return { source: path, target, stat, isNew: !sys.disk.exists(target) };
  });

  for (const entry of entries) {
    const { kind } = entry.stat;
    if (kind !== 'link') visit(entry.source, kind === 'directory');

    if (kind === 'file') copyFile(sys, entry, options);
    else if (entry.isNew) createDirectoryOrLink(sys, entry);
  }

  for (const entry of entries.toReversed()) {
    if (entry.stat.kind !== 'link') copyAttributes(sys, entry, options);
  }
}

function copyFile(sys: System, entry: CopiedEntry, { isForced }: CopyOptions): void {
  const content = sys.disk.read(entry.source);
  if (isForced && !entry.isNew && isWriteProtected(sys, entry.target)) {
    sys.disk.remove(entry.target);
    entry.isNew = true;
  }
  sys.disk.write(entry.target, content);
}

function createDirectoryOrLink({ disk }: System, { target, stat }: CopiedEntry): void {
  if (stat.kind === 'directory') disk.mkdir(target);
  else if (!disk.readLink(target)) disk.symlink(stat.target!, target);
}

function copyAttributes(
  sys: System,
  { target, stat, isNew }: CopiedEntry,
  { preserves }: CopyOptions,
): void {
  const { disk, user } = sys;
  const keepsOwner = preserves && user === 'root';
  if (keepsOwner) disk.chown(target, stat.owner, stat.group);

  if (keepsOwner || isNew) {
    disk.chmod(target, preserves ? stat.mode : stat.mode & 0o777 & ~launchContextOf(sys).umask);
  }

  const keepsTime = keepsOwner || (preserves && disk.stat(target).owner === user);
  if (keepsTime) setModifiedTime(sys, target, stat.modifiedMs);
}

function isWriteProtected({ disk, user }: System, path: string): boolean {
  return user !== 'root' && failureOf(() => disk.append(path, '')) === ERRNO_TEXT.EACCES;
}
