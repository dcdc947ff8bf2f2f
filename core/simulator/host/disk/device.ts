/**
 * A host's disk. Reads and writes use the page cache and take no time; fsync and rename wait in one queue. Faults
 * make it full, slow, hung or failing. A fault on a directory treats that directory as a separate mounted device.
 */

import type { Lane } from '../../kernel/lane.ts';
import { RandomStream } from '../../kernel/random.ts';
import { type EventRef, withReason } from '../../kernel/trace.ts';
import { encodeUtf8 } from '../../kernel/utf8.ts';
import { immutableCopy } from '../../kernel/zeros.ts';
import type { FileTear } from '../records/torn-writes.ts';
import { type FileStat, type SymbolicLink, SystemError, type WriteOptions } from '../system.ts';
import { DeviceFaults, type DiskFault } from './faults.ts';
import { File } from './file.ts';
import { Directory, DirectoryTree, ImageFile, parentOf } from './tree.ts';
import { survivorDraw } from './volatile-file.ts';
import { dueTimeUs, NEVER_US, type WriteBack } from './write-back.ts';

export interface DiskOptions {
  readonly seed: number;
  readonly host: string;
  /** Minimum duration of an fsync, microseconds. Up to 50 % is added at random. */
  readonly fsync: number;
  readonly capacityBytes: number;
  readonly writeBack?: WriteBack;
  /** The cluster's `disk.isolated`, under which a simulated disk loses what a real one does. */
  readonly isolated?: true;
  readonly wallMs: () => number;
}

/** What a descriptor refers to. It stays the same file when any process renames or removes it. */
export interface OpenNode {
  /** Undefined once the last name is gone. */
  currentPath(): string | undefined;
  /** For access to a file without a name. Undefined for a directory. */
  readonly content: Pick<File, 'size' | 'read' | 'write'> | undefined;
}

/** The fields of `stat` that only Node programs use. */
export interface Inode {
  readonly number: number;
  readonly links: number;
  readonly changes: number;
  readonly accessedMs: number | undefined;
}

/** The state of the host's disk, or of the separate device that a directory gets while it has a fault. */
interface Device {
  readonly faults: DeviceFaults;
  /** The event that began its latest `failing` fault. */
  failedBy?: EventRef | undefined;
  /** The event that began its latest `full` fault, while that lasts. */
  filledBy?: EventRef | undefined;
  busyUntil: number;
  /** Operations that are blocked while the device is hung. */
  waiting: (() => void)[];
}

/** An fsync that discarded the writes to a file. `fault` is the event that made the disk fail. */
export type FailedSync = {
  readonly path: string;
  readonly timeUs: number;
  readonly fault: { readonly lane: number; readonly sequence: number };
};

/** The first write that a disk fault has left no space for. */
export type RefusedWrite = FailedSync;

const MAX_FAILED_SYNCS = 200;

export type DiskCallback = (error?: SystemError) => void;

/** The fixed disk usage counted for the OS binaries, `/etc/passwd` and `/etc/group` together. */
const SYSTEM_BYTES = 1292;
const SYSTEM_PATH = /^\/((usr\/)?s?bin\/|etc\/(passwd|group)$)/;

const fromUtf8 = new TextDecoder();

export class DiskDevice {
  /** The first of each path. */
  readonly failedSyncs = new Map<string, FailedSync>();
  /** By the event that began the fault. */
  readonly refusedWrites = new Map<EventRef, RefusedWrite>();
  /** The directories in /root that came with the disk image. Real hosts have them where all users can reach them. */
  readonly installations = new Set<string>();
  private readonly tree: DirectoryTree;
  private readonly durations: RandomStream;
  private readonly losses: RandomStream;
  private readonly root = healthyDevice();
  private readonly mounts = new Map<string, Device>();
  private used = 0;
  private systemBytes = 0;
  /** Incremented at power loss, which cancels all pending operations. */
  private powerEpoch = 0;

  private readonly inodes = new WeakMap<
    object,
    { number: number; isLinked: boolean; accessedMs?: number }
  >();
  /** When the name, owner, mode or times of a file were last set. */
  private readonly statusChanges = new WeakMap<File | Directory, number>();
  private inodeCount = 0;

  /** The event that started or ended the last fault. The trace gives it as the `reason` of disk errors. */
  private changedBy: EventRef | undefined;

