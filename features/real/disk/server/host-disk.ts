/** The isolated disk of one host: its files, their space and write-back, its faults and its power. */

import { constants } from 'node:fs';
import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { DeviceFaults, type DiskFault } from '../../../../core/simulator/host/disk/faults.ts';
import { survivorDraw } from '../../../../core/simulator/host/disk/volatile-file.ts';
import { dueTimeUs } from '../../../../core/simulator/host/disk/write-back.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import type { CutOutcome, ServerSettings } from '../protocol.ts';
import type { BlobStore } from './blob-store.ts';
import { CallError } from './call-error.ts';
import type { Extent } from './extents.ts';
import type { Inode } from './inode.ts';
import { NameTree } from './name-tree.ts';
import { chunksOf, StoredContent } from './stored-content.ts';
import { StoredFile } from './stored-file.ts';
import { SyncQueue } from './sync-queue.ts';

/** What a `slow` fault multiplies on a disk whose fsync takes no time. */
const SLOWED_FSYNC_US = 2_000;

export class HostDisk {
  readonly names = new NameTree((inode) => this.free(inode));
  readonly faults = new DeviceFaults();
  readonly queue: SyncQueue;
  /** Called at the next write, once. */
  onNextWrite: (() => void) | undefined;
  /** Every file with unsynced data is among them. */
  private readonly dirtyFiles = new Set<StoredFile>();
  private readonly losses: RandomStream;
  private usedBytes = 0;

  constructor(
    host: string,
    private readonly settings: Pick<ServerSettings, 'seed' | 'disk'>,
    private readonly store: BlobStore,
  ) {
    const { seed, disk } = settings;
    const durations = new RandomStream(seed, `${host}/disk/fsync`);
    this.queue = new SyncQueue(this.faults, () => {
      const isInstantButSlow = disk.fsync === 0 && this.faults.has('slow');
      return this.faults.drawOperationUs(
        isInstantButSlow ? SLOWED_FSYNC_US : disk.fsync,
        durations,
      );
    });
    this.losses = new RandomStream(seed, `${host}/disk/power-loss`);
  }

  get totalBytes(): number {
    return this.settings.disk.capacityBytes;
  }

  get freeBytes(): number {
    return Math.max(0, this.faults.freeBytes ?? this.totalBytes - this.usedBytes);
  }

  createInode(mode: number): Inode {
    const inode = this.names.create(mode);
    if ((mode & constants.S_IFMT) === constants.S_IFREG)
      inode.file = new StoredFile(new StoredContent(this.store));
    return inode;
  }

  /** Returns how many bytes have fitted. The caller must not change `bytes` afterwards. */
  write(inode: Inode, offset: number, bytes: Uint8Array): number {
    this.reportWrite();
    const length = this.fittingLength(inode, { start: offset, end: offset + bytes.length });
    if (length === 0) throw new CallError('ENOSPC');

    this.change(inode, { kind: 'data', offset, bytes: bytes.subarray(0, length) });
    return length;
  }

  resize(inode: Inode, size: number): void {
    if (size !== inode.size) this.change(inode, { kind: 'size', size });
  }

  hasRoomFor(inode: Inode, range: Extent): boolean {
    return inode.file!.content.allocated.missingBytes(range) <= this.freeBytes;
  }

  /** Reserves space, so that later writes to the range succeed on a full disk. */
  allocate(inode: Inode, range: Extent): void {
    if (!this.hasRoomFor(inode, range)) throw new CallError('ENOSPC');
    this.charging(inode, () => inode.file!.content.allocated.add(range));
  }

  /** Overwrites the data in the range with zeros. Their space stays in use. */
  zero(inode: Inode, { start, end }: Extent): void {
    const { allocated } = inode.file!.content;
    const ranges = allocated.within({ start, end: Math.min(end, inode.size) });
    for (const chunk of ranges.flatMap(chunksOf)) {
      const bytes = new Uint8Array(chunk.end - chunk.start);
      this.change(inode, { kind: 'data', offset: chunk.start, bytes });
    }
  }

  setFault(fault: DiskFault | undefined, id: string | undefined): void {
    const failedSinceUs = this.faults.set(fault, id, nowUs());
    if (failedSinceUs !== undefined)
      for (const file of this.dirtyFiles) file.missWriteBack(failedSinceUs, nowUs());
    this.queue.advance();
  }

  /** Makes all data due now. A hung or failing disk still takes nothing. */
  writeBackNow(): void {
    for (const file of this.dirtyFiles) file.writeBackBy(nowUs());
    this.writeBackDueData();
  }

  /** Call regularly. A power failure would keep these data anyway, but until now they have taken memory. */
  writeBackDueData(): void {
    for (const file of this.dirtyFiles) {
      const count = this.writtenBackCount(file);
      if (count > 0) file.sync(count);
      if (file.dirtyCount === 0) this.dirtyFiles.delete(file);
    }
  }

  /** A power failure. */
  cut(tears: boolean): CutOutcome & { readonly changed: readonly Inode[] } {
    const draw = survivorDraw(this.losses, { isIsolated: true, tears });
    const newestFirst = [...this.names.pathsOfFiles()].sort(([a], [b]) =>
      Number(b.modifiedNs - a.modifiedNs),
    );

    const cuts = newestFirst.map(([inode, path]) => {
      const file = inode.file!;
      const sizeBefore = file.size;
      const outcome = this.charging(inode, () =>
        file.cut(draw, this.writtenBackCount(file), tears),
      );
      return { inode, path, ...outcome, isResized: file.size !== sizeBefore };
    });
    const damaged = cuts.filter(({ lostBytes }) => lostBytes > 0);
    const changed = cuts.filter(({ lostBytes, isResized }) => lostBytes > 0 || isResized);

    return {
      changed: changed.map(({ inode }) => inode),
      losses: damaged.map(({ path, lostBytes }) => ({ path, lostBytes })),
      tears: cuts.flatMap(({ path, tear }) => (tear ? { file: path, outcome: tear } : [])),
    };
  }

  private writtenBackCount(file: StoredFile): number {
    return file.writtenBack(this.faults.stalledSinceUs ?? nowUs()).count;
  }

  private reportWrite(): void {
    this.onNextWrite?.();
    this.onNextWrite = undefined;
  }

  /** How much of the range can be written before the free space is used up. */
  private fittingLength(inode: Inode, range: Extent): number {
    let { freeBytes } = this;
    for (const { start, end } of inode.file!.content.allocated.gaps(range)) {
      if (end - start > freeBytes) return start + freeBytes - range.start;
      freeBytes -= end - start;
    }
    return range.end - range.start;
  }

  private change(inode: Inode, write: FileWrite): void {
    const file = inode.file!;
    this.charging(inode, () =>
      file.writeFromKernel(write, dueTimeUs(nowUs(), this.settings.disk.writeBack)),
    );
    file.limitUnsyncedData();
    this.dirtyFiles.add(file);
    inode.markModified();
  }

  /** Accounts for the space that `work` takes or gives back. */
  private charging<T>(inode: Inode, work: () => T): T {
    const bytesBefore = inode.allocatedBytes;
    const result = work();
    this.charge(inode.allocatedBytes - bytesBefore);
    return result;
  }

  private charge(bytes: number): void {
    this.usedBytes += bytes;
    this.faults.charge(bytes);
  }

  private free({ file, allocatedBytes }: Inode): void {
    if (!file) return;
    this.charge(-allocatedBytes);
    this.dirtyFiles.delete(file);
    file.content.remove();
  }
}

function nowUs(): number {
  return performance.now() * 1_000;
}
