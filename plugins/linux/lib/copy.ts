/** Copies trees on a disk, for `cp` and `tar`. */

import { joinPath } from './paths.ts';
import type { System } from './system.ts';

/**
 * Copies a file or a directory tree and overwrites existing files. Paths are absolute.
 * @param seen called for every entry, directories before their contents
 * @throws SystemError
 */
export function copyTree(
  { disk, user }: System,
  from: string,
  to: string,
  seen: (from: string, to: string, isDirectory: boolean) => void = () => {},
  keeps = false,
): void {
  const copy = (source: string, target: string): void => {
    const link = source === from ? undefined : disk.readLink(source);
    if (link) {
      if (!disk.readLink(target) && !disk.exists(target)) disk.symlink(link.target, target);
      return;
    }
    const stat = disk.stat(source);
    seen(source, target, stat.kind === 'directory');
    const isNew = !disk.exists(target);
    if (stat.kind === 'file') disk.write(target, disk.read(source));
    else {
      if (isNew) disk.mkdir(target);
      for (const name of disk.list(source)) copy(joinPath(source, name), joinPath(target, name));
    }
    // With `keeps`, a copy has the mode, and for root the owner. Otherwise a new one has the mode less the umask.
    if (keeps && user === 'root') disk.chown(target, stat.owner, stat.group);
    if (isNew || (keeps && user === 'root'))
      disk.chmod(target, keeps ? stat.mode : stat.mode & 0o755);
  };
  copy(from, to);
}
