/**
 * A file with two contents: the page cache, which reads see, and the disk, which a power loss leaves behind. Killing a
 * process loses nothing, because the cache belongs to the host.
 *
 * The cache equals the disk plus an ordered list of unsynced writes. A power loss (`crash`) keeps everything that was
 * synced, and a prefix of that list which the seed picks. The next write may be torn, at a multiple of 512 bytes:
 *
 *     append A, fsync, append B, append C, power loss  ->  A, AB or ABC, perhaps with a part of the next write
 *
 * C never survives without B. Always dropping all unsynced data would be simpler, but recovery code would then never
 * meet a torn record, or one that was stored but not acknowledged. The prefix includes at least the writes that are old
 * enough to have been written back (write-back.ts), so a file saved an hour ago is not lost. Only contents are at risk:
 * a completed creation, removal or rename always survives. With the fault's `torn` option, `tearLastAppend` instead
 * cuts the last append in half, if it can span two sectors, and keeps all earlier writes. The isolated disk of a real
 * service has stricter rules, and applies them through `crashKeeping`.
 *
 * An fsync takes time, and covers only the writes made before it was called. So `DiskDevice.fsync` reads `dirtyCount`
 * at the start, and passes it to `sync` at the end. Syncing the whole list would hide the bug of a program that
 * acknowledges a later write too. An fsync that is still pending at a power loss never completes.
 *
 * A failed fsync (`discardDirty`) is the one case in which disk and list no longer add up to the cache: its writes
 * leave the list without reaching the disk. Reads still see them and a second fsync can succeed, yet they are gone
 * after a power loss.
 *
 * As long as the disk holds a prefix of the cache, as with a log, only sizes are stored. `separateDurable` makes the
 * second copy, and must run before any write that is not an append, which would otherwise alter synced bytes. `sync`
 * drops the copy once the list is empty, unless `hasLost` is set: that would make the discarded writes durable.
 */

import { assert } from '../../kernel/assert.ts';
import type { RandomStream } from '../../kernel/random.ts';
import type { TearObstacle, TearOutcome } from '../records/torn-writes.ts';
import type { CachedContent, Content, FileWrite } from './content.ts';
import { NEVER_US } from './write-back.ts';

export const SECTOR_BYTES = 512;
const MAX_DIRTY = 1_000;

export interface PowerLoss {
  readonly hasLost: boolean;
  /** Set if the power loss was to tear a write, and the file had unsynced writes. */
  readonly tear?: TearOutcome;
}

/**
 * Returns the `draw` for {@link VolatileFile.losePower}. Each seed normally keeps another part of the unsynced writes.
 * Real runs are too slow to try many seeds, so an isolated disk keeps none, unless it is to tear one. A simulation of
 * the same cluster does likewise, so that the two can be compared, and so does the fault's `drop-unsynced` option.
 */
export function survivorDraw(
  random: RandomStream,
  { keepsNone, tears }: { keepsNone: boolean; tears: boolean },
): (max: number) => number {
  return (max) => (keepsNone && !tears ? 0 : random.int(0, max));
}

/** `Copy` is the type of the second content. */
export class VolatileFile<Copy extends Content> {
  /** The number of synced bytes. Valid only while `durable` is unset. */
  private durableSize: number;
  /** The content on disk. Unset while it is a prefix of the cached content, as in an append-only file. */
  protected durable: Copy | undefined;
  /** True after a failed fsync, which marks pages clean although their data never reached the disk. */
  protected hasLost = false;
  /** The unsynced writes. Used only while `durable` is set. */
  protected dirty: FileWrite[] = [];
  /** While `durable` is unset: the file size after each unsynced append, or `~size` for a no-op truncate. */
  private sizes: number[] = [];
  /** For each unsynced write: the time at which it is written back, unless an earlier one still waits. */
  private dueUs: number[] = [];
  /** A counter that is incremented whenever the content changes. */
  changes = 0;
  /** Like `changes`, but also for the content on disk, and not for bytes that are only added at the end. */
  rewrites = 0;
  /** How many power losses have kept only a part of a write. */
  tornWrites = 0;

  /** @param cached the initial content, which is already on disk */
  constructor(protected readonly cached: CachedContent<Copy>) {
    this.durableSize = cached.size;
  }

  get size(): number {
    return this.cached.size;
  }

  read(offset?: number, length?: number): Uint8Array {
    return this.cached.read(offset, length);
  }

  /** While `durable` is unset: the size after the first `count` unsynced writes. */
  protected sizeAfter(count: number): number {
    const last = this.sizes[Math.min(count, this.sizes.length) - 1];
    if (last === undefined) return this.durableSize;
    return last < 0 ? ~last : last;
  }

