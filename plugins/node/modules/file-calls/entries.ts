/** The calls that create, list, rename and remove the entries of directories. */

import { posix } from 'node:path';
import { fail } from '../disk.ts';
import { type Mode, type Options, optionsOf, type Path } from '../file-arguments.ts';
import { Dir, Dirent } from '../stats.ts';
import { type FileContext, setInitialMode } from './context.ts';
import { isDirectoryError } from './errors.ts';
import type { statCalls } from './metadata.ts';

export function entryCalls({ runtime, disk, paths, slow }: FileContext) {
  const remove = (path: string, recursive: boolean) =>
    disk.removal(path).remove(path, { recursive });

  return {
    link(source: Path, target: Path): void {
      disk.change(paths.resolve(source), paths.resolve(target));
      runtime.guest.link(paths.resolve(source), paths.resolve(target));
    },
    rename(source: Path, target: Path): void {
      const [from, to] = [paths.resolve(source), paths.resolve(target)];
      if (!paths.isLink(from)) disk.stat(from);
      slow((done) => disk.rename(from, to, done));
    },
    unlink: (path: Path) =>
      paths.isDirectory(paths.resolve(path)) ? fail('EISDIR') : remove(paths.resolve(path), false),
    rmdir(name: Path, options?: Options): void {
      const path = paths.resolve(name);
      if (paths.isLink(path)) fail('ENOTDIR');
      if (disk.list(path).length > 0 && !options?.recursive) fail('ENOTEMPTY');
      remove(path, true);
    },
    rm(name: Path, { recursive = false, force = false }: Options = {}): void {
      const path = paths.resolve(name);
      if (force && !disk.exists(path) && !runtime.sys.disk.readLink(path)) return;
      if (paths.isDirectory(path) && !recursive)
        throw isDirectoryError('rm', 'is a directory', name);
      remove(path, recursive);
    },
  };
}

export function directoryCalls(
  { runtime, disk, paths }: FileContext,
  { lstat }: ReturnType<typeof statCalls>,
) {
  const namesIn = (folder: string, recursive = false): string[] =>
    disk.list(folder).flatMap((name) => {
      const path = posix.join(folder, name);
      const below = recursive && paths.isDirectory(path) ? namesIn(path, true) : [];
      return [name, ...below.map((child) => `${name}/${child}`)];
    });

  const calls = {
    mkdir(name: Path, given?: Options | Mode): string | undefined {
      const path = paths.resolve(name);
      const options = (typeof given === 'object' ? given : { mode: given }) as Options | null;
      if (paths.isLink(path) && !disk.exists(path)) fail('EEXIST');

      const parents = options?.recursive === true;
      if (disk.exists(path))
        return parents && disk.stat(path).kind === 'directory' ? undefined : fail('EEXIST');

      let first = path;
      while (!disk.exists(posix.dirname(first))) first = posix.dirname(first);
      if (disk.stat(posix.dirname(first)).kind === 'file') fail('ENOTDIR');
      disk.change(first).mkdir(path, { parents });
      for (let made = path; made.length >= first.length; made = posix.dirname(made))
        setInitialMode(runtime, made, options?.mode);
      return parents ? first : undefined;
    },
    mkdtemp(prefix: string): string {
      const path = prefix + Buffer.from(runtime.sys.random('mkdtemp').bytes(3)).toString('hex');
      calls.mkdir(path);
      return path;
    },
    readdir(folder: Path, options?: Options): (string | Buffer | Dirent)[] {
      const { recursive, withFileTypes } = optionsOf(options);
      const names = namesIn(paths.resolve(folder), recursive);

      const entryOf = (name: string) => {
        const path = posix.join(paths.asTyped(folder), name);
        const place = { name: posix.basename(path), parentPath: posix.dirname(path) };
        return Object.assign(new Dirent(lstat(path)!.mode), place);
      };

      return runtime.global.Array.from(names, (name) =>
        withFileTypes ? entryOf(name) : encoded(name, options),
      );
    },
    opendir: (folder: Path, options?: Options): Dir =>
      new Dir(`${folder}`, calls.readdir(folder, { ...options, withFileTypes: true }) as Dirent[]),
  };
  return calls;
}

export function symlinkCalls({ runtime, disk, paths }: FileContext) {
  return {
    symlink: (target: Path, path: Path) =>
      disk.change(paths.resolve(path)).symlink(`${target}`, paths.resolve(path)),
    readlink(name: Path, options?: Options): string | Buffer {
      const path = paths.resolve(name);
      const link = runtime.sys.disk.readLink(path) ?? fail(disk.exists(path) ? 'EINVAL' : 'ENOENT');
      return encoded(link.target, options);
    },
    realpath: (name: Path): string => paths.realpath(name),
  };
}

function encoded(name: string, options?: Options): string | Buffer {
  const { encoding } = optionsOf(options);
  if (`${encoding}` === 'buffer') return Buffer.from(name);
  return encoding ? Buffer.from(name).toString(encoding) : name;
}
