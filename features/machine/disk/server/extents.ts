/** A set of byte ranges in a file. */

/** `end` is exclusive. */
export interface Extent {
  readonly start: number;
  readonly end: number;
}

export const PAGE_BYTES = 4_096;

/** The range, extended to the pages that it touches. */
export function wholePages({ start, end }: Extent): Extent {
  return { start: start - (start % PAGE_BYTES), end: Math.ceil(end / PAGE_BYTES) * PAGE_BYTES };
}

export class Extents {
  totalBytes = 0;
  /** In order. No two overlap or touch. */
  private extents: Extent[] = [];

  get all(): readonly Extent[] {
    return this.extents;
  }

  add({ start, end }: Extent): void {
    if (start >= end) return;
    this.totalBytes += this.missingBytes({ start, end });

    const first = this.firstReaching(start);
    const merged = this.touching({ start, end });
    this.extents.splice(first, merged.length, {
      start: Math.min(start, merged[0]?.start ?? start),
      end: Math.max(end, merged.at(-1)?.end ?? end),
    });
  }

  remove({ start, end }: Extent): void {
    const touching = this.touching({ start, end });
    if (start >= end || touching.length === 0) return;

    const rest = [
      { start: touching[0]!.start, end: start },
      { start: end, end: touching.at(-1)!.end },
    ].filter((extent) => extent.start < extent.end);
    this.extents.splice(this.firstReaching(start), touching.length, ...rest);
    this.totalBytes -= bytesIn(touching) - bytesIn(rest);
  }

  /** Removes everything from `size` on. */
  clip(size: number): void {
    if ((this.extents.at(-1)?.end ?? 0) <= size) return;
    this.extents = this.within({ start: 0, end: size });
    this.totalBytes = bytesIn(this.extents);
  }

  /** The parts of the range that are in the set. */
  within(range: Extent): Extent[] {
    return this.touching(range)
      .map(({ start, end }) => ({
        start: Math.max(start, range.start),
        end: Math.min(end, range.end),
      }))
      .filter(({ start, end }) => start < end);
  }

  /** The parts of the range that are not in the set. */
  gaps(range: Extent): Extent[] {
    const present = this.within(range);
    const starts = [range.start, ...present.map(({ end }) => end)];
    return starts
      .map((start, index) => ({ start, end: present[index]?.start ?? range.end }))
      .filter(({ start, end }) => start < end);
  }

  missingBytes(range: Extent): number {
    return bytesIn(this.gaps(range));
  }

  private touching({ start, end }: Extent): Extent[] {
    const first = this.firstReaching(start);
    let after = first;
    while (after < this.extents.length && this.extents[after]!.start <= end) after++;
    return this.extents.slice(first, after);
  }

  /** The index of the first extent that ends at `position` or later. */
  private firstReaching(position: number): number {
    let [low, high] = [0, this.extents.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.extents[middle]!.end < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function bytesIn(extents: readonly Extent[]): number {
  return extents.reduce((sum, { start, end }) => sum + end - start, 0);
}
