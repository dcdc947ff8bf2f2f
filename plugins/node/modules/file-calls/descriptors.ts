/** The table of a process's open files. */

import { refusal } from '../../runtime/refusal.ts';
import { fail } from '../disk.ts';
import { type Flags, FS_CONSTANTS, flagsOf, type Mode, type Path } from '../file-arguments.ts';
import { NULL_DEVICE, OpenFile } from '../open-file.ts';
import { type FileContext, setInitialMode } from './context.ts';

const { O_APPEND, O_CREAT, O_DIRECTORY, O_DSYNC, O_EXCL, O_NOFOLLOW, O_RDONLY, O_TRUNC } =
  FS_CONSTANTS;

export class Descriptors {
  private readonly files = new Map<number, OpenFile>();

  constructor(private readonly context: FileContext) {}

  open(name: Path, written?: Flags, mode?: Mode): number {
    const { runtime, disk, paths } = this.context;
    const flags = flagsOf(written ?? 'r');
    const file = new OpenFile(runtime, disk, this.prepare(paths.resolve(name), flags, mode), flags);
    let fd = 3;
    while (this.files.has(fd)) fd++;
    this.files.set(fd, file);
    return fd;
  }

  close(fd: number): void {
    const isValid = this.files.delete(fd) || fd < 3;
    if (!isValid) fail('EBADF');
  }

  /** @param denied the access mode that the file must not have */
  fileOf(fd: number, denied?: number): OpenFile {
    if (fd === 0) throw refusal(this.context.runtime, 'reading standard input with fs');
    const file = this.files.get(fd);
    return file && (file.flags & 3) !== denied ? file : fail('EBADF');
  }

  /** Opens a path for the duration of `use`. A descriptor stays open. */
  withFile<T>(file: Path | number, flags: Flags, use: (fd: number) => T, mode?: Mode): T {
    const fd = typeof file === 'number' ? file : this.open(file, flags, mode);
    try {
      return use(fd);
    } finally {
      if (fd !== file) this.files.delete(fd);
    }
  }

  write(fd: number, bytes: Uint8Array, position?: unknown): number {
    if (fd === 1 || fd === 2) {
      const process = this.context.runtime.builtin<NodeJS.Process>('process');
      process[fd === 1 ? 'stdout' : 'stderr'].write(bytes);
      return bytes.length;
    }

    const file = this.fileOf(fd, O_RDONLY);
    const isPlaced = typeof position === 'number' && position >= 0;
    const wanted = isPlaced ? position : file.position;
    const offset = file.flags & O_APPEND ? file.stats().size : wanted;
    file.write(offset, bytes);
    if (!isPlaced) file.position = offset + bytes.length;
    if (file.flags & O_DSYNC) this.sync(file);
    return bytes.length;
  }

  fsync(fd: number): void {
    if (fd < 3) return;
    this.sync(this.fileOf(fd));
  }

  truncate(fd: number, size: number): void {
    const file = this.fileOf(fd);
    if ((file.flags & 3) === O_RDONLY) fail('EINVAL');
    file.truncate(Math.max(size, 0));
  }

  private sync(file: OpenFile): void {
    const { disk, slow } = this.context;
    file.withPath((path) => slow((done) => disk.fsync(path, done)));
  }

  /** Creates or empties the file as the flags demand, and returns the path that links lead to. */
  private prepare(typedPath: string, flags: number, mode?: Mode): string {
    const { runtime, disk, paths } = this.context;
    if (typedPath === NULL_DEVICE) return typedPath;

    if (flags & O_EXCL && (paths.isLink(typedPath) || disk.exists(typedPath))) fail('EEXIST');
    if (flags & O_NOFOLLOW && paths.isLink(typedPath)) fail('ELOOP');

    const path = paths.targetOf(typedPath);
    if (!disk.exists(path) && flags & O_CREAT) {
      disk.change(path).append(path, '');
      setInitialMode(runtime, path, mode);
    } else if (disk.stat(path).kind === 'directory') {
      if (flags & 3) fail('EISDIR');
    } else if (flags & O_DIRECTORY) fail('ENOTDIR');
    else if (flags & O_TRUNC) disk.change(path).truncate(path, 0);
    else if (flags & 3) disk.change(path);

    return path;
  }
}