  constructor(
    private readonly lane: Lane,
    private readonly options: DiskOptions,
  ) {
    this.tree = new DirectoryTree(options.wallMs);
    this.durations = new RandomStream(options.seed, `${options.host}/disk/fsync`);
    this.losses = new RandomStream(options.seed, `${options.host}/disk/power-loss`);
  }

  /** Sets or ends the fault with this id; those of other ids stay in force. Without an id, it replaces them all. */
  setFault(fault: DiskFault | undefined, directory?: string, id?: string): void {
    const device =
      directory === undefined
        ? this.root
        : this.mounts.getOrInsertComputed(directory, healthyDevice);
    const failedSinceUs = device.faults.set(fault, id, this.lane.now);
    if (fault?.kind === 'failing') device.failedBy = this.lane.cause;
    if (fault?.kind === 'full') device.filledBy = this.lane.cause;
    else if (!device.faults.has('full')) device.filledBy = undefined;
    if (failedSinceUs !== undefined) this.missWriteBack(device, failedSinceUs);

    if (directory !== undefined && device.faults.isEmpty) this.mounts.delete(directory);
    this.changedBy = this.lane.cause;
    if (device.faults.has('hung')) return;

    for (const start of device.waiting.splice(0)) start();
  }

  private missWriteBack(device: Device, sinceUs: number): void {
    const deviceOf = this.devicesOfFiles();
    for (const [, file] of this.tree.files()) {
      if (file instanceof File && deviceOf(file) === device)
        file.missWriteBack(sinceUs, this.lane.now);
    }
  }

  /** Like {@link deviceOf}, for walks over all files, which do not know their paths. */
  private devicesOfFiles(): (file: File) => Device {
    const mounted = new Map<File | ImageFile, Device>();
    const outerFirst = [...this.mounts].sort(([a], [b]) => a.length - b.length);
    for (const [path, device] of outerFirst) {
      const node = this.tree.find(path);
      if (node instanceof File) mounted.set(node, device);
      else if (node) for (const [, file] of this.tree.files(node)) mounted.set(file, device);
    }
    return (file) => mounted.get(file) ?? this.root;
  }

  /** When data that are written now reach the disk without a sync. */
  get dueUs(): number {
    return dueTimeUs(this.lane.now, this.options.writeBack);
  }

  /** How many unsynced writes of a file have been written back, and when the next one will be. */
  writtenBack(path: string): ReturnType<File['writtenBack']> {
    const { stalledSinceUs } = this.deviceOf(path).faults;
    const state = this.tree.file(path).writtenBack(stalledSinceUs ?? this.lane.now);
    return stalledSinceUs === undefined ? state : { ...state, nextUs: NEVER_US };
  }

  /** Writes back one file, or all, without taking time. A hung or failing disk still takes nothing. */
  writeBackNow(path?: string): void {
    const files =
      path === undefined ? this.tree.files().map(([, file]) => file) : [this.tree.file(path)];
    for (const file of files) if (file instanceof File) file.writeBackBy(this.lane.now);
  }

  /** Returns the device that holds `path`. Compares directory nodes, not names, so that symlinks work. */
  private deviceOf(path: string): Device {
    if (this.mounts.size === 0) return this.root;
    for (let above = path; above !== '/'; above = parentOf(above)) {
      const node = this.tree.find(above);
      for (const [directory, device] of this.mounts) {
        if (node && node === this.tree.find(directory)) return device;
      }
    }
    return this.root;
  }

  get totalBytes(): number {
    return this.options.capacityBytes;
  }

  get usedBytes(): number {
    return this.used;
  }

  freeBytes(path = '/'): number {
    return this.deviceOf(path).faults.freeBytes ?? this.options.capacityBytes - this.used;
  }

  /** {@link freeBytes} for calls from a process: also records the disk fault as the `reason` of its next event. */
  statFree(path?: string): number {
    this.attachFaultReason();
    return this.freeBytes(path);
  }

  private attachFaultReason(): void {
    if (this.changedBy) this.lane.cause = withReason(this.lane.cause, this.changedBy);
  }

  private noSpace(path: string, file: File): SystemError {
    this.attachFaultReason();

    const { filledBy } = this.deviceOf(path);
    if (filledBy && !file.isDisposable) {
      const fault = { lane: filledBy.lane, sequence: filledBy.sequence };
      this.refusedWrites.getOrInsertComputed(filledBy, () => ({
        path,
        timeUs: this.lane.now,
        fault,
      }));
    }
    return new SystemError('ENOSPC', path);
  }

