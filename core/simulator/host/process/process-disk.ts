/**
 * The disk interface of a process. It checks the permissions of the process's user, and operations that change the
 * disk count as system calls. Asynchronous operations wake the process when they complete.
 */

import { msg } from '../../../base/errors/message.ts';
import { DiskAccess, ROOT } from '../disk/access.ts';
import type { DiskCallback } from '../disk/device.ts';
import { HeldFile } from '../disk/held-file.ts';
import type { Host } from '../host.ts';
import type { FileAction } from '../records/audit.ts';
import {
  type Disk,
  type FileHandle,
  type FileStat,
  type SymbolicLink,
  SystemError,
  type WriteOptions,
} from '../system.ts';
import { noteKernelAccess, noteKernelLookup, statProcessDirectory } from './kernel-files.ts';
import { callSite, type Process } from './process.ts';
import { EARLY_READING } from './substitutions.ts';

export class ProcessDisk implements Disk {
  private readonly access: DiskAccess;

  constructor(
    private readonly machine: Host,
    private readonly process: Process,
  ) {
    this.access = new DiskAccess(machine.disk, process.user);
  }

  exists(path: string): boolean {
    this.process.held.beforeRead(path);
    this.machine.audit.usesPath(this.process, path);
    if (this.machine.disk.exists(path)) return true;

    noteKernelLookup(this.machine, this.process, path);
    return statProcessDirectory(this.machine, path) !== undefined;
  }

  stat(path: string): FileStat {
    return (
      statProcessDirectory(this.machine, path) ?? this.use(path, () => this.machine.disk.stat(path))
    );
  }

  list(path: string): string[] {
    return this.use(path, () => this.machine.disk.list(path));
  }

  read(path: string, offset?: number, length?: number): Uint8Array {
    return this.use(path, () => {
      this.checkRead(path);
      return this.machine.disk.read(path, offset, length);
    });
  }

  readText(path: string): string {
    return this.use(path, () => {
      this.checkRead(path);
      return this.machine.disk.readText(path);
    });
  }

  write(path: string, content: Uint8Array | string, options?: WriteOptions): void {
    this.call('write', path, () =>
      this.create(path, () => this.machine.disk.write(path, content, options)),
    );
  }

  append(path: string, content: Uint8Array | string): void {
    this.call('write', path, () =>
      this.create(path, () => this.machine.disk.append(path, content)),
    );
    const { name } = this.process.program;
    if (typeof content === 'string' && path.endsWith('/syslog'))
      this.machine.logWarnings.recordSyslog(name, this.machine.lane.now, content);
  }

  markDisposable(path: string): void {
    this.process.whenRunning(() => {
      const file = this.machine.disk.fileAt(path);
      if (file) file.isDisposable = true;
    });
  }

  truncate(path: string, size: number): void {
    this.call('truncate', path, () => {
      this.access.checkWrite(path);
      this.change(path, 'written', () => this.machine.disk.truncate(path, size));
    });
  }

  chmod(path: string, mode: number): void {
    this.call('chmod', path, () => {
      this.access.checkOwner(path);
      this.change(path, 'permissions', () => this.machine.disk.chmod(path, mode));
    });
  }

  chown(path: string, owner: string, group: string): void {
    this.call('chown', path, () => {
      const changesOwner = this.machine.disk.stat(path).owner !== owner;
      if (changesOwner && this.process.user !== ROOT) throw new SystemError('EPERM', path);
      this.access.checkOwner(path);
      this.change(path, 'permissions', () => this.machine.disk.chown(path, owner, group));
    });
  }

  mkdir(path: string, options?: { parents?: boolean }): void {
    this.call('mkdir', path, () => {
      if (!this.exists(path)) this.access.checkEntry(path);
      this.noteClosedAncestorOfDaemon(path);
      this.access.createAsUser(path, this.process.launchContext.umask, () =>
        this.machine.disk.mkdir(path, options?.parents ?? false),
      );
    });
  }

  readLink(path: string): SymbolicLink | undefined {
    this.process.held.beforeRead(path);
    noteKernelLookup(this.machine, this.process, path);
    return this.machine.disk.readLink(path);
  }

  symlink(target: string, path: string): void {
    this.call('symlink', path, () => {
      this.access.checkEntry(path);
      this.machine.disk.symlink(target, path);
    });
  }

  remove(path: string, options?: { recursive?: boolean }): void {
    this.call('unlink', path, () => {
      this.access.checkEntry(path);
      this.change(path, 'removed', () =>
        this.machine.disk.remove(path, options?.recursive ?? false),
      );
    });
  }

  fsync(path: string): Promise<void>;
  fsync(path: string, done: DiskCallback): void;
  fsync(path: string, done?: DiskCallback): Promise<void> | void {
    return this.asyncCall('fsync', done, (complete) => this.machine.disk.fsync(path, complete));
  }

  resync(path: string, done: DiskCallback): void {
    this.machine.disk.fileAt(path)?.redirty();
    this.fsync(path, done);
  }