  /** How many of the unsynced writes have been written back by this time, and when the next one is due. */
  writtenBack(timeUs: number): { readonly count: number; readonly nextUs: number } {
    const firstPending = this.dueUs.findIndex((dueUs) => dueUs > timeUs);
    const count = firstPending < 0 ? this.dueUs.length : firstPending;
    return { count, nextUs: this.dueUs[count] ?? NEVER_US };
  }

  /** Makes all unsynced writes due at this time at the latest. */
  writeBackBy(timeUs: number): void {
    this.dueUs = this.dueUs.map((dueUs) => Math.min(dueUs, timeUs));
  }

  /** The writes that were due in this period met a failing disk, and nothing tries them again. */
  missWriteBack(fromUs: number, toUs: number): void {
    this.dueUs = this.dueUs.map((dueUs) => (dueUs > fromUs && dueUs <= toUs ? NEVER_US : dueUs));
  }

  /** The size on disk, if what is there is the beginning of the content. */
  get syncedPrefix(): number | undefined {
    return this.durable ? undefined : this.durableSize;
  }

  write(write: FileWrite, dueUs = NEVER_US): void {
    this.changes++;
    this.dueUs.push(dueUs);
    const { size } = this.cached;
    const appends = write.kind === 'data' ? write.offset === size : write.size === size;
    if (!appends) this.separateDurable();
    this.cached.apply(write);
    if (this.durable) this.addDirty(this.durable, write);
    else this.sizes.push(write.kind === 'data' ? this.cached.size : ~size);
  }

  /** Records an unsynced write. Above `MAX_DIRTY` writes, flushes the oldest half, like Linux's write-back. */
  private addDirty(durable: Copy, write: FileWrite): void {
    this.dirty.push(write);
    if (this.dirty.length <= MAX_DIRTY || this.hasLost) return;
    this.rewrites++;
    this.dueUs.splice(0, MAX_DIRTY / 2);
    for (const old of this.dirty.splice(0, MAX_DIRTY / 2)) durable.apply(old);
  }

  /** Makes one of the last two unsynced writes. Both must have data, and the second must begin where the first ends. */
  protected joinLastWrites(): void {
    this.dueUs.pop();
    if (!this.durable) return void this.sizes.splice(-2, 1);

    const [first, second] = this.dirty.splice(-2);
    assert(first?.kind === 'data' && second?.kind === 'data', 'only writes of data are joined');
    const bytes = new Uint8Array(first.bytes.length + second.bytes.length);
    bytes.set(first.bytes);
    bytes.set(second.bytes, first.bytes.length);
    this.dirty.push({ ...first, bytes });
  }

  get dirtyCount(): number {
    return this.durable ? this.dirty.length : this.sizes.length;
  }

  sync(count: number): void {
    this.dueUs.splice(0, count);
    if (!this.durable) {
      this.durableSize = this.sizeAfter(count);
      this.sizes.splice(0, count);
      assert(this.durableSize <= this.cached.size, 'only written bytes are synced');
      return;
    }

    this.rewrites++;
    for (const write of this.dirty.splice(0, count)) this.durable.apply(write);
    if (this.dirty.length > 0 || this.hasLost) return;

    assert(this.durable.size === this.cached.size, 'a synced file has the size of its cache');
    this.cached.release?.(this.durable);
    this.durable = undefined;
    this.durableSize = this.cached.size;
  }

  /** Simulates a failed fsync: marks pages clean without writing them to disk. */
  discardDirty(count: number): void {
    this.separateDurable();
    this.hasLost = true;
    this.dirty.splice(0, count);
    this.dueUs.splice(0, count);
  }

  /** Marks the whole content as unsynced if a failed fsync has dropped a part of it. */
  redirty(): void {
    if (!this.hasLost) return;
    this.dirty.push({ kind: 'data', offset: 0, bytes: this.read() });
    this.dirty.push({ kind: 'size', size: this.size });
    this.dueUs.push(NEVER_US, NEVER_US);
  }

  /**
   * A power loss, with or without the fault's `torn` option. The first `writtenBack` unsynced writes survive it.
   * @param draw picks a number from 0 to its argument
   */
  losePower(draw: (max: number) => number, writtenBack: number, tears: boolean): PowerLoss {
    if (!tears || this.dirtyCount === writtenBack)
      return { hasLost: this.crash(draw, draw, writtenBack) };

    const { tornWrites } = this;
    const obstacle = this.findTearObstacle();
    // Despite an obstacle, the usual loss may tear a long write.
    const hasLost = this.tearLastAppend(writtenBack) || this.crash(draw, draw, writtenBack);
    return { hasLost, tear: obstacle && this.tornWrites === tornWrites ? obstacle : 'torn' };
  }

