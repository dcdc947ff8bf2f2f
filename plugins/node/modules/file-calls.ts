/** The everyday calls of `node:fs`, in their synchronous form. `fs.ts` derives the other forms. */

import { posix } from 'node:path';
import { SystemError } from '../../../core/plugin/index.ts';
import { bytesOf, errorWithCode, fileError, wrongType } from '../runtime/errors.ts';
import { refusal } from '../runtime/refusal.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { type Done, fail, ProgramDisk } from './disk.ts';
import { Dir, Dirent, FILE_TYPES, idOf, Stats, USER_ID } from './stats.ts';

/** `fs.constants`, with the values that they have on Linux. */
export const FS_CONSTANTS = {
  F_OK: 0,
  X_OK: 1,
  W_OK: 2,
  R_OK: 4,
  COPYFILE_EXCL: 1,
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 0o100,
  O_EXCL: 0o200,
  O_TRUNC: 0o1000,
  O_APPEND: 0o2000,
  O_DSYNC: 0o10000,
  O_SYNC: 0o4010000,
  ...FILE_TYPES,
};

const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DSYNC } = FS_CONSTANTS;
const NULL_DEVICE = '/dev/null';
const UMASK = 0o022;
const BLOCK_BYTES = 4_096;
const EXT4_MAGIC = 0xef53;

type Path = string | Buffer | URL;
type Data = string | NodeJS.ArrayBufferView;
type Flags = string | number;
type Mode = string | number;
/** A timestamp argument. Numbers are seconds since the epoch. */
type Time = Date | number | string;

interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: Flags;
  readonly mode?: Mode;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
}

interface CopyOptions extends Options {
  readonly errorOnExist?: boolean;
  readonly dereference?: boolean;
  readonly preserveTimestamps?: boolean;
  readonly filter?: (from: string, to: string) => unknown;
}

interface Range {
  readonly offset?: number;
  readonly length?: number;
  readonly position?: number | bigint | null;
}

interface OpenFile {
  path: string;
  readonly flags: number;
  position: number;
  /** The content of a file that was unlinked while open. Writes to it are lost. */
  orphan?: Uint8Array;
}

function optionsOf(options: Options | BufferEncoding | null | undefined): Options {
  return typeof options === 'string' ? { encoding: options } : (options ?? {});
}

function flagsOf(flags: Flags): number {
  if (typeof flags === 'number') return flags;
  if (!/^[xs]?[rwa][xs]?\+?$/.test(flags)) {
    const message = `The argument 'flags' is invalid. Received '${flags}'`;
    throw errorWithCode('ERR_INVALID_ARG_VALUE', message, TypeError);
  }
  const bits = { w: O_CREAT | O_TRUNC, a: O_CREAT | O_APPEND, x: O_EXCL, s: O_DSYNC };
  const access = flags.includes('+') ? O_RDWR : flags.includes('r') ? O_RDONLY : O_WRONLY;
  return Object.entries(bits).reduce(
    (all, [key, bit]) => (flags.includes(key) ? all | bit : all),
    access,
  );
}

function modeOf(mode: Mode): number {
  return (typeof mode === 'string' ? Number.parseInt(mode, 8) : mode) & 0o7777;
}

function millisecondsOf(time: Time): number {
  const ms = typeof time === 'object' ? Number(time) : Number(time) * 1_000;
  if (Number.isFinite(ms)) return ms;
  throw wrongType('time', 'Date or a time in seconds');
}

/** Reads `(offset, length, position)`, given as arguments or as one object. */
function rangeOf(buffer: Data, [first, length, position]: unknown[]) {
  const range = (
    typeof first === 'object' && first ? first : { offset: first, length, position }
  ) as Range;
  const offset = range.offset ?? 0;
  const end = typeof range.length === 'number' ? offset + range.length : undefined;
  return { bytes: bytesOf('data', buffer).subarray(offset, end), position: range.position };
}

/** Runs a step that waits for the disk. An asynchronous call passes `done`; a synchronous one blocks. */
export type DiskWait = (start: (done?: Done) => void) => void;

