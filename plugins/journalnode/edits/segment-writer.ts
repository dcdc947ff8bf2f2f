/**
 * `EditLogFileOutputStream`: an open segment on a local disk, not preallocated.
 * If somebody deletes the file, writes succeed and are lost, as with any open file.
 */

import type { System } from '../../../core/plugin/index.ts';
import { encodeHeader } from './edit-log-header.ts';

export class SegmentWriter {
  private isDeleted = false;

  private constructor(
    private readonly sys: System,
    readonly path: string,
  ) {}

  /** Creates or truncates the file, then writes and syncs its header. @throws SystemError */
  static async create(sys: System, path: string, layoutVersion: number): Promise<SegmentWriter> {
    sys.disk.write(path, encodeHeader(layoutVersion));
    await sys.disk.fsync(path);
    return new SegmentWriter(sys, path);
  }

  /** Writes encoded records to the page cache. @throws SystemError ENOSPC, after a partial write */
  append(records: Uint8Array): void {
    if (this.isThere) this.sys.disk.append(this.path, records);
  }

  /** @throws SystemError */
  sync(): Promise<void> {
    return this.isThere ? this.sys.disk.fsync(this.path) : Promise.resolve();
  }

  private get isThere(): boolean {
    this.isDeleted ||= !this.sys.disk.exists(this.path);
    return !this.isDeleted;
  }
}
