/**
 * The disk as a Node program sees it: the simulated host's disk overlaid on the project's files. Project
 * files are copy-on-write, so the originals are never modified.
 */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { withoutTraps } from '../../../core/plugin/guest.ts';
import { type Disk, type FileStat, SystemError } from '../../../core/plugin/index.ts';
import type { Code } from '../runtime/errors.ts';
import type { Runtime } from '../runtime/runtime.ts';

/** Throws an error without a path. `asNodeError` adds the name of the call and its paths. */
export function fail(code: Code): never {
  throw new SystemError(code as SystemError['code'], '');
}

export type Done = (error?: SystemError) => void;

export class ProgramDisk {
  private readonly host: Disk;

  constructor(private readonly runtime: Runtime) {
    this.host = runtime.sys.disk;
  }

  exists(path: string): boolean {
    return this.host.exists(path) || this.shipped(path) !== undefined;
  }

  stat(path: string): FileStat {
    return (!this.host.exists(path) && this.shipped(path)) || this.host.stat(path);
  }

  read(path: string, offset = 0, length?: number): Uint8Array {
    const file = this.host.exists(path) ? undefined : this.shipped(path);
    if (!file) return this.host.read(path, offset, length);
    if (file.kind === 'directory') fail('EISDIR');
    const bytes = withoutTraps(() => readFileSync(file.real));
    return bytes.subarray(offset).subarray(0, length);
  }

  list(path: string): string[] {
    const folder = this.shipped(path);
    if (!folder) return this.host.list(path);
    if (folder.kind === 'file') fail('ENOTDIR');
    const own = this.host.exists(path) ? this.host.list(path) : [];
    return [...new Set([...own, ...withoutTraps(() => readdirSync(folder.real))])].sort();
  }

  /** Prepares `paths` for writing: flushes pending output, copies project files to the host's disk, and returns it. */
  change(...paths: string[]): Disk {
    const { guest, loop } = this.runtime;
    loop.flush();
    for (const path of paths.filter((candidate) => !this.host.exists(candidate))) {
      const kind = this.shipped(path)?.kind;
      if (kind === 'file') guest.place(path, new Uint8Array(this.read(path)));
      else if (kind === 'directory') guest.placeDirectory(path);
      else if (this.shipped(posix.dirname(path))) guest.placeDirectory(posix.dirname(path));
    }
    return this.host;
  }

  /** Like {@link change}, for a path that will be removed. Project files cannot be removed. */
  removal(path: string): Disk {
    return this.shipped(path) ? fail('EROFS') : this.change();
  }

  write(path: string, offset: number, bytes: Uint8Array): void {
    const disk = this.change(path);
    const { size } = disk.stat(path);
    if (offset > size) disk.truncate(path, offset);
    const inside = bytes.subarray(0, Math.max(size - offset, 0));
    if (inside.length > 0) this.runtime.guest.overwrite(path, offset, inside);
    if (inside.length < bytes.length)
      disk.append(path, new Uint8Array(bytes.subarray(inside.length)));
  }

  /** Without `done` (`fsyncSync`), makes the data durable immediately, then blocks the process for the sync time. */
  fsync(path: string, done?: Done): void {
    const disk = this.change(path);
    const { guest } = this.runtime;
    // Only files need syncing, because directory entries are always durable.
    const isFile = disk.stat(path).kind === 'file';
    if (!done) this.blocking(() => isFile && guest.fsyncNow(path));
    else if (isFile) disk.fsync(path, done);
    else guest.afterDisk(done);
  }

  rename(from: string, to: string, done?: Done): void {
    this.removal(from);
    const disk = this.change(to);
    if (done) disk.rename(from, to, done);
    else this.blocking(() => this.runtime.guest.renameNow(from, to));
  }

  private blocking(call: () => void): void {
    call();
    this.runtime.loop.block((done) => this.runtime.guest.afterDisk(done));
  }

  private shipped(path: string): (FileStat & { readonly real: string }) | undefined {
    const real = this.runtime.project.realOf(path);
    const stat = real === undefined ? undefined : statOf(real);
    if (real === undefined || !stat) return undefined;
    const fixed = { real, modifiedMs: 0, owner: 'root', group: 'root' };
    return stat.isDirectory()
      ? { ...fixed, kind: 'directory', size: 4096, executable: true, mode: 0o755 }
      : { ...fixed, kind: 'file', size: stat.size, executable: false, mode: 0o644 };
  }
}

function statOf(real: string) {
  try {
    return withoutTraps(() => statSync(real, { throwIfNoEntry: false }));
  } catch {
    return undefined;
  }
}
