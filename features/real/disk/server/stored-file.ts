/** A file of an isolated disk: the simulator's rules for unsynced data, with the content in blobs. */

import type { FileWrite } from '../../../../core/simulator/host/disk/content.ts';
import { VolatileFile } from '../../../../core/simulator/host/disk/volatile-file.ts';
import type { TearOutcome } from '../../../../core/simulator/host/records/torn-writes.ts';
import type { Snapshot, StoredContent } from './stored-content.ts';

/** Unsynced data can take memory. Beyond this much in one file, the older half of its writes is written back early. */
const MAX_UNSYNCED_BYTES = 256 * 1_024 * 1_024;

export class StoredFile extends VolatileFile<Snapshot> {
  /** Counts all writes, so that an fsync can tell which of them came after its start. */
  writeCount = 0;
  /** The length of each of the latest writes, which include all unsynced ones. */
  private readonly writeLengths: number[] = [];
  private bytesInWrites = 0;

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
