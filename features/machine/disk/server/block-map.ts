/**
 * Which pages of a file have a block on ext4.
 *
 * ext4 allocates late. The first write to a page only notes a *delayed* block, and the write-back allocates it. A block
 * from `fallocate` is never delayed, but reads as zeros until the write-back marks it as written. So either way, it is
 * the first write-back of a page that changes the map, in the transaction that is open at that time.
 */

import { type Extent, Extents, wholePages } from './extents.ts';

export const WHOLE_FILE: Extent = { start: 0, end: Infinity };

export class BlockMap {
  private readonly withData = new Extents();
  /** The pages with data whose first write-back has not begun. */
  private readonly unwritten = new Extents();
  private readonly preallocated = new Extents();

  get hasDelayedBlocks(): boolean {
    return this.unwritten.all.some((pages) => this.preallocated.missingBytes(pages) > 0);
  }

  isChangedByWriteBack(range: Extent): boolean {
    return this.unwritten.within(range).length > 0;
  }

  /** Returns the pages that get their first data. */
  write(range: Extent): Extent[] {
    const newPages = this.withData.gaps(wholePages(range));
    for (const pages of newPages) {
      this.withData.add(pages);
      this.unwritten.add(pages);
    }
    return newPages;
  }

  writeBack(pages: Extent): void {
    this.unwritten.remove(pages);
  }

  preallocate(range: Extent): void {
    this.preallocated.add(wholePages(range));
  }

  /** Frees the blocks past this size, including preallocated ones. */
  truncate(size: number): void {
    const { end } = wholePages({ start: 0, end: size });
    for (const pages of [this.withData, this.unwritten, this.preallocated]) pages.clip(end);
  }

  /** Sets what a power failure has left of these pages. */
  restore(pages: Extent, hasData: boolean): void {
    if (hasData) this.withData.add(pages);
    else this.withData.remove(pages);
  }
}
