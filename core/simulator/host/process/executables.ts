/** Program lookup like `execvp`: by path, or by name in the directories of `PATH`. */

import type { DiskDevice } from '../disk/device.ts';
import { SystemError } from '../system.ts';

/** @throws SystemError ENOENT; EACCES if the file is not executable */
export function findExecutable(
  disk: DiskDevice,
  name: string,
  env: ReadonlyMap<string, string>,
  cwd: string,
): string {
  const candidates = name.includes('/')
    ? [name.startsWith('/') ? name : `${cwd}/${name}`]
    : (env.get('PATH') ?? '').split(':').map((directory) => `${directory || cwd}/${name}`);
  const existing = candidates.filter((path) => disk.exists(path));
  const runnable = existing.find((path) => {
    const { kind, executable } = disk.stat(path);
    return kind === 'file' && executable;
  });
  if (runnable !== undefined) return runnable;
  throw new SystemError(existing.length > 0 ? 'EACCES' : 'ENOENT', name);
}

const INSTALL_DIRECTORIES = ['/root', '/opt', '/usr/local'];

/** Finds a command in the software that is unpacked in the usual places, which only a login shell has on its PATH. */
export function findInstalled(disk: DiskDevice, name: string): string | undefined {
  if (name.includes('/')) return undefined;

  return INSTALL_DIRECTORIES.filter((parent) => disk.hasEntries(parent))
    .flatMap((parent) => disk.list(parent).map((home) => `${parent}/${home}`))
    .flatMap((home) => [`${home}/bin/${name}`, `${home}/sbin/${name}`])
    .find((path) => disk.fileAt(path) && disk.stat(path).executable);
}
