/**
 * The two contents of a file (see volatile-file.ts in the simulator), kept in blobs instead of memory.
 *
 * One blob holds what reads see. The content on disk is a snapshot of it, which stores only the ranges in which the
 * two may differ: before the cached content changes a range, it saves the old bytes in the snapshot's blob. So a write
 * of 100 bytes to a preallocated log of 64 MB copies 100 bytes, and a power failure copies them back.
 */

import type {
  CachedContent,
  Content,
  FileWrite,
} from '../../../../core/simulator/host/disk/content.ts';
import type { BlobStore } from './blob-store.ts';
import { type Extent, Extents, PAGE_BYTES, wholePages } from './extents.ts';

const CHUNK_BYTES = 1_024 * 1_024;

export class StoredContent implements CachedContent<Snapshot> {
  size = 0;
  /** The ranges that take space. The rest are holes. */
  readonly allocated = new Extents();
  /** What the last `revertTo` has changed. Bytes past the end count as zeros, so a lost preallocation is none. */
  reverted = { bytes: 0, pages: new Extents() };
  private readonly blob: number;
  private readonly snapshotBlob: number;
  private snapshot: Snapshot | undefined;

  constructor(private readonly store: BlobStore) {
    this.blob = store.newBlob();
    this.snapshotBlob = store.newBlob();
  }

  apply(write: FileWrite): void {
    if (write.kind === 'size') {
      this.snapshot?.preserve({ start: write.size, end: this.size });
      return this.resize(write.size);
    }

    const range = rangeOf(write);
    this.snapshot?.preserve(range);
    this.store.write(this.blob, write.offset, write.bytes);
    this.allocated.add(range);
    this.size = Math.max(this.size, range.end);
  }

  read(offset = 0, length = this.size): Buffer {
    const bytes = zerosFor(offset, length, this.size);
    this.store.read(this.blob, offset, bytes);
    return bytes;
  }

  upTo(size: number): Snapshot {
    this.snapshot = new Snapshot(this, size, this.store, this.snapshotBlob);
    return this.snapshot;
  }

  release(): void {
    this.snapshot = undefined;
  }

  revertTo(snapshot: Snapshot): void {
    this.reverted = { bytes: 0, pages: new Extents() };

    for (const { start, end } of snapshot.ownRanges().flatMap(chunksOf)) {
      const durable = snapshot.read(start, end - start);
      const cached = this.read(start, end - start);
      if (durable.equals(cached)) continue;

      this.noteDifferences({ start, end }, cached, durable);
      this.store.write(this.blob, start, durable);
      this.allocated.add(rangeOf({ offset: start, bytes: durable }));
    }

    this.release();
    this.resize(snapshot.size);
  }

  remove(): void {
    this.store.remove(this.blob);
    this.store.remove(this.snapshotBlob);
  }

  private noteDifferences(range: Extent, cached: Buffer, durable: Buffer): void {
    for (let page = wholePages(range).start; page < range.end; page += PAGE_BYTES) {
      const [start, end] = [Math.max(0, page - range.start), page + PAGE_BYTES - range.start];
      const count = countDifferences(cached.subarray(start, end), durable.subarray(start, end));
      this.reverted.bytes += count;
      if (count > 0) this.reverted.pages.add({ start: page, end: page + PAGE_BYTES });
    }
  }

  private resize(size: number): void {
    // A blob reads as zeros past its end, so it need not grow.
    if (size < this.size) {
      this.store.truncate(this.blob, size);
      this.allocated.clip(size);
    }
    this.size = size;
  }
}

/** A byte comes from the source if it is not `detached`. Else it comes from the blob if it is `saved`, or is zero. */
export class Snapshot implements Content {
  private readonly detached = new Extents();
  private readonly saved = new Extents();

  constructor(
    private readonly source: StoredContent,
    public size: number,
    private readonly store: BlobStore,
    private readonly blob: number,
  ) {
    this.detached.add(from(size));
  }

  /** Call before the source changes this range. */
  preserve(range: Extent): void {
    for (const shared of this.detached.gaps(range)) {
      // Only what takes space is copied, so that truncating a huge sparse file is quick.
      for (const chunk of this.source.allocated.within(shared).flatMap(chunksOf)) {
        const bytes = this.source.read(chunk.start, chunk.end - chunk.start);
        this.apply({ kind: 'data', offset: chunk.start, bytes });
      }
      this.detached.add(shared);
    }
  }

  apply(write: FileWrite): void {
    if (write.kind === 'size') {
      this.size = write.size;
      this.detached.add(from(write.size));
      return this.saved.clip(write.size);
    }

    const range = rangeOf(write);
    this.store.write(this.blob, write.offset, write.bytes);
    this.detached.add(range);
    this.saved.add(range);
    this.size = Math.max(this.size, range.end);
  }

  read(offset = 0, length = this.size): Buffer {
    const bytes = zerosFor(offset, length, this.size);
    const range = rangeOf({ offset, bytes });

    for (const { start, end } of this.detached.gaps(range))
      bytes.set(this.source.read(start, end - start), start - offset);
    for (const { start, end } of this.saved.within(range))
      this.store.read(this.blob, start, bytes.subarray(start - offset, end - offset));
    return bytes;
  }

  /** The ranges that may differ from the source. Where both have a hole, they do not. */
  ownRanges(): Extent[] {
    const zeroed = this.detached.all
      .flatMap((range) => this.saved.gaps(range))
      .flatMap((range) => this.source.allocated.within(range));
    return [...this.saved.all, ...zeroed];
  }
}

function from(start: number): Extent {
  return { start, end: Number.MAX_SAFE_INTEGER };
}

function rangeOf({ offset, bytes }: { offset: number; bytes: Uint8Array }): Extent {
  return { start: offset, end: offset + bytes.length };
}

/** A buffer for a read, cut off at the end of the content. */
function zerosFor(offset: number, length: number, size: number): Buffer {
  return Buffer.alloc(Math.max(0, Math.min(length, size - offset)));
}

export function chunksOf({ start, end }: Extent): Extent[] {
  return Array.from({ length: Math.ceil((end - start) / CHUNK_BYTES) }, (_, index) => ({
    start: start + index * CHUNK_BYTES,
    end: Math.min(end, start + (index + 1) * CHUNK_BYTES),
  }));
}

/** The shorter one is padded with zeros. */
function countDifferences(one: Uint8Array, other: Uint8Array): number {
  const length = Math.max(one.length, other.length);
  const [a, b] = [Buffer.concat([one], length), Buffer.concat([other], length)];
  if (a.equals(b)) return 0;

  let count = 0;
  for (let at = 0; at < length; at++) if (a[at] !== b[at]) count++;
  return count;
}
