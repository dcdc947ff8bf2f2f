/** `copyFile` and `cp`, which are made of the other calls. */

import { posix } from 'node:path';
import { errorWithCode } from '../../runtime/errors.ts';
import { refusal } from '../../runtime/refusal.ts';
import { type CopyOptions, FS_CONSTANTS, type Path } from '../file-arguments.ts';
import type { Stats } from '../stats.ts';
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

export function copyCalls(context: FileContext, descriptors: Descriptors, basic: BasicCalls) {
  return {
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
    cp: (source: Path, target: Path, options: CopyOptions = {}): void =>
      new TreeCopy(context, basic, options).copy(source, target),
  };
}

/** One call of `cp`. */
class TreeCopy {
  constructor(
    private readonly context: FileContext,
    private readonly basic: BasicCalls,
    private readonly options: CopyOptions,
  ) {}

  copy(source: Path, target: Path): void {
    const { basic, options } = this;
    const { disk, paths } = this.context;
    const { force = true } = options;
    const [from, to] = [paths.asTyped(source), paths.asTyped(target)];
    if (!this.passesFilter(from, to)) return;

    const stats = (options.dereference ? basic.stat : basic.lstat)(from)!;
    const isIntoItself = `${paths.resolve(to)}/`.startsWith(`${paths.resolve(from)}/`);
    if (isIntoItself) {
      const message = `Invalid src or dest: cannot copy ${from} to itself, ${to}`;
      throw errorWithCode('ERR_FS_CP_EINVAL', message);
    }

    if (stats.isDirectory()) this.copyDirectory(from, to);
    else if (force || !disk.exists(paths.resolve(to))) this.copyFileOrLink(from, to, stats);
    else if (options.errorOnExist) {
      const message = `Target already exists: cp returned EEXIST (${to} already exists) ${to}`;
      throw errorWithCode('ERR_FS_CP_EEXIST', message);
    }
  }

  private passesFilter(from: string, to: string): boolean {
    const { filter } = this.options;
    if (!filter) return true;

    const result = filter(from, to);
    const isPromise = typeof result === 'object' && result && 'then' in result;
    if (isPromise) throw refusal(this.context.runtime, 'an asynchronous filter of fs.cp');
    return Boolean(result);
  }

  private copyDirectory(from: string, to: string): void {
    const { disk, paths } = this.context;
    const { recursive } = this.options;
    if (!recursive) throw isDirectoryError('cp', `${from} is a directory (not copied)`, from);

    this.basic.mkdir(to, { recursive });
    for (const name of disk.list(paths.resolve(from))) {
      this.copy(posix.join(from, name), posix.join(to, name));
    }
  }

  private copyFileOrLink(from: string, to: string, stats: Stats): void {
    const { basic } = this;
    const { runtime, paths } = this.context;
    basic.mkdir(posix.dirname(to), { recursive: true });
    basic.rm(to, { force: true });

    if (stats.isSymbolicLink()) {
      basic.symlink(posix.resolve(paths.resolve(from), '..', `${basic.readlink(from)}`), to);
      return;
    }

    basic.writeFile(to, basic.readFile(from), { mode: stats.mode });
    if (this.options.preserveTimestamps) {
      runtime.guest.setTimes(paths.resolve(to), stats.mtimeMs, stats.mtimeMs);
    }
  }
}
