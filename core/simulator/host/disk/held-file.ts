/**
 * A file that processes have open. As in POSIX, it stays the same file whatever happens to its name or its
 * permissions, and keeps its space until the last holder closes it.
 */

import type { DiskCallback, DiskDevice } from './device.ts';
import type { File } from './file.ts';

export class HeldFile {
  readonly file: File;

  /** @param path the name under which it is opened; errors name it, and it selects the device */
  constructor(
    private readonly disk: DiskDevice,
    private readonly path: string,
  ) {
    this.file = disk.fileAt(path)!;
  }

  hold(): void {
    this.file.holders++;
  }

  release(): void {
    const { file } = this;
    if (--file.holders > 0 || !file.isRemoved) return;
    file.isRemoved = false;
    this.disk.free(this.path, file);
  }

  write(content: Uint8Array | string): void {
    this.disk.write(this.path, content, {}, this.file);
  }

  append(content: Uint8Array | string, reserved = false): void {
    this.disk.append(this.path, content, reserved, this.file);
  }

  truncate(size: number): void {
    this.disk.truncate(this.path, size, this.file);
  }

  fsync(done: DiskCallback): void {
    this.disk.fsync(this.path, done, this.file);
  }
}
