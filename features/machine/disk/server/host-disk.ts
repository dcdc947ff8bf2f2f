/** The isolated disk of one host: its files, their space and write-back, its faults and its power. */

import { constants } from 'node:fs';
import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { DeviceFaults, type DiskFault } from '../../../../core/simulator/host/disk/faults.ts';
import { dueTimeUs } from '../../../../core/simulator/host/disk/write-back.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import type { CutOutcome, ServerSettings } from '../protocol.ts';
import type { BlobStore } from './blob-store.ts';
import { WHOLE_FILE } from './block-map.ts';
import { CallError } from './call-error.ts';
import { type Extent, wholePages } from './extents.ts';
import type { Inode } from './inode.ts';
import { Journal } from './journal.ts';
import { inodesOf, type NameChange, type Place } from './name-change.ts';
import { NameTree } from './name-tree.ts';
import {
  type Damage,
  PowerFailure,
  type PowerFailureParts,
  type StaleCache,
} from './power-failure.ts';
import { chunksOf, StoredContent } from './stored-content.ts';
import { StoredFile } from './stored-file.ts';
import { SyncQueue } from './sync-queue.ts';

/** What a `slow` fault multiplies on a disk whose fsync takes no time. */
const SLOWED_FSYNC_US = 2_000;
/** The longest tick of the clock from which Linux takes the times of files. */
const TICK_US = 10_000;

export class HostDisk {
  readonly names = new NameTree({
    onChanged: (change) => this.recordChange(change),
    onUnused: (inode, isGone) => this.free(inode, isGone),
  });
  readonly faults = new DeviceFaults();
  readonly queue: SyncQueue;
  /** Called at the next write, once. */
  onNextWrite: (() => void) | undefined;
  /** While set, an fsync takes no time. */
  isQuick = false;
  /** Every file with unsynced data is among them. */
  private readonly dirtyFiles = new Set<StoredFile>();
  private readonly losses: RandomStream;
  private readonly journal: Journal;
  /** Removed files that take no space, but whose removal is not durable yet. */
  private readonly unusedInodes = new Set<Inode>();
  /** Set while everything up to this time is due, but a fault keeps the journal from being written. */
  private allDueUs: number | undefined;
  private usedBytes = 0;
  private tearCount = 0;

  constructor(
    host: string,
    private readonly settings: Pick<ServerSettings, 'seed' | 'disk'>,
    private readonly store: BlobStore,
    clockUs = () => performance.now() * 1_000,
  ) {
    const { seed, disk } = settings;
    const durations = new RandomStream(seed, `${host}/disk/fsync`);
    this.queue = new SyncQueue(this.faults, () => {
      if (this.isQuick) return 0;

      const isInstantButSlow = disk.fsync === 0 && this.faults.has('slow');
      return this.faults.drawOperationUs(
        isInstantButSlow ? SLOWED_FSYNC_US : disk.fsync,
        durations,
      );
    });
    this.losses = new RandomStream(seed, `${host}/disk/power-loss`);
    this.journal = new Journal(disk, clockUs, (change) => this.names.release(change));
  }

  get totalBytes(): number {
    return this.settings.disk.capacityBytes;
  }

  get freeBytes(): number {
    return Math.max(0, this.faults.freeBytes ?? this.totalBytes - this.usedBytes);
  }

  createInode(mode: number): Inode {
    const inode = this.names.create(mode);
    inode.markLayoutChanged(this.journal.stamp());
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
    if (size <= inode.size) inode.file!.blocks.truncate(size);
    if (size !== inode.size) this.change(inode, { kind: 'size', size });
    inode.isBeingReplaced ||= size === 0;
  }

  hasRoomFor(inode: Inode, range: Extent): boolean {
    return inode.file!.content.allocated.missingBytes(range) <= this.freeBytes;
  }

  /** Reserves space, so that later writes to the range succeed on a full disk. */
  allocate(inode: Inode, range: Extent): void {
    if (!this.hasRoomFor(inode, range)) throw new CallError('ENOSPC');
    this.charging(inode, () => inode.file!.content.allocated.add(range));
    inode.file!.blocks.preallocate(range);
    inode.markLayoutChanged(this.journal.stamp());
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
    const nowUs = this.journal.stamp();
    const failedSinceUs = this.faults.set(fault, id, nowUs);
    if (failedSinceUs !== undefined)
      for (const file of this.dirtyFiles) file.missWriteBack(failedSinceUs, nowUs);
    this.queue.advance();
  }

  /** Call when a rename has got past the device. */
  rename(from: Place, to: Place): void {
    if (to.directory.entries!.has(to.name)) this.journal.startFlush(this.names.lookUp(from));
    this.names.rename(from, to);
  }

  close(inode: Inode): void {
    // Killing the processes of a host closes their files, but a real power failure does not.
    if (inode.isBeingReplaced && !this.queue.isHalted) this.journal.startFlush(inode);
    inode.isBeingReplaced = false;
  }

  /** Call when the mode or the times have been set. */
  touch(inode: Inode): void {
    inode.journalledUs = this.journal.stamp();
  }

