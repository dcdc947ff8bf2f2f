/** A file of an isolated disk: the simulator's unsynced data, with the content in blobs, and pages as ext4 has them. */

import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { VolatileFile } from '../../../../core/simulator/host/disk/volatile-file.ts';
import type { TearOutcome } from '../../../../core/simulator/host/records/torn-writes.ts';
import { BlockMap, WHOLE_FILE } from './block-map.ts';
import { type Extent, Extents, PAGE_BYTES, wholePages } from './extents.ts';
import type { Snapshot, StoredContent } from './stored-content.ts';
import {
  type Draw,
  type Survival,
  survivingWrites,
  type UnsyncedWrite,
} from './surviving-writes.ts';

/** Unsynced data can take memory. Beyond this much in one file, the older half of its writes is written back early. */
const MAX_UNSYNCED_BYTES = 256 * 1_024 * 1_024;
/** The parts of one call follow each other at once. A later write must not be written back with an earlier one. */
const MAX_GAP_IN_WRITE_US = 1_000_000;

interface WriteRecord extends Omit<UnsyncedWrite, 'write'> {
  /** Empty for a truncation. */
  readonly range: Extent;
  readonly isAppend: boolean;
  readonly syncedPages: Extent[];
  flushedUs?: number;
}

export interface FileCut {
  /** How many bytes read differently afterwards. */
  readonly lostBytes: number;
  readonly lostPages: readonly Extent[];
  readonly tear: TearOutcome | undefined;
}

export class StoredFile extends VolatileFile<Snapshot> {
  /** Counts all writes, so that an fsync can tell which of them came after its start. */
  writeCount = 0;
  /** ext4 has written this many of them by itself, because the file has replaced another. */
  flushedCount = 0;
  /** Set if writes have been made durable only to save memory, and no fsync has covered them since. */
  wasWrittenBackEarly = false;
  /** The latest writes, which include all unsynced ones. */
  private readonly records: WriteRecord[] = [];
  private bytesInWrites = 0;
  private lastSyncedResizeUs = 0;
  private readonly blockMap = new BlockMap();
  /** Set if the last write has ended with the rest of a page. */
  private filledPageEnd: number | undefined;

  constructor(readonly content: StoredContent) {
    super(content);
  }

  get unsyncedTimesUs(): number[] {
    return this.unsyncedRecords.map(({ atUs }) => atUs);
  }

  /** The time of the last unsynced write of which some pages were synced, or else 0. */
  get syncedUs(): number {
    return this.unsyncedRecords.findLast(({ syncedPages }) => syncedPages.length > 0)?.atUs ?? 0;
  }

  /** When the latest truncation that is on the disk was made, or else 0. */
  get durableResizeUs(): number {
    this.forgetSyncedWrites();
    return this.lastSyncedResizeUs;
  }

  get blocks(): BlockMap {
    this.forgetSyncedWrites();
    return this.blockMap;
  }

  get hasFailedSync(): boolean {
    return this.hasLost;
  }

  override write(write: FileWrite, dueUs: number, atUs = 0): void {
    const { dirtyCount, size } = this;
    super.write(write, dueUs);
    this.writeCount++;
    this.wasWrittenBackEarly ||= this.dirtyCount <= dirtyCount;

    const range = rangeOf(write);
    const newPages = write.kind === 'data' ? this.blockMap.write(range) : [];
    const changesLayout = this.size !== size || newPages.length > 0;
    const isAppend = range.start >= size;
    this.records.push({ range, isAppend, atUs, newPages, changesLayout, syncedPages: [] });
    this.bytesInWrites += lengthOf(range);
    this.forgetSyncedWrites();
  }

  /**
   * Writes what the kernel has passed on, and returns whether that has changed the size or the map of blocks.
   *
   * If a `write` call begins inside a page that is not cached, the kernel sends the rest of that page on its own. The
   * two parts are joined again here, since `torn` must halve the whole record.
   */
  writeFromKernel(write: FileWrite, dueUs: number, atUs = 0): boolean {
    const isAtOnce = atUs - (this.records.at(-1)?.atUs ?? 0) <= MAX_GAP_IN_WRITE_US;
    const isSecondPart = isAtOnce && write.kind === 'data' && write.offset === this.filledPageEnd;
    this.write(write, dueUs, atUs);
    this.filledPageEnd = pageEndFilledBy(write);

    const { changesLayout } = this.records.at(-1)!;
    if (isSecondPart && this.dirtyCount >= 2 && this.records.at(-2)!.syncedPages.length === 0)
      this.joinParts();
    return changesLayout;
  }

  /** Allocates the blocks of all unsynced writes, without waiting for their data. */
  startWriteBack(atUs: number): void {
    this.blockMap.writeBack(WHOLE_FILE);
    for (const record of this.unsyncedRecords) record.flushedUs ??= atUs;
  }

  /** Writes the older half back if the file has too much unsynced data. */
  limitUnsyncedData(): void {
    if (this.bytesInWrites <= MAX_UNSYNCED_BYTES) return;
    this.sync(Math.ceil(this.dirtyCount / 2));
    this.wasWrittenBackEarly = true;
  }

  /** How many of the unsynced writes were made when `writeCount` had this value. */
  dirtyCountAt(writeCount: number): number {
    return Math.max(0, this.dirtyCount - (this.writeCount - writeCount));
  }

  /** Whether the first `count` unsynced writes have no data outside these pages. */
  liesWithin(count: number, { start, end }: Extent): boolean {
    return this.unsyncedRecords
      .slice(0, count)
      .every(({ range }) => lengthOf(range) === 0 || (range.start >= start && range.end <= end));
  }

