/** The bytes of a file, in pages. Zeros take no memory, and copies share their pages. */

import { assert } from '../../kernel/assert.ts';
import { type ByteSource, type PageStore, RESIDENT_BYTES } from '../../kernel/page-store.ts';
import { isZeros } from '../../kernel/zeros.ts';

const PAGE_BYTES = 65_536;
const MIN_PAGE_BYTES = 256;
const RESIDENT_PAGES = RESIDENT_BYTES / PAGE_BYTES;

export type FileWrite =
  | { readonly kind: 'data'; readonly offset: number; readonly bytes: Uint8Array }
  | { readonly kind: 'size'; readonly size: number };

export interface Content {
  readonly size: number;
  apply(write: FileWrite): void;
  /** Returns a copy of the range, cut off at the end of the content. */
  read(offset?: number, length?: number): Uint8Array;
}

/** The content that reads see. A file takes one copy at a time, for what is on the disk. */
export interface CachedContent<Copy extends Content> extends Content {
  /** Returns a copy of the first `size` bytes, which later writes to this content do not change. */
  upTo(size: number): Copy;
  /** Becomes equal to the copy, which is not used afterwards. */
  revertTo(copy: Copy): void;
  /** Called for a copy that is no longer needed. */
  release?(copy: Copy): void;
}

/** Whether an append of this length is copied into the last page, so that its bytes are not kept. */
export function fitsInLastPage(size: number, length: number): boolean {
  const start = size % PAGE_BYTES;
  return start > 0 && start + length <= PAGE_BYTES;
}

export class PagedContent implements CachedContent<PagedContent> {
  size = 0;
  /** Missing pages, and bytes past the end of a short page, read as zeros. */
  private pages: (ByteSource | undefined)[] = [];
  /** The only page that may be modified in place. All other pages are copy-on-write. */
  private writablePage: Uint8Array | undefined;

  /** Applies a write without copying its bytes, so the caller must not modify them afterwards. */
  apply(write: FileWrite): void {
    const position = write.kind === 'size' ? write.size : write.offset;
    assert(Number.isSafeInteger(position) && position >= 0, 'a file position is a natural number');
    if (write.kind === 'size') return this.resize(write.size);
    const { offset, bytes } = write;
    for (let done = 0; done < bytes.length;) {
      const start = (offset + done) % PAGE_BYTES;
      const length = Math.min(PAGE_BYTES - start, bytes.length - done);
      const part = length === bytes.length ? bytes : bytes.subarray(done, done + length);
      this.put(Math.floor((offset + done) / PAGE_BYTES), start, part);
      done += length;
    }
    this.size = Math.max(this.size, offset + bytes.length);
  }

  read(offset = 0, length = this.size): Uint8Array {
    const end = Math.min(offset + length, this.size);
    const copy = new Uint8Array(Math.max(0, end - offset));
    for (let at = offset - (offset % PAGE_BYTES); at < end; at += PAGE_BYTES) {
      const from = Math.max(at, offset);
      const part = this.pages[at / PAGE_BYTES]?.subarray(from - at, end - at);
      if (part?.length) copy.set(part, from - offset);
    }
    return copy;
  }

  upTo(size: number): PagedContent {
    const copy = new PagedContent();
    copy.pages = this.pages.slice();
    copy.size = this.size;
    copy.resize(size);
    this.writablePage = undefined;
    return copy;
  }

  revertTo(copy: PagedContent): void {
    this.size = copy.size;
    this.pages = copy.pages;
    this.writablePage = copy.writablePage;
  }

  /** Moves all pages but the last ones to `store`. Returns whether it has moved any. */
  evict(store: PageStore): boolean {
    let hasMoved = false;
    for (let index = this.pages.length - RESIDENT_PAGES - 1; index >= 0; index--) {
      const page = this.pages[index];
      if (page === undefined) continue;

      const stored = page instanceof Uint8Array && store.store(page);
      if (!stored) break;
      this.pages[index] = stored;
      hasMoved = true;
    }
    return hasMoved;
  }

  private put(index: number, start: number, bytes: Uint8Array): void {
    const page = this.pages[index];
    if (!page && isZeros(bytes)) return;
    if (!page && start === 0) {
      this.pages[index] = bytes;
      return;
    }

    const end = start + bytes.length;
    if (!page || page !== this.writablePage || end > page.length) {
      const wanted = Math.max(end, 2 * (page?.length ?? 0), MIN_PAGE_BYTES);
      this.writablePage = new Uint8Array(Math.min(wanted, PAGE_BYTES));
      if (page) this.writablePage.set(page.subarray());
      this.pages[index] = this.writablePage;
    }
    this.writablePage!.set(bytes, start);
  }

  private resize(size: number): void {
    const last = Math.floor(size / PAGE_BYTES);
    if (size < this.size && last < this.pages.length) {
      const tailBytes = size % PAGE_BYTES;
      this.pages.length = last + 1;
      const page = tailBytes > 0 ? this.pages[last] : undefined;
      // A DataNode replaces its last checksum with each packet, which must not copy the page.
      if (page && page === this.writablePage)
        this.writablePage.fill(0, tailBytes, this.size - last * PAGE_BYTES);
      else this.pages[last] = page?.subarray(0, tailBytes);
    }
    this.size = size;
  }
}
