/** A file of a simulated host. Its content is in memory, and volatile-file.ts says what a power loss leaves of it. */

import type { ByteSource, PageStore } from '../../kernel/page-store.ts';
import { fitsInLastPage, PagedContent } from './content.ts';
import { VolatileFile } from './volatile-file.ts';

/** Files up to this size cache their decoded text, because many processes read the same configuration. */
const MAX_CACHED_TEXT_BYTES = 65_536;

const utf8 = new TextDecoder();

export class File extends VolatileFile<PagedContent> {
  declare protected readonly cached: PagedContent;
  owner = 'root';
  group = 'root';
  mode = 0o644;
  /** True for an OS binary, `/etc/passwd` or `/etc/group`, whose own size does not count towards disk usage. */
  isSystem = false;
  /** True for the output of a daemon, and for a file that its writer has passed to `markDisposable`. */
  isDisposable = false;
  /** True if a power loss keeps none of its writes that are still to be written back. */
  isDelayed = false;
  modifiedMs = 0;
  /** How many times processes have it open. */
  holders = 0;
  /** True if it was removed while open, so that its space is not free yet. */
  isRemoved = false;
  /** True once a part of it has left memory. Reading all of it at once may then take too much. */
  isEvicted = false;
  private cachedText: { readonly changes: number; readonly text: string } | undefined;
  /** When processes have written their output to it, and its size until then. Both ascend. */
  private readonly outputMarks: { readonly timeUs: number; readonly size: number }[] = [];

  /** @param bytes initial content, already on disk; must not be modified */
  constructor(bytes?: Uint8Array) {
    const content = new PagedContent();
    if (bytes) content.apply({ kind: 'data', offset: 0, bytes });
    super(content);
  }

  get executable(): boolean {
    return (this.mode & 0o111) !== 0;
  }

  set executable(isExecutable: boolean) {
    this.mode = isExecutable ? this.mode | 0o111 : this.mode & ~0o111;
  }

  readText(): string {
    if (this.cachedText?.changes === this.changes) return this.cachedText.text;
    const text = utf8.decode(this.read());
    this.cachedText =
      this.size > MAX_CACHED_TEXT_BYTES ? undefined : { changes: this.changes, text };
    return text;
  }

  /** Keeps only the tail of a long file in memory. As with Linux's cache, what leaves memory is written back first. */
  evict(store: PageStore): void {
    if (!this.cached.evict(store)) return;
    this.isEvicted = true;
    this.sync(this.dirtyCount);
  }

  /** The current content, which is read only on demand. */
  snapshot(): ByteSource {
    const copy = this.cached.upTo(this.size);
    const { size } = copy;
    return { length: size, subarray: (start = 0, end = size) => copy.read(start, end - start) };
  }

  /** Call before appending the output of a process. */
  markOutput(timeUs: number): void {
    const { outputMarks: marks, size } = this;
    // A truncation or a power loss has removed that output.
    while (marks.length > 0 && marks.at(-1)!.size >= size) marks.pop();
    if (marks.at(-1)?.timeUs !== timeUs) marks.push({ timeUs, size });
  }

  /** How many of its bytes precede the output of this time and later. */
  sizeBefore(timeUs: number): number {
    const firstNew = this.outputMarks.findLastIndex((mark) => mark.timeUs < timeUs) + 1;
    return Math.min(this.outputMarks[firstNew]?.size ?? this.size, this.size);
  }

  /** The content after a power loss that keeps only the first `kept` unsynced writes. */
  readSynced(kept = 0): Uint8Array {
    if (!this.durable) return this.cached.read(0, this.sizeAfter(kept));
    if (kept === 0) return this.durable.read();
    const content = this.durable.upTo(this.durable.size);
    for (const write of this.dirty.slice(0, kept)) content.apply(write);
    return content.read();
  }

  /** Whether {@link write} would keep the very bytes of an append of this length. */
  keepsAppended(length: number): boolean {
    return this.durable !== undefined || !fitsInLastPage(this.size, length);
  }
}