  open(path: string): FileHandle {
    const { disk } = this.machine;
    const { files } = this.process;
    if (disk.fileAt(path)) this.access.checkWrite(path);
    else this.append(path, '');
    this.process.held.beforeRead(path);

    const held = new HeldFile(disk, path);
    held.hold();
    files.add(held);

    const opened = () => {
      if (this.process.alive && !files.has(held)) throw new SystemError('EBADF', path);
      return held;
    };

    const fsync = (done?: DiskCallback) => {
      const file = opened();
      return this.asyncCall('fsync', done, (complete) => file.fsync(complete));
    };

    return {
      write: (content) => this.call('write', path, () => opened().write(content)),
      append: (content) => this.call('write', path, () => opened().append(content)),
      truncate: (size) => this.call('truncate', path, () => opened().truncate(size)),
      fsync: fsync as FileHandle['fsync'],
      close: () => {
        this.process.whenRunning(() => {
          if (files.delete(held)) held.release();
        });
      },
    };
  }

  rename(from: string, to: string): Promise<void>;
  rename(from: string, to: string, done: DiskCallback): void;
  rename(from: string, to: string, done?: DiskCallback): Promise<void> | void {
    for (const path of [from, to]) this.access.checkEntry(path);
    return this.asyncCall('rename', done, (complete) =>
      this.change(to, 'written', () =>
        this.change(from, 'removed', () => this.machine.disk.rename(from, to, complete)),
      ),
    );
  }

  freeBytes(path?: string): number {
    return this.machine.disk.statFree(path);
  }

  totalBytes(): number {
    return this.machine.disk.totalBytes;
  }

  private create(path: string, write: () => void): void {
    this.noteSimplifications(path);
    this.access.checkWrite(path);
    this.change(path, 'written', () =>
      this.access.createAsUser(path, this.process.launchContext.umask, write),
    );
  }

  private use<T>(path: string, read: () => T): T {
    this.process.held.beforeRead(path);
    this.machine.audit.usesPath(this.process, path);
    this.noteSimplifications(path);
    return this.notingCallSite(read);
  }

  private checkRead(path: string): void {
    const { machine, process } = this;
    this.access.checkRead(path);
    if (machine.table.substitutions.running.has(path))
      machine.control.recordGap(process, { kind: 'simplified', name: EARLY_READING });
  }

  private noteSimplifications(path: string): void {
    const { machine, process } = this;
    noteKernelAccess(machine, process, path);
    this.noteClosedAncestorOfDaemon(path);

    const directory = process.program.kind === 'command' && this.access.closedAncestorOf(path);
    if (directory && machine.disk.exists(path))
      machine.control.recordGap(process, {
        kind: 'simplified',
        name: `the search permission of ${directory}`,
      });
  }

  private noteClosedAncestorOfDaemon(path: string): void {
    const { machine, process } = this;
    const directory = process.program.kind === 'role' && this.access.closedAncestorOf(path);
    if (!directory) return;

    machine.control.recordCaveat(process, {
      notModelled: msg`[search-permission] the search permission of ${directory}`,
      what: msg`[daemon-cannot-reach] a real daemon that runs as ${process.user} cannot use ${path}`,
      isLenient: true,
    });
  }

  private change(path: string, action: FileAction, make: () => void): void {
    this.machine.audit.change(this.process, path, action, make);
  }

  private notingCallSite<T>(run: () => T): T {
    try {
      return run();
    } catch (error) {
      if (error instanceof SystemError) this.process.callSites?.set(error, callSite());
      throw error;
    }
  }

  private call(name: string, path: string, run: () => void): void {
    this.process.enterSyscall(name);
    this.machine.audit.changesDisk(this.process, name);
    if (this.process.stopped) this.process.held.add(() => this.complete(name, run), path);
    else this.complete(name, run);
  }

  private complete(name: string, run: () => void): void {
    this.notingCallSite(run);
    this.machine.checkDiskLimit();
    this.afterCall(name);
  }

  /** Makes a system call that takes virtual time and completes in a new event. */
  private asyncCall(
    name: string,
    done: DiskCallback | undefined,
    start: (complete: DiskCallback) => void,
  ): Promise<void> | void {
    const { machine, process } = this;
    process.enterSyscall(name);
    machine.audit.changesDisk(process, name);

    const { armed } = machine.control;
    const place = armed.hasTraps ? process.program.callOrigin?.().place : '';

    const begin = (complete: DiskCallback) =>
      process.whenRunning(() =>
        start((error) => {
          armed.onCheckpoint(process, 'after', name, undefined, place);
          machine.enter(process, () => complete(error));
        }),
      );

    if (done) return begin(done);
    return machine.promise<void>(process, (resolve, reject) =>
      begin((error) => (error ? reject(error) : resolve())),
    );
  }

  private afterCall(name: string): void {
    if (!this.machine.control.armed.hasTraps) return;
    this.machine.control.armed.onCheckpoint(this.process, 'after', name);
    this.process.enterSyscall('return');
  }
}
