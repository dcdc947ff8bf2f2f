/** `copyFile` and `cp`, which are made of the other calls. */

import { posix } from 'node:path';
import { errorWithCode } from '../../runtime/errors.ts';
import { refusal } from '../../runtime/refusal.ts';
import { type CopyOptions, FS_CONSTANTS, type Path } from '../file-arguments.ts';
import type { wholeFileCalls } from './contents.ts';
import type { FileContext } from './context.ts';
import type { Descriptors } from './descriptors.ts';
import type { directoryCalls, entryCalls, symlinkCalls } from './entries.ts';
import { isDirectoryError } from './errors.ts';
import type { attributeCalls, statCalls } from './metadata.ts';

/** Makes `copyFile` stop when it has opened and emptied its target. */
export const ONLY_OPEN = Symbol('only open');

type BasicCalls = ReturnType<typeof wholeFileCalls> &
  ReturnType<typeof entryCalls> &
  ReturnType<typeof directoryCalls> &
  ReturnType<typeof symlinkCalls> &
  ReturnType<typeof statCalls> &
  ReturnType<typeof attributeCalls>;

export function copyCalls(
  { runtime, disk, paths }: FileContext,
  descriptors: Descriptors,
  basic: BasicCalls,
) {
  const calls = {
    copyFile(from: Path, to: Path, flags = 0, part?: typeof ONLY_OPEN): void {
      const flag = flags & FS_CONSTANTS.COPYFILE_EXCL ? 'wx' : 'w';
      const bytes = basic.readFile(from);
      const [source, target] = [from, to].map((path) =>
        basic.stat(path, { throwIfNoEntry: false }),
      );
      if (part === ONLY_OPEN && source?.ino !== target?.ino)
        return descriptors.withFile(to, flag, () => {});

      basic.writeFile(to, bytes, { flag });
      const [wanted, found] = [from, to].map(
        (path) => basic.stat(path, { throwIfNoEntry: false })?.mode,
      );
      if (wanted && found && wanted !== found) basic.chmod(to, wanted);
    },
    cp(source: Path, target: Path, options: CopyOptions = {}): void {
      const { recursive, force = true, filter } = options;
      const [from, to] = [paths.asTyped(source), paths.asTyped(target)];
      const isWanted = filter ? filter(from, to) : true;
      if (typeof isWanted === 'object' && isWanted && 'then' in isWanted) {
        throw refusal(runtime, 'an asynchronous filter of fs.cp');
      }
      if (!isWanted) return;

      const stats = (options.dereference ? basic.stat : basic.lstat)(from)!;
      if (`${paths.resolve(to)}/`.startsWith(`${paths.resolve(from)}/`)) {
        const message = `Invalid src or dest: cannot copy ${from} to itself, ${to}`;
        throw errorWithCode('ERR_FS_CP_EINVAL', message);
      }

      if (stats.isDirectory()) {
        if (!recursive) throw isDirectoryError('cp', `${from} is a directory (not copied)`, from);
        basic.mkdir(to, { recursive });
        for (const name of disk.list(paths.resolve(from)))
          calls.cp(posix.join(from, name), posix.join(to, name), options);
      } else if (force || !disk.exists(paths.resolve(to))) {
        basic.mkdir(posix.dirname(to), { recursive: true });
        basic.rm(to, { force: true });
        if (stats.isSymbolicLink())
          return basic.symlink(
            posix.resolve(paths.resolve(from), '..', `${basic.readlink(from)}`),
            to,
          );
        basic.writeFile(to, basic.readFile(from), { mode: stats.mode });
        if (options.preserveTimestamps)
          runtime.guest.setTimes(paths.resolve(to), stats.mtimeMs, stats.mtimeMs);
      } else if (options.errorOnExist) {
        const message = `Target already exists: cp returned EEXIST (${to} already exists) ${to}`;
        throw errorWithCode('ERR_FS_CP_EEXIST', message);
      }
    },
  };
  return calls;
}
