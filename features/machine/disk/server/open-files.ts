/** The handles of the files that the processes of a host have open. */

import type { Extent } from './extents.ts';

/** A process that was not killed with its host, such as one on another host, may keep a file open for ever. */
const MAX_CLOSE_WAIT_MS = 3_000;

export class OpenFiles {
  private readonly handles = new Set<number>();
  /** By handle and thread: what a write with `O_SYNC` or `O_DSYNC` has written, until the kernel sends its fsync. */
  private readonly syncedRanges = new Map<string, Extent>();
  private lastHandle = 0;
  private lastHandleOfEarlierBoots = 0;
  private onAllClosed: (() => void) | undefined;

  get count(): number {
    return this.handles.size;
  }

  open(): number {
    this.handles.add(++this.lastHandle);
    return this.lastHandle;
  }

  close(handle: number): void {
    this.handles.delete(handle);
    if (this.handles.size === 0) this.onAllClosed?.();
  }

  /** A long write arrives in parts. */
  noteSyncedWrite(handle: number, threadId: number, { start, end }: Extent): void {
    const earlier = this.takeSyncedRange(handle, threadId) ?? { start, end };
    const range = { start: Math.min(start, earlier.start), end: Math.max(end, earlier.end) };
    this.syncedRanges.set(`${handle}/${threadId}`, range);
  }

  takeSyncedRange(handle: number, threadId: number): Extent | undefined {
    const key = `${handle}/${threadId}`;
    const range = this.syncedRanges.get(key);
    this.syncedRanges.delete(key);
    return range;
  }

  isFromEarlierBoot(handle: number): boolean {
    return handle <= this.lastHandleOfEarlierBoots;
  }

  /** Resolves when the killed processes have closed their files. The kernel has then sent all pages that they had mapped. */
  async endBoot(): Promise<void> {
    if (this.handles.size > 0) {
      const timer = setTimeout(() => this.onAllClosed!(), MAX_CLOSE_WAIT_MS);
      await new Promise<void>((resolve) => {
        this.onAllClosed = resolve;
      });
      clearTimeout(timer);
    }

    this.handles.clear();
    this.lastHandleOfEarlierBoots = this.lastHandle;
  }
}