  exists(path: string): boolean {
    return this.tree.find(path) !== undefined;
  }

  stat(path: string): FileStat {
    const node = this.tree.get(path);
    const { modifiedMs, owner, group, mode } = node;
    const attributes = { modifiedMs, owner, group, mode };
    if (node instanceof Directory) {
      return { kind: 'directory', size: 4096, executable: true, ...attributes };
    }
    return { kind: 'file', size: node.size, executable: node.executable, ...attributes };
  }

  readLink(path: string): SymbolicLink | undefined {
    return this.tree.link(path);
  }

  symlink(target: string, path: string): void {
    this.tree.symlink(target, path);
  }

  chmod(path: string, mode: number): void {
    this.tree.get(path).mode = mode;
    this.noteStatusChange(path);
  }

  chown(path: string, owner: string, group: string): void {
    Object.assign(this.tree.get(path), { owner, group });
    this.noteStatusChange(path);
  }

  /** `st_ctime`. A modification time in the future was set by hand, and so is not the time of a change. */
  changeTimeOf(path: string): number {
    const node = this.tree.get(path);
    const changedMs = this.statusChanges.get(node) ?? node.modifiedMs;
    return node.modifiedMs > this.options.wallMs()
      ? changedMs
      : Math.max(changedMs, node.modifiedMs);
  }

  private noteStatusChange(path: string): void {
    const node = this.tree.link(path) ? undefined : this.tree.find(path);
    if (node) this.statusChanges.set(node, this.options.wallMs());
  }

  inodeOf(path: string): Inode | undefined {
    const node = this.tree.find(path);
    if (!node) return undefined;
    const { number, isLinked, accessedMs } = this.inodeData(node);
    const links = isLinked ? [...this.tree.files()].filter(([, file]) => file === node).length : 1;
    return { number, links, changes: node instanceof File ? node.changes : 0, accessedMs };
  }

  open(path: string): OpenNode {
    const node = this.tree.get(path);
    let name: string | undefined = path;
    const currentPath = () => {
      if (name !== undefined && this.tree.find(name) !== node) name = this.tree.pathOf(node);
      return name;
    };
    return { currentPath, content: node instanceof File ? node : undefined };
  }

  setTimes(path: string, accessedMs: number, modifiedMs: number): void {
    const node = this.tree.get(path);
    node.modifiedMs = modifiedMs;
    this.inodeData(node).accessedMs = accessedMs;
    this.noteStatusChange(path);
  }

  /** Creates a hard link. It uses as much space as a copy, because `remove` frees the file's size for each name. */
  link(from: string, to: string): void {
    const file = this.tree.get(from);
    if (!(file instanceof File)) throw new SystemError('EPERM', from);
    if (this.tree.link(to) || this.exists(to)) throw new SystemError('EEXIST', to);
    this.tree.place(to, file);
    this.inodeData(file).isLinked = true;
    this.account(to, chargedBytes(file));
  }

  private inodeData(node: File | Directory) {
    const data = this.inodes.get(node) ?? { number: ++this.inodeCount, isLinked: false };
    this.inodes.set(node, data);
    return data;
  }

  hasEntries(path: string): boolean {
    return this.exists(path) && this.stat(path).kind === 'directory' && this.list(path).length > 0;
  }

  list(path: string): string[] {
    return [...this.tree.directory(path).entries.keys()].sort();
  }

  read(path: string, offset?: number, length?: number): Uint8Array {
    return this.tree.file(path).read(offset, length);
  }

  textOf(path: string): string | undefined {
    return this.fileAt(path)?.readText();
  }

  fileAt(path: string): File | undefined {
    const node = this.tree.find(path);
    return node instanceof File ? node : undefined;
  }

  readText(path: string): string {
    return this.tree.file(path).readText();
  }

  readHead(path: string): string {
    return fromUtf8.decode(this.tree.file(path).read(0, 128));
  }

  /** @param file here and below: an open file, which need not have this name any more */
  write(
    path: string,
    content: Uint8Array | string,
    { executable, isDelayed = false }: WriteOptions = {},
    file = this.tree.create(path),
  ): void {
    this.account(path, -chargedBytes(file));
    file.isSystem = false;
    file.isDelayed = isDelayed;
    file.write({ kind: 'size', size: 0 }, this.dueUs);
    if (executable !== undefined) file.executable = executable;
    this.append(path, content, false, file);
  }

