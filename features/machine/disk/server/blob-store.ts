/** Keeps the contents of files in an ordinary directory. Nothing is synced there, since it ends with the run. */

import {
  closeSync,
  constants,
  ftruncateSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';

/** For all stores of the process. Well below the usual limit of 1024 descriptors. */
const MAX_OPEN_BLOBS = 512;

/** A blob is a sparse file that is known by a number. One that was never written reads as zeros. */
export class BlobStore {
  /** The oldest comes first. */
  private readonly descriptors = new Map<number, number>();
  private blobCount = 0;

  /** @param storeCount how many stores the process has */
  constructor(
    private readonly directory: string,
    private readonly storeCount = 1,
  ) {}

  newBlob(): number {
    return ++this.blobCount;
  }

  /** Leaves the part of `target` that lies past the end of the blob as it is. */
  read(blob: number, offset: number, target: Uint8Array): void {
    for (let done = 0; done < target.length;) {
      const count = readSync(this.open(blob), target, done, target.length - done, offset + done);
      if (count === 0) return;
      done += count;
    }
  }

  write(blob: number, offset: number, bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length;)
      done += writeSync(this.open(blob), bytes, done, bytes.length - done, offset + done);
  }

  truncate(blob: number, size: number): void {
    ftruncateSync(this.open(blob), size);
  }

  remove(blob: number): void {
    this.close(blob);
    rmSync(this.pathOf(blob), { force: true });
  }

  private open(blob: number): number {
    const known = this.descriptors.get(blob);
    if (known !== undefined) return known;

    const [oldest] = this.descriptors.keys();
    if (this.descriptors.size >= MAX_OPEN_BLOBS / this.storeCount) this.close(oldest!);
    const descriptor = openSync(this.pathOf(blob), constants.O_RDWR | constants.O_CREAT, 0o600);
    this.descriptors.set(blob, descriptor);
    return descriptor;
  }

  private close(blob: number): void {
    const descriptor = this.descriptors.get(blob);
    if (descriptor !== undefined) closeSync(descriptor);
    this.descriptors.delete(blob);
  }

  private pathOf(blob: number): string {
    return join(this.directory, `${blob}`);
  }
}