  /**
   * Simulates a power loss, and returns whether a write was lost. `keep(n)` picks how many of the n unsynced
   * writes survive. `tear(n)` picks how many of the n bytes of the first lost write survive. The first
   * `writtenBack` writes survive whatever they pick.
   */
  crash(
    keep: (writes: number) => number,
    tear: (bytes: number) => number,
    writtenBack = 0,
  ): boolean {
    this.changes++;
    this.rewrites++;

    const count = this.dirtyCount;
    // Draws for old writes too, so that a seed loses the same young data with any setting of write-back.
    const picked = count === 0 ? 0 : keep(count);
    assert(picked >= 0 && picked <= count, 'a power loss keeps a prefix of the unsynced writes');
    if (picked < count) this.separateDurable();

    const torn = this.dirty[picked];
    const kept = Math.max(picked, writtenBack);
    this.sync(kept);

    if (torn?.kind === 'data') {
      const length = survivingLength(torn, tear(torn.bytes.length), this.durable?.size ?? 0);
      if (length > 0 && kept === picked) {
        this.durable?.apply({ ...torn, bytes: torn.bytes.subarray(0, length) });
        if (length < torn.bytes.length) this.tornWrites++;
      }
    }

    this.dropCache();
    return kept < count;
  }

  /** A power loss after which the disk holds what it held, and the writes that `select` returns. */
  protected crashKeeping(
    select: (unsynced: readonly FileWrite[], sizeOnDisk: number) => readonly FileWrite[],
  ): void {
    this.changes++;
    if (this.dirtyCount > 0) {
      this.separateDurable();
      const durable = this.durable!;
      for (const write of select(this.dirty, durable.size)) durable.apply(write);
    }
    this.dropCache();
  }

  /** Simulates a power loss in the middle of the last unsynced write. Returns false unless that is an append that can tear. */
  tearLastAppend(writtenBack = 0): boolean {
    if (this.dirtyCount === writtenBack || this.findTearObstacle()) return false;

    const last = this.lastAppend()!;
    this.changes++;
    this.tornWrites++;
    this.sync(this.dirty.length - 1);
    this.durable?.apply({ ...last, bytes: last.bytes.subarray(0, last.bytes.length >> 1) });
    this.dropCache();
    return true;
  }

  /** Returns why the last unsynced write cannot tear, or undefined if it can. */
  findTearObstacle(): TearObstacle | undefined {
    const last = this.lastAppend();
    if (!last?.bytes.length) return 'not-an-append';
    if (canSpanSectors(last.offset, last.bytes.length)) return undefined;
    return last.offset === 0 ? 'in-first-sector' : 'divides-sector';
  }

  /** The last unsynced write, if it reaches the end of the file. */
  private lastAppend() {
    this.separateDurable();
    const last = this.dirty.at(-1);
    return last?.kind === 'data' && last.offset + last.bytes.length >= this.size ? last : undefined;
  }

  private dropCache(): void {
    this.dirty = [];
    this.dueUs = [];
    if (this.durable) this.cached.revertTo(this.durable);
    this.durable = undefined;
    this.durableSize = this.cached.size;
    this.hasLost = false;
  }

  /** Makes `durable` a separate copy, and converts `sizes` into `dirty` writes. */
  protected separateDurable(): void {
    this.rewrites++;
    if (this.durable) return;

    const start = this.durableSize;
    const unsynced = this.cached.read(start);
    this.durable = this.cached.upTo(start);

    let offset = start;
    for (const size of this.sizes) {
      if (size < 0) this.dirty.push({ kind: 'size', size: ~size });
      else {
        const bytes = unsynced.subarray(offset - start, size - start);
        this.dirty.push({ kind: 'data', offset, bytes });
      }
      offset = size < 0 ? ~size : size;
    }

    assert(offset === this.cached.size, 'the unsynced writes of a file add up to its size');
    this.sizes = [];
  }
}

/**
 * Rounds the surviving part of a write down to whole sectors. Where old content follows the tear, it is at a sector of
 * the file: etcd, for one, tells a torn record in its preallocated log from a corrupt one by a sector of zeros.
 */
function survivingLength(
  { offset, bytes }: Extract<FileWrite, { kind: 'data' }>,
  drawnBytes: number,
  sizeOnDisk: number,
): number {
  const length = drawnBytes - (drawnBytes % SECTOR_BYTES);
  const isInsideOldContent = length > 0 && length < bytes.length && offset + length < sizeOnDisk;
  return isInsideOldContent ? length - (offset % SECTOR_BYTES) : length;
}

/**
 * A disk writes a sector whole. Records of a log lie across two sooner or later, unless their size divides a sector,
 * but a short write at the start of a file never does.
 */
function canSpanSectors(offset: number, length: number): boolean {
  if (length > SECTOR_BYTES) return true;
  const isAligned = SECTOR_BYTES % length === 0 && offset % length === 0;
  return length > 1 && offset > 0 && !isAligned;
}