  /** @param reserved true for the output of a daemon, which ignores a `full` fault and stores `content` without copying */
  append(
    path: string,
    content: Uint8Array | string,
    reserved = false,
    file = this.tree.create(path),
  ): void {
    let bytes = typeof content === 'string' ? encodeUtf8(content) : content;
    if (bytes === content && !reserved && file.keepsAppended(bytes.length))
      bytes = immutableCopy(bytes);

    const isFull = this.deviceOf(path).faults.has('full');
    const free = reserved && isFull ? bytes.length : Math.max(0, this.freeBytes(path));
    const fits = Math.min(bytes.length, free);
    file.modifiedMs = this.options.wallMs();

    const taken = fits < bytes.length ? bytes.subarray(0, fits) : bytes;
    file.write({ kind: 'data', offset: file.size, bytes: taken }, this.dueUs);
    this.account(path, fits);
    if (fits < bytes.length) throw this.noSpace(path, file);
  }

  overwrite(path: string, offset: number, bytes: Uint8Array): void {
    const file = this.tree.file(path);
    file.modifiedMs = this.options.wallMs();
    file.write({ kind: 'data', offset, bytes: new Uint8Array(bytes) }, this.dueUs);
  }

  truncate(path: string, size: number, open?: File): void {
    if (!Number.isSafeInteger(size) || size < 0) throw new SystemError('EINVAL', path);
    const file = open ?? this.tree.file(path);
    if (size - file.size > this.freeBytes(path)) throw this.noSpace(path, file);
    this.account(path, size - file.size);
    file.modifiedMs = this.options.wallMs();
    file.write({ kind: 'size', size }, this.dueUs);
  }

  mkdir(path: string, parents: boolean): void {
    this.tree.mkdir(path, parents);
  }

  remove(path: string, recursive: boolean): void {
    const node = this.tree.link(path) ?? this.tree.get(path);
    if (node instanceof Directory) {
      for (const [, file] of this.tree.files(node)) this.free(path, file);
    } else if (node instanceof File) this.free(path, node);
    this.tree.remove(path, recursive);
  }

  /** Gives back the space of a removed file, or leaves that to its last holder. */
  free(path: string, file: File | ImageFile): void {
    if (file instanceof File && file.holders > 0 && !file.isRemoved) file.isRemoved = true;
    else this.account(path, -chargedBytes(file));
  }

  fsync(path: string, done: DiskCallback, file = this.tree.file(path)): void {
    const count = file.dirtyCount;
    this.queue((failed) => {
      if (failed) this.failSync(path, file, count);
      else file.sync(count);
      done(failed ? new SystemError('EIO', path) : undefined);
    }, path);
  }

  rename(from: string, to: string, done: DiskCallback): void {
    if (!this.tree.link(from)) this.tree.get(from);
    this.queue((failed) => {
      if (failed) return done(new SystemError('EIO', from));
      try {
        this.completeRename(from, to);
      } catch (error) {
        return done(error as SystemError);
      }
      done();
    }, from);
  }

  fsyncNow(path: string): void {
    const file = this.tree.file(path);
    if (!this.deviceOf(path).faults.has('failing')) return file.sync(file.dirtyCount);
    this.failSync(path, file, file.dirtyCount);
    throw new SystemError('EIO', path);
  }

  private failSync(path: string, file: File, count: number): void {
    file.discardDirty(count);
    const { failedBy } = this.deviceOf(path);
    this.lane.cause = withReason(this.lane.cause, failedBy);
    const { failedSyncs } = this;
    if (count === 0 || !failedBy || file.isDisposable || failedSyncs.size >= MAX_FAILED_SYNCS)
      return;
    const fault = { lane: failedBy.lane, sequence: failedBy.sequence };
    failedSyncs.getOrInsertComputed(path, () => ({ path, timeUs: this.lane.now, fault }));
  }

  renameNow(from: string, to: string): void {
    if (this.deviceOf(from).faults.has('failing')) throw new SystemError('EIO', from);
    this.completeRename(from, to);
  }

  private completeRename(from: string, to: string): void {
    const isReplacing = this.fileAt(to) !== undefined;
    this.tree.rename(from, to);

    // ext4 flushes the delayed blocks of a file that replaces another.
    const file = this.fileAt(to);
    if (isReplacing && file?.isDelayed) file.writeBackBy(this.lane.now);

    this.noteStatusChange(to);
    this.deviceOf(from).faults.noteRename(this.lane.now);
  }

