/** Copies trees on a disk, for `cp` and `tar`. */

import type { System } from '../../../core/plugin/index.ts';
import { joinPath } from './paths.ts';

/**
 * Copies a file or a directory tree and overwrites existing files. Paths are absolute.
 * @param visit called for every entry, directories before their contents
 * @throws SystemError
 */
export function copyTree(
  { disk, user }: System,
  from: string,
  to: string,
  visit: (from: string, isDirectory: boolean) => void = () => {},
  preserves = false,
): void {
  const copy = (source: string, target: string): void => {
    const link = source === from ? undefined : disk.readLink(source);
    if (link) {
      if (!disk.readLink(target) && !disk.exists(target)) disk.symlink(link.target, target);
      return;
    }
    const stat = disk.stat(source);
    visit(source, stat.kind === 'directory');
    const isNew = !disk.exists(target);
    if (stat.kind === 'file') disk.write(target, disk.read(source));
    else {
      if (isNew) disk.mkdir(target);
      for (const name of disk.list(source)) copy(joinPath(source, name), joinPath(target, name));
    }
    // `preserves` keeps the mode, and for root the owner. Otherwise the umask applies to a new copy.
    if (preserves && user === 'root') disk.chown(target, stat.owner, stat.group);
    if (isNew || (preserves && user === 'root'))
      disk.chmod(target, preserves ? stat.mode : stat.mode & 0o755);
  };
  copy(from, to);
}