export function fileCalls(runtime: Runtime, slow: DiskWait) {
  const { sys, guest } = runtime;
  const disk = new ProgramDisk(runtime);
  const files = new Map<number, OpenFile>();
  const pathOf = (path: Path): string => {
    if (path instanceof URL) return decodeURIComponent(path.pathname);
    if (typeof path !== 'string' && !Buffer.isBuffer(path)) {
      throw wrongType('path', 'string or an instance of Buffer or URL');
    }
    return path.length === 0 ? fail('ENOENT') : posix.resolve(sys.cwd, path.toString());
  };
  /** Keeps a relative path relative, for results and messages. */
  const asTyped = (path: Path) => (path instanceof URL ? pathOf(path) : `${path}`);
  const fileOf = (fd: number, denied?: number): OpenFile => {
    if (fd === 0) throw refusal(runtime, 'reading standard input with fs');
    const file = files.get(fd);
    return file && (file.flags & 3) !== denied ? file : fail('EBADF');
  };
  const contentOf = ({ path, orphan }: OpenFile, offset: number, length?: number) =>
    orphan?.subarray(offset).subarray(0, length) ?? disk.read(path, offset, length);
  const openAt = (path: string) =>
    [...files.values()].filter((file) => !file.orphan && `${file.path}/`.startsWith(`${path}/`));
  const orphan = (path: string) => {
    for (const file of openAt(path)) {
      file.orphan = disk.stat(file.path).kind === 'file' ? disk.read(file.path) : new Uint8Array();
    }
  };
  const sync = ({ path, orphan }: OpenFile) => orphan ?? slow((done) => disk.fsync(path, done));
  const withFile = <T>(
    file: Path | number,
    flags: Flags,
    use: (fd: number) => T,
    mode?: Mode,
  ): T => {
    const fd = typeof file === 'number' ? file : calls.open(file, flags, mode);
    try {
      return use(fd);
    } finally {
      if (fd !== file) files.delete(fd);
    }
  };
  const write = (fd: number, bytes: Uint8Array, position?: unknown): number => {
    if (fd === 1 || fd === 2) {
      runtime.builtin<NodeJS.Process>('process')[fd === 1 ? 'stdout' : 'stderr'].write(bytes);
      return bytes.length;
    }
    const file = fileOf(fd, O_RDONLY);
    if (file.orphan) return bytes.length;
    const isPlaced = typeof position === 'number' && position >= 0;
    const wanted = isPlaced ? position : file.position;
    const offset = file.flags & O_APPEND ? disk.stat(file.path).size : wanted;
    disk.write(file.path, offset, bytes);
    if (!isPlaced) file.position = offset + bytes.length;
    if (file.flags & O_DSYNC) sync(file);
    return bytes.length;
  };
  const remove = (path: string, recursive: boolean) => {
    const host = disk.removal(path);
    orphan(path);
    host.remove(path, { recursive });
  };
  const isDirectory = (path: string) =>
    !sys.disk.readLink(path) && disk.stat(path).kind === 'directory';
  const namesIn = (folder: string, recursive = false): string[] =>
    disk.list(folder).flatMap((name) => {
      const path = posix.join(folder, name);
      const below = recursive && isDirectory(path) ? namesIn(path, true) : [];
      return [name, ...below.map((child) => `${name}/${child}`)];
    });
  const statsOf = (path: string) => new Stats(disk.stat(path), guest.inodeOf(path));
  /** Runs `change` on an open file, unless it was unlinked. */
  const withPath = (fd: number, change: (path: string) => void): void => {
    const { path, orphan } = fileOf(fd);
    if (!orphan) change(path);
  };
  const isLink = (path: Path) => sys.disk.readLink(pathOf(path)) !== undefined;
  const create = (path: string, mode: Mode | null | undefined) => {
    disk.change(path).append(path, '');
    if (mode) sys.disk.chmod(path, modeOf(mode) & ~UMASK);
  };

  const calls = {
    open(name: Path, written?: Flags, mode?: Mode): number {
      const path = pathOf(name);
      const flags = flagsOf(written ?? 'r');
      const file: OpenFile = { path, flags, position: 0 };
      if (path === NULL_DEVICE) file.orphan = new Uint8Array();
      else if (!disk.exists(path) && flags & O_CREAT) create(path, mode);
      else if (disk.stat(path).kind === 'directory' && flags & 3) fail('EISDIR');
      else if (flags & O_EXCL) fail('EEXIST');
      else if (flags & O_TRUNC) disk.change(path).truncate(path, 0);
      let fd = 3;
      while (files.has(fd)) fd++;
      files.set(fd, file);
      return fd;
    },
    close: (fd: number) => void (files.delete(fd) || fd < 3 || fail('EBADF')),
    read(fd: number, buffer: Data, ...range: unknown[]): number {
      const file = fileOf(fd, O_WRONLY);
      const { bytes, position } = rangeOf(buffer, range);
      const isPlaced = Number(position ?? -1) >= 0;
      const from = isPlaced ? Number(position) : file.position;
      const found = contentOf(file, from, bytes.length);
      bytes.set(found);
      if (!isPlaced) file.position += found.length;
      return found.length;
    },
    readv(fd: number, parts: Data[], position?: number): number {
      let total = 0;
      for (const part of parts) {
        const from = typeof position === 'number' && position >= 0 ? position + total : null;
        total += calls.read(fd, part, 0, undefined, from);
      }
      return total;
    },
    write(fd: number, data: Data, ...rest: unknown[]): number {
      if (typeof data === 'string')
        return write(fd, bytesOf('data', data, rest[1] as BufferEncoding), rest[0]);
      const { bytes, position } = rangeOf(data, rest);
      return write(fd, bytes, position);
    },
    writev: (fd: number, parts: Data[], position?: number) =>
      write(fd, Buffer.concat(parts.map((part) => bytesOf('data', part))), position),
    fsync: (fd: number) => void (fd < 3 || sync(fileOf(fd))),
    fdatasync: (fd: number): void => calls.fsync(fd),
    fstat(fd: number): Stats {
      const { path, orphan } = fileOf(fd);
      return orphan
        ? new Stats({ ...disk.stat('/'), kind: 'file', size: orphan.length })
        : statsOf(path);
    },
    ftruncate(fd: number, size = 0): void {
      const { path, orphan } = fileOf(fd, O_RDONLY);
      if (!orphan) disk.change(path).truncate(path, size);
    },
    truncate: (path: Path, size = 0): void =>
      withFile(path, 'r+', (fd) => calls.ftruncate(fd, size)),
    readFile(path: Path | number, options?: Options): Buffer | string {
      const { encoding, flag = 'r' } = optionsOf(options);
      const bytes = withFile(path, flag, (fd) => {
        const file = fileOf(fd, O_WRONLY);
        const rest = Buffer.from(contentOf(file, file.position));
        file.position += rest.length;
        return rest;
      });
      return encoding ? bytes.toString(encoding) : bytes;
    },
    writeFile(path: Path | number, data: Data, options?: Options): void {
      const { encoding, flag = 'w', flush, mode } = optionsOf(options);
      const bytes = bytesOf('data', data, encoding);
      const writeAll = (fd: number) => {
        write(fd, bytes);
        if (flush) calls.fsync(fd);
      };
      withFile(path, flag, writeAll, mode);
    },
    appendFile: (path: Path | number, data: Data, options?: Options): void =>
      calls.writeFile(path, data, { flag: 'a', ...optionsOf(options) }),
    copyFile: (from: Path, to: Path, mode = 0): void =>
      calls.writeFile(to, calls.readFile(from), {
        flag: mode & FS_CONSTANTS.COPYFILE_EXCL ? 'wx' : 'w',
      }),
    cp(source: Path, target: Path, options: CopyOptions = {}): void {
      const { recursive, force = true, filter } = options;
      const [from, to] = [asTyped(source), asTyped(target)];
      const isWanted = filter ? filter(from, to) : true;
      if (typeof isWanted === 'object' && isWanted && 'then' in isWanted) {
        throw refusal(runtime, 'an asynchronous filter of fs.cp');
      }
      if (!isWanted) return;
      const stats = (options.dereference ? calls.stat : calls.lstat)(from)!;
      if (`${pathOf(to)}/`.startsWith(`${pathOf(from)}/`)) {
        const message = `Invalid src or dest: cannot copy ${from} to itself, ${to}`;
        throw errorWithCode('ERR_FS_CP_EINVAL', message);
      }
      if (stats.isDirectory()) {
        if (!recursive) throw isDirectoryError('cp', `${from} is a directory (not copied)`, from);
        calls.mkdir(to, { recursive });
        for (const name of disk.list(pathOf(from)))
          calls.cp(posix.join(from, name), posix.join(to, name), options);
      } else if (force || !disk.exists(pathOf(to))) {
        calls.mkdir(posix.dirname(to), { recursive: true });
        calls.rm(to, { force: true });
        if (stats.isSymbolicLink())
          return calls.symlink(posix.resolve(pathOf(from), '..', calls.readlink(from)), to);
        calls.writeFile(to, calls.readFile(from), { mode: stats.mode });
        if (options.preserveTimestamps) guest.setTimes(pathOf(to), stats.mtimeMs, stats.mtimeMs);
      } else if (options.errorOnExist) {
        const message = `Target already exists: cp returned EEXIST (${to} already exists) ${to}`;
        throw errorWithCode('ERR_FS_CP_EEXIST', message);
      }
    },
    link(source: Path, target: Path): void {
      disk.change(pathOf(source), pathOf(target));
      guest.link(pathOf(source), pathOf(target));
    },
    rename(source: Path, target: Path): void {
      const [from, to] = [pathOf(source), pathOf(target)];
      const moved = openAt(from);
      const follow = () => {
        for (const file of moved) file.path = to + file.path.slice(from.length);
      };
      disk.stat(from);
      if (from !== to) orphan(to);
      slow((done) => {
        const finish: Done = (error) => {
          if (!error) follow();
          done?.(error);
        };
        disk.rename(from, to, done && finish);
        if (!done) follow();
      });
    },
    unlink: (path: Path) =>
      isDirectory(pathOf(path)) ? fail('EISDIR') : remove(pathOf(path), false),
    rmdir(name: Path, options?: Options): void {
      const path = pathOf(name);
      if (disk.list(path).length > 0 && !options?.recursive) fail('ENOTEMPTY');
      remove(path, true);
    },
    rm(name: Path, { recursive = false, force = false }: Options = {}): void {
      const path = pathOf(name);
      if (force && !disk.exists(path) && !sys.disk.readLink(path)) return;
      if (isDirectory(path) && !recursive) throw isDirectoryError('rm', 'is a directory', name);
      remove(path, recursive);
    },
    mkdir(name: Path, options?: Options): string | undefined {
      const path = pathOf(name);
      const parents = options?.recursive === true;
      if (disk.exists(path))
        return parents && disk.stat(path).kind === 'directory' ? undefined : fail('EEXIST');
      let first = path;
      while (!disk.exists(posix.dirname(first))) first = posix.dirname(first);
      disk.change(first).mkdir(path, { parents });
      if (options?.mode) sys.disk.chmod(path, modeOf(options.mode) & ~UMASK);
      return parents ? first : undefined;
    },
    mkdtemp(prefix: string): string {
      const path = prefix + Buffer.from(sys.random('mkdtemp').bytes(3)).toString('hex');
      calls.mkdir(path);
      return path;
    },
    readdir(folder: Path, options?: Options): (string | Dirent)[] {
      const { recursive, withFileTypes } = optionsOf(options);
      const names = namesIn(pathOf(folder), recursive);
      const entryOf = (name: string) => {
        const path = posix.join(asTyped(folder), name);
        const place = { name: posix.basename(path), parentPath: posix.dirname(path) };
        return Object.assign(new Dirent(calls.lstat(path)!.mode), place);
      };
      return runtime.global.Array.from(names, (name) => (withFileTypes ? entryOf(name) : name));
    },
    opendir: (folder: Path, options?: Options): Dir =>
      new Dir(`${folder}`, calls.readdir(folder, { ...options, withFileTypes: true }) as Dirent[]),
    statfs(path: Path): object {
      disk.stat(pathOf(path));
      const blocks = Math.floor(sys.disk.totalBytes() / BLOCK_BYTES);
      const free = Math.floor(sys.disk.freeBytes() / BLOCK_BYTES);
      return {
        type: EXT4_MAGIC,
        bsize: BLOCK_BYTES,
        blocks,
        bfree: free,
        bavail: free,
        files: blocks,
        ffree: blocks,
      };
    },
    stat(name: Path, options?: Options): Stats | undefined {
      const path = pathOf(name);
      return options?.throwIfNoEntry === false && !disk.exists(path) ? undefined : statsOf(path);
    },
    lstat(path: Path, options?: Options): Stats | undefined {
      const link = sys.disk.readLink(pathOf(path));
      if (!link) return calls.stat(path, options);
      const stat = { ...disk.stat('/'), ...link, size: link.target.length };
      return new Stats(stat, undefined, FILE_TYPES.S_IFLNK);
    },
    access: (path: Path) => void disk.stat(pathOf(path)),
    chmod: (path: Path, mode: Mode) => disk.change(pathOf(path)).chmod(pathOf(path), modeOf(mode)),
    fchmod: (fd: number, mode: Mode): void => withPath(fd, (path) => calls.chmod(path, mode)),
    chown(name: Path, uid: number, gid: number): void {
      const path = pathOf(name);
      const { owner, group } = disk.stat(path);
      const nameOf = (id: number, current: string) => {
        if (id === -1 || id === idOf(current)) return current;
        if (id === USER_ID && sys.user !== 'root') return sys.user;
        return id === 0 ? 'root' : `${id}`;
      };
      disk.change(path).chown(path, nameOf(uid, owner), nameOf(gid, group));
    },
    fchown: (fd: number, uid: number, gid: number): void =>
      withPath(fd, (path) => calls.chown(path, uid, gid)),
    utimes(name: Path, accessed: Time, modified: Time): void {
      disk.change(pathOf(name));
      guest.setTimes(pathOf(name), millisecondsOf(accessed), millisecondsOf(modified));
    },
    futimes: (fd: number, accessed: Time, modified: Time): void =>
      withPath(fd, (path) => calls.utimes(path, accessed, modified)),
    // Ignores symbolic links, which have no owner or timestamps in the simulation.
    lchown: (path: Path, uid: number, gid: number): void =>
      void (isLink(path) || calls.chown(path, uid, gid)),
    lutimes: (path: Path, accessed: Time, modified: Time): void =>
      void (isLink(path) || calls.utimes(path, accessed, modified)),
    symlink: (target: Path, path: Path) =>
      disk.change(pathOf(path)).symlink(`${target}`, pathOf(path)),
    readlink: (path: Path): string =>
      sys.disk.readLink(pathOf(path))?.target ??
      fail(disk.exists(pathOf(path)) ? 'EINVAL' : 'ENOENT'),
    realpath(name: Path): string {
      const path = pathOf(name);
      disk.stat(path);
      if (path === '/') return path;
      const folder = calls.realpath(posix.dirname(path));
      const link = sys.disk.readLink(path);
      return link
        ? calls.realpath(posix.resolve(folder, link.target))
        : posix.join(folder, posix.basename(path));
    },
  };
  return calls;
}

