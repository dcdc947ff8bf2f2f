/** Why an image cannot be read. The store adds the image's name. */

export class BadImage extends Error {}

/** Generous for a database, and small enough to stop an archive that expands without end. */
export const IMAGE_LIMITS = { gibibytes: 20, entries: 1_000_000, documentMebibytes: 8 };

/** Counts what an archive, or all layers of an image, expand to. */
export class SizeBudget {
  private bytes = 0;
  private entries = 0;

  /** Call before the entry is written. @throws BadImage */
  spend(entryBytes: number): void {
    const { gibibytes, entries } = IMAGE_LIMITS;
    this.bytes += entryBytes;
    if (this.bytes > gibibytes * 2 ** 30) throw new BadImage(`it has more than ${gibibytes} GiB`);
    if (++this.entries > entries) throw new BadImage(`it has more than ${entries} files`);
  }
}
