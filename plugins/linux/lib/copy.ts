/** Copies trees on a disk, for `cp` and `tar`. */

import { ERRNO_TEXT, type System } from '../../../core/plugin/index.ts';
import { launchContextOf, setModifiedTime } from '../../../core/plugin/internal.ts';
import { failureOf } from './errors.ts';
import { resolvePath } from './paths.ts';
import { walk } from './walk.ts';

export interface CopyOptions {
  /** Keeps the mode and the time, and for root the owner. Otherwise the umask applies to a new copy. */
  readonly preserves?: boolean;
  /** Replaces a file that cannot be opened for writing. */
  readonly isForced?: boolean;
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
  { preserves, isForced }: CopyOptions = {},
): void {
  const { disk, user } = sys;
  const targetOf = (source: string) => resolvePath(to, `./${source.slice(from.length)}`);
  // Lists the source first, since a link can put the target inside it.
  const entries = [...walk(sys, from, { followsStart: true })];
  const added = new Set(entries.filter(({ path }) => !disk.exists(targetOf(path))));

  for (const entry of entries) {
    const { path, stat } = entry;
    const target = targetOf(path);
    if (stat.kind !== 'link') visit(path, stat.kind === 'directory');

    if (stat.kind === 'file') {
      const content = disk.read(path);
      if (isForced && !added.has(entry) && isWriteProtected(sys, target)) {
        disk.remove(target);
        added.add(entry);
      }
      disk.write(target, content);
    } else if (!added.has(entry)) continue;
    else if (stat.kind === 'directory') disk.mkdir(target);
    else if (!disk.readLink(target)) disk.symlink(stat.target!, target);
  }

  const keepsOwner = preserves && user === 'root';
  for (const entry of entries.toReversed().filter(({ stat }) => stat.kind !== 'link')) {
    const { owner, group, mode, modifiedMs } = entry.stat;
    const target = targetOf(entry.path);
    if (keepsOwner) disk.chown(target, owner, group);
    if (keepsOwner || added.has(entry))
      disk.chmod(target, preserves ? mode : mode & 0o777 & ~launchContextOf(sys).umask);
    const isOwn = keepsOwner || (preserves && disk.stat(target).owner === user);
    if (isOwn) setModifiedTime(sys, target, modifiedMs);
  }
}

function isWriteProtected({ disk, user }: System, path: string): boolean {
  return user !== 'root' && failureOf(() => disk.append(path, '')) === ERRNO_TEXT.EACCES;
}