  /** Makes only some pages of the first `count` unsynced writes durable, and the truncations among them. */
  syncPages(count: number, pages: Extent): void {
    if (this.liesWithin(count, pages)) return this.sync(count);

    this.blockMap.writeBack(pages);
    // This limits the length of the list, which each such call has to scan.
    this.separateDurable();
    for (const { range, syncedPages } of this.unsyncedRecords.slice(0, count))
      if (range.start < pages.end && range.end > pages.start) syncedPages.push(pages);
  }

  /** A failed fsync drops the data of the first `count` unsynced writes, but neither synced pages nor truncations. */
  discardPages(count: number): void {
    this.separateDurable();
    const durable = this.durable!;
    const unsynced = this.withRecords(this.dirty).slice(0, count);
    const survival = { committedUs: Infinity, fileSystem: 'posix', choice: 'least' } as const;

    for (const write of survivingWrites(unsynced, durable.size, survival)) durable.apply(write);
    this.discardDirty(count);
  }

  /** Whether ext4 would keep all unsynced writes, with its journal committed up to this time. */
  isSafeOnExt4(committedUs: number): boolean {
    const unflushed = this.unsyncedRecords.slice(this.dirtyCountAt(this.flushedCount));
    const isCommittedResize = ({ range, atUs }: WriteRecord) =>
      lengthOf(range) === 0 && atUs <= committedUs;
    return !this.hasLost && unflushed.every(isCommittedResize);
  }

  /** Whether the last unsynced write is an append that can tear, but is too short to tear by pages. */
  endsWithShortAppend(): boolean {
    if (this.dirtyCount === 0 || this.findTearObstacle()) return false;
    const { range, isAppend, syncedPages } = this.records.at(-1)!;
    return isAppend && lengthOf(range) <= PAGE_BYTES && syncedPages.length === 0;
  }

  /** A power failure that keeps a prefix of the writes, as on a simulated disk. */
  cut(draw: Draw, writtenBack: number, tears: boolean): FileCut {
    return this.measureLoss(() => this.losePower(draw, writtenBack, tears).tear);
  }

  /** A power failure that treats each page by itself. */
  cutByPages(survival: Survival): FileCut {
    const mayTear = survival.choice !== 'least' && this.dirtyCount > 0;
    // The fixed outcome keeps a single overwritten page whole.
    const obstacle =
      mayTear && survival.choice === 'disorder' ? this.findTearObstacle() : undefined;

    return this.measureLoss(() => {
      this.crashKeeping((writes, sizeOnDisk) =>
        survivingWrites(this.withRecords(writes), sizeOnDisk, survival),
      );
      if (!mayTear) return undefined;
      return obstacle && this.content.reverted.bytes === 0 ? obstacle : 'torn';
    });
  }

  private get unsyncedRecords(): WriteRecord[] {
    return this.records.slice(this.records.length - this.dirtyCount);
  }

  private withRecords(unsynced: readonly FileWrite[]): UnsyncedWrite[] {
    return this.unsyncedRecords.map((record, index) => ({ ...record, write: unsynced[index]! }));
  }

  private measureLoss(losePower: () => TearOutcome | undefined): FileCut {
    const { content } = this;
    content.reverted = { bytes: 0, pages: new Extents() };
    const newPages = new Extents();
    for (const pages of this.unsyncedRecords.flatMap((record) => record.newPages))
      newPages.add(pages);
    const tear = losePower();

    const { bytes, pages } = content.reverted;
    this.remapPages(pages, newPages);
    this.wasWrittenBackEarly = false;
    return { lostBytes: bytes, lostPages: pages.all, tear };
  }

  /** A page that has lost writes still has its block, unless they were its first. */
  private remapPages(reverted: Extents, newPages: Extents): void {
    this.forgetSyncedWrites();
    for (const pages of reverted.all.flatMap((extent) => newPages.within(extent)))
      this.blockMap.restore(pages, false);
    this.blockMap.restore(
      { ...WHOLE_FILE, start: wholePages({ start: 0, end: this.size }).end },
      false,
    );

    for (const { start, end } of reverted.within({ start: 0, end: this.size })) {
      for (let page = start; page < end; page += PAGE_BYTES) {
        const hasData = this.read(page, PAGE_BYTES).some((byte) => byte !== 0);
        if (hasData) this.blockMap.restore({ start: page, end: page + PAGE_BYTES }, true);
      }
    }
  }

  private joinParts(): void {
    this.joinLastWrites();
    this.writeCount--;

    const [first, second] = this.records.splice(-2) as [WriteRecord, WriteRecord];
    this.records.push({
      ...second,
      isAppend: first.isAppend,
      range: { start: first.range.start, end: second.range.end },
      newPages: [...first.newPages, ...second.newPages],
      changesLayout: first.changesLayout || second.changesLayout,
    });
  }

  private forgetSyncedWrites(): void {
    const syncedCount = this.records.length - this.dirtyCount;
    for (const { range, atUs, newPages } of this.records.splice(0, syncedCount)) {
      for (const pages of newPages) this.blockMap.writeBack(pages);
      this.bytesInWrites -= lengthOf(range);
      if (lengthOf(range) === 0) this.lastSyncedResizeUs = atUs;
    }
  }
}

function rangeOf(write: FileWrite): Extent {
  if (write.kind === 'size') return { start: write.size, end: write.size };
  return { start: write.offset, end: write.offset + write.bytes.length };
}

function lengthOf({ start, end }: Extent): number {
  return end - start;
}

function pageEndFilledBy(write: FileWrite): number | undefined {
  if (write.kind !== 'data' || write.bytes.length >= PAGE_BYTES) return undefined;
  const end = write.offset + write.bytes.length;
  return end % PAGE_BYTES === 0 ? end : undefined;
}