  /**
   * Begins an fsync, and returns the function that ends it. It covers only what came before the call. If it fails, it
   * drops those writes, as in the simulation.
   * @param range set if the fsync belongs to a write with `O_SYNC` or `O_DSYNC`
   */
  beginSync(inode: Inode, isDataOnly: boolean, range?: Extent): (hasFailed: boolean) => void {
    const { file } = inode;
    const writeCount = file?.writeCount ?? 0;
    const calledUs = this.journal.stamp();
    if (file?.blocks.isChangedByWriteBack(range ?? WHOLE_FILE)) inode.markLayoutChanged(calledUs);

    return (hasFailed) => {
      if (hasFailed) return file && this.failSync(file, file.dirtyCountAt(writeCount), range);

      this.ageJournal();
      this.journal.sync(inode, calledUs, isDataOnly);
      if (!file) return;

      const count = file.dirtyCountAt(writeCount);
      if (range && this.settings.disk.fileSystem) return file.syncPages(count, wholePages(range));
      if (count > 0) file.sync(count);
      file.wasWrittenBackEarly = false;
    };
  }

  /** Makes everything due now. A hung or failing disk still takes nothing. */
  writeBackNow(): void {
    this.allDueUs = this.journal.stamp();
    for (const file of this.dirtyFiles) file.writeBackBy(this.allDueUs);
    this.writeBackDueData();
  }

  /** Call regularly. A power failure would keep these data anyway, but until now they have taken memory. */
  writeBackDueData(): void {
    this.ageJournal();
    for (const file of this.dirtyFiles) {
      const { count } = file.writtenBack(this.workedUntilUs());
      if (count > 0) file.sync(count);
      if (file.dirtyCount === 0) this.dirtyFiles.delete(file);
    }
  }

  /** A power failure. */
  cut(tears: boolean): CutOutcome & StaleCache {
    const { fileSystem, reliesOnSyncfs = false } = this.settings.disk;
    // An unseen `syncfs` has returned even on a hung disk.
    if (reliesOnSyncfs) {
      this.journal.writeBack(this.journal.stamp());
      for (const file of this.dirtyFiles) file.sync(file.dirtyCount);
    }
    this.writeBackDueData();

    const parts: PowerFailureParts = {
      fileSystem,
      reliesOnSyncfs,
      faults: this.faults,
      names: this.names,
      journal: this.journal,
      dirtyFiles: this.dirtyFiles,
      random: this.losses,
      charging: (inode, work) => this.charging(inode, work),
      onNamed: (inode) => {
        if (this.unusedInodes.delete(inode)) this.charge(inode.allocatedBytes);
      },
    };
    return new PowerFailure(parts, tears ? this.nextTear() : 'plain').strike();
  }

  private failSync(file: StoredFile, count: number, range: Extent | undefined): void {
    if (!this.settings.disk.fileSystem) return file.discardDirty(count);
    // A failed write with `O_SYNC` has not touched other pages, so a later fsync must still find them.
    if (range && !file.liesWithin(count, wholePages(range))) return;

    file.discardPages(count);
    this.commitUpToResize(file);
  }

  /** The journal is in order, so a truncation never survives without the changes of names before it. */
  private commitUpToResize({ durableResizeUs }: StoredFile): void {
    if (durableResizeUs > this.journal.committedUs) this.journal.commit(durableResizeUs);
  }

  private nextTear(): Damage {
    const turn = this.settings.seed + this.tearCount++;
    return turn % 2 === 1 ? 'fixed-tear' : 'drawn-tear';
  }

  /** A hung or failing disk has written nothing since its fault began. */
  private workedUntilUs(): number {
    return this.faults.stalledSinceUs ?? this.journal.stamp();
  }

  private ageJournal(): void {
    const timeUs = this.workedUntilUs();
    this.journal.age(timeUs);
    if (this.allDueUs === undefined || this.allDueUs > timeUs) return;
    this.journal.writeBack(this.allDueUs);
    this.allDueUs = undefined;
  }

  private recordChange(change: Omit<NameChange, 'atUs'>): void {
    const atUs = this.journal.stamp();
    for (const inode of inodesOf(change)) inode.journalledUs = atUs;
    if (change.kind === 'rename') this.faults.noteRename(atUs);
    this.journal.record({ ...change, atUs });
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
    const atUs = this.journal.stamp();
    const dueUs = dueTimeUs(atUs, this.settings.disk.writeBack);
    const changesLayout = this.charging(inode, () => file.writeFromKernel(write, dueUs, atUs));

    // An overwrite changes only the file's time, and not even that within one tick.
    if (changesLayout) inode.markLayoutChanged(atUs);
    else if (atUs - inode.journalledUs >= TICK_US) inode.journalledUs = atUs;

    file.limitUnsyncedData();
    this.commitUpToResize(file);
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

  /** The space is free at once. The content stays as long as a power failure could undo the removal. */
  private free(inode: Inode, isGone: boolean): void {
    const { file } = inode;
    if (!file) return;
    if (!this.unusedInodes.has(inode)) this.charge(-inode.allocatedBytes);
    this.unusedInodes.add(inode);
    if (!isGone) return;

    this.unusedInodes.delete(inode);
    this.dirtyFiles.delete(file);
    file.content.remove();
  }
}