  /** Replaces the content of a file from outside the host: at once, durably, and despite any fault. */
  replaceSynced(path: string, text: string): void {
    const file = this.tree.file(path);
    const bytes = encodeUtf8(text);
    this.used += bytes.length - file.size;
    file.write({ kind: 'size', size: 0 });
    file.write({ kind: 'data', offset: 0, bytes });
    file.sync(file.dirtyCount);
  }

  /** Adds a file of the disk image, already synced. */
  place(path: string, bytes: Uint8Array, executable: boolean): void {
    const isSystem = SYSTEM_PATH.test(path);
    this.tree.mkdir(parentOf(path), true);
    this.tree.place(path, new ImageFile(bytes, executable, isSystem));
    if (!isSystem) this.used += bytes.length;
    else if (this.systemBytes === 0) {
      this.systemBytes = SYSTEM_BYTES;
      this.used += SYSTEM_BYTES;
    }
  }

  /** Bind-mounts a directory of the disk image at another path, unless that path exists. */
  mount(path: string, source: string): void {
    if (this.tree.find(path)) return;
    this.tree.mkdir(parentOf(path), true);
    this.tree.place(path, this.tree.directory(source));
  }

  /** Whether a power loss at this time, which must be near, would find an append that can tear. */
  canTearAt(timeUs: number): boolean {
    const deviceOf = this.devicesOfFiles();
    return [...this.tree.files()].some(([, file]) => {
      if (!(file instanceof File) || file.isDisposable || file.dirtyCount === 0) return false;

      const { busyUntil, faults } = deviceOf(file);
      const maySyncFirst = this.lane.now < busyUntil && busyUntil <= timeUs;
      const { count } = file.writtenBack(faults.stalledSinceUs ?? timeUs);
      return !maySyncFirst && count < file.dirtyCount && !file.findTearObstacle();
    });
  }

  /**
   * Power loss: data that are neither synced nor written back may be lost, and pending operations never complete.
   * Returns the names of the files that lose data, the most recently changed first, and with `tears`, what became
   * of each file's unsynced writes. Disposable files do not count.
   */
  crash(tears = false, dropsUnsynced = false): { damaged: string[]; fileTears: FileTear[] } {
    this.powerEpoch++;
    for (const device of [this.root, ...this.mounts.values()]) {
      device.waiting = [];
      device.busyUntil = 0;
    }
    this.used = this.systemBytes;

    const keepsNone = dropsUnsynced || this.options.isolated === true;
    const draw = survivorDraw(this.losses, { keepsNone, tears });
    const damaged: [string, File][] = [];
    const fileTears: FileTear[] = [];
    const deviceOf = this.devicesOfFiles();

    const loses = (name: string, file: File) => {
      const { count } = file.writtenBack(deviceOf(file).faults.stalledSinceUs ?? this.lane.now);
      const { hasLost, tear } = file.losePower(file.isDelayed ? () => 0 : draw, count, tears);
      if (tear && !file.isDisposable) fileTears.push({ file: name, outcome: tear });
      return hasLost;
    };

    for (const [name, file] of this.tree.files()) {
      if (file instanceof File && loses(name, file) && !file.isDisposable)
        damaged.push([name, file]);
      this.used += chargedBytes(file);
    }

    damaged.sort(([, a], [, b]) => b.modifiedMs - a.modifiedMs);
    return { damaged: damaged.map(([name]) => name), fileTears };
  }

  /** Queues an operation on the device that holds `path`, and calls `complete` when it finishes. */
  queue(complete: (failed: boolean) => void, path = '/'): void {
    const device = this.deviceOf(path);
    if (device.faults.has('hung')) {
      device.waiting.push(() => this.queue(complete, path));
      return;
    }

    const { powerEpoch } = this;
    const takesUs = device.faults.drawOperationUs(this.options.fsync, this.durations);
    device.busyUntil = Math.max(device.busyUntil, this.lane.now) + takesUs;
    this.lane.at(device.busyUntil, () => {
      if (powerEpoch !== this.powerEpoch) return;
      if (device.faults.has('hung')) device.waiting.push(() => this.queue(complete, path));
      else complete(device.faults.has('failing'));
    });
  }

  private account(path: string, bytes: number): void {
    this.used += bytes;
    this.deviceOf(path).faults.charge(bytes);
  }
}

function healthyDevice(): Device {
  return { faults: new DeviceFaults(), busyUntil: 0, waiting: [] };
}

function chargedBytes(file: File | ImageFile): number {
  return file.isSystem ? 0 : file.size;
}