function isDirectoryError(call: string, why: string, path: Path): Error {
  return errorWithCode(
    'ERR_FS_EISDIR',
    `Path is a directory: ${call} returned EISDIR (${why}) ${path}`,
  );
}

const SYSTEM_CALLS: Readonly<Record<string, string>> = {
  readdir: 'scandir',
  copyFile: 'copyfile',
  truncate: 'open',
  rm: 'lstat',
  cp: 'lstat',
  utimes: 'utime',
  futimes: 'futime',
  lutimes: 'lutime',
};

/** Converts a simulated disk error to an error with the message and fields that Node would give it. */
export function asNodeError(error: unknown, call: string, [first, second]: unknown[]): unknown {
  if (!(error instanceof SystemError)) return error;
  const { code } = error;
  if (/^(read|write|append)File$/.test(call)) {
    if (code === 'EISDIR' && call === 'readFile') return fileError(code, 'read');
    if (code === 'ENOSPC') return fileError(code, 'write');
    if (code === 'EIO') return fileError(code, 'fsync');
    return fileError(code, 'open', `${first}`);
  }
  const path = typeof first === 'number' ? undefined : `${first}`;
  const dest = /^(rename|copyFile|symlink|link)$/.test(call) ? `${second}` : undefined;
  return fileError(code, SYSTEM_CALLS[call] ?? call, path, dest);
}
