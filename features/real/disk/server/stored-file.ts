/** A file of an isolated disk: the simulator's rules for unsynced data, with the content in blobs. */

import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { VolatileFile } from '../../../../core/simulator/host/disk/volatile-file.ts';
import type { TearOutcome } from '../../../../core/simulator/host/records/torn-writes.ts';
import type { Snapshot, StoredContent } from './stored-content.ts';

/** Unsynced data can take memory. Beyond this much in one file, the older half of its writes is written back early. */
const MAX_UNSYNCED_BYTES = 256 * 1_024 * 1_024;

const PAGE_BYTES = 4_096;

export class StoredFile extends VolatileFile<Snapshot> {
  /** Counts all writes, so that an fsync can tell which of them came after its start. */
  writeCount = 0;
  /** The length of each of the latest writes, which include all unsynced ones. */
  private readonly writeLengths: number[] = [];
  private bytesInWrites = 0;
  /** Set if the last write has ended with the rest of a page. */
  private filledPageEnd: number | undefined;

  constructor(readonly content: StoredContent) {
    super(content);
  }

  override write(write: FileWrite, dueUs: number): void {
    super.write(write, dueUs);
    this.writeCount++;

    const length = write.kind === 'data' ? write.bytes.length : 0;
    this.writeLengths.push(length);
    this.bytesInWrites += length;
    this.forgetSyncedWrites();
  }

  /**
   * Writes what the kernel has passed on. If a `write` call begins inside a page that is not cached, the kernel sends
   * the rest of that page on its own. The two parts are joined again here, since `torn` must halve the whole record.
   */
  writeFromKernel(write: FileWrite, dueUs: number): void {
    const isSecondPart = write.kind === 'data' && write.offset === this.filledPageEnd;
    this.write(write, dueUs);
    this.filledPageEnd = pageEndFilledBy(write);
    if (!isSecondPart || this.dirtyCount < 2) return;

    this.joinLastWrites();
    this.writeCount--;
    this.writeLengths.push(this.writeLengths.pop()! + this.writeLengths.pop()!);
  }

  /** Writes the older half back if the file has too much unsynced data. */
  limitUnsyncedData(): void {
    if (this.bytesInWrites > MAX_UNSYNCED_BYTES) this.sync(Math.ceil(this.dirtyCount / 2));
  }

  /** How many of the unsynced writes were made when `writeCount` had this value. */
  dirtyCountAt(writeCount: number): number {
    return Math.max(0, this.dirtyCount - (this.writeCount - writeCount));
  }

  /** A power failure. `lostBytes` counts the bytes that read differently afterwards. */
  cut(
    draw: (max: number) => number,
    writtenBack: number,
    tears: boolean,
  ): { lostBytes: number; tear: TearOutcome | undefined } {
    this.content.revertedBytes = 0;
    const { tear } = this.losePower(draw, writtenBack, tears);
    return { lostBytes: this.content.revertedBytes, tear };
  }

  private forgetSyncedWrites(): void {
    const syncedCount = this.writeLengths.length - this.dirtyCount;
    for (const length of this.writeLengths.splice(0, syncedCount)) this.bytesInWrites -= length;
  }
}

function pageEndFilledBy(write: FileWrite): number | undefined {
  if (write.kind !== 'data' || write.bytes.length >= PAGE_BYTES) return undefined;
  const end = write.offset + write.bytes.length;
  return end % PAGE_BYTES === 0 ? end : undefined;
}
