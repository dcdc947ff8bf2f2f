/**
 * Decides when changes of names become durable, by the rules of ext4 or by the promises of POSIX.
 *
 * ext4 has one journal, and commits it as a whole. So one time, `committedUs`, divides the changes that survive a power
 * failure from those that may not. It moves on at the fsync of any directory, at the fsync of a file whose inode has
 * changed since the last commit, and with the commit interval:
 *
 *     create tmp, write tmp, fsync tmp, rename tmp to f, power loss  ->  tmp exists, and f is the old file
 *
 * POSIX promises less: an fsync of a directory covers only the names in it. Under those rules `committedUs` is still
 * tracked, so that a report can say what ext4 would have kept.
 */

import type { FileSystemRules } from '../../../../core/result/result.ts';
import { dueTimeUs, type WriteBack } from '../../../../core/simulator/host/disk/write-back.ts';
import { SECOND } from '../../../../core/simulator/kernel/time.ts';
import type { Inode } from './inode.ts';
import { type NameChange, withPrerequisites } from './name-change.ts';

/** The default of ext4's mount option `commit`. */
const COMMIT_INTERVAL_US = 5 * SECOND;
/** A commit that comes sooner after the start of a write-back may overtake it. */
const WRITE_BACK_TAKES_US = 50_000;
/** Enough to put any two events in order. */
const LEAST_STEP_US = 0.001;

/** A write-back that `auto_da_alloc` has started. */
interface Flush {
  readonly inode: Inode;
  readonly writeCount: number;
  readonly atUs: number;
}

export class Journal {
  /** ext4 has committed everything up to this time. */
  committedUs = 0;
  /** The changes that are not durable yet, oldest first. */
  private changes: NameChange[] = [];
  private flushes: Flush[] = [];
  /** When each directory that has not been synced since was last changed. */
  private readonly unsyncedDirectories = new Map<Inode, number>();
  private readonly writeBackUs: number;
  private lastStampUs = 0;

  /** @param onEnded called for each change once it can no longer be undone */
  constructor(
    private readonly settings: {
      readonly fileSystem?: FileSystemRules | undefined;
      readonly writeBack?: WriteBack | undefined;
    },
    private readonly clockUs: () => number,
    private readonly onEnded: (change: NameChange) => void,
  ) {
    this.writeBackUs = dueTimeUs(0, settings.writeBack);
  }

  get pending(): readonly NameChange[] {
    return this.changes;
  }

  /** Whether some directory has changed since its last fsync, and ext4 has (or has not) committed its latest change. */
  hasUnsyncedDirectory({ isCommitted }: { isCommitted: boolean }): boolean {
    return [...this.unsyncedDirectories].some(
      ([{ links }, changedUs]) => links > 0 && changedUs <= this.committedUs === isCommitted,
    );
  }

  /** The present time. It never repeats. */
  stamp(): number {
    this.lastStampUs = Math.max(this.lastStampUs + LEAST_STEP_US, this.clockUs());
    return this.lastStampUs;
  }

  record(change: NameChange): void {
    // A simulated disk undoes no change of names.
    if (this.settings.fileSystem) this.changes.push(change);
    else this.onEnded(change);

    for (const { place } of change.entries)
      this.unsyncedDirectories.set(place.directory, change.atUs);
  }

  /**
   * ext4's `auto_da_alloc` starts to write a file that replaces another, by a rename or by a truncation to zero. It does
   * not wait for the result, so the data is safe only with a commit that comes after the write has ended.
   *
   * It does so only for a file with delayed blocks, which a preallocated or recycled one need not have.
   */
  startFlush(inode: Inode): void {
    const { file } = inode;
    if (!file?.blocks.hasDelayedBlocks) return;

    const atUs = this.stamp();
    file.startWriteBack(atUs);
    inode.markLayoutChanged(atUs);
    this.flushes.push({ inode, writeCount: file.writeCount, atUs });
  }

  /** Completes an fsync that was called at `calledUs`. `isDataOnly` is set for an fdatasync. */
  sync(inode: Inode, calledUs: number, isDataOnly: boolean): void {
    const changedUs = isDataOnly ? inode.layoutChangedUs : inode.journalledUs;
    if (inode.entries || changedUs > this.committedUs)
      this.commit(calledUs, calledUs - WRITE_BACK_TAKES_US);
    if (!inode.entries) return;

    if (this.unsyncedDirectories.get(inode)! < calledUs) this.unsyncedDirectories.delete(inode);
    if (this.settings.fileSystem !== 'posix') return;
    const isCovered = ({ atUs, entries }: NameChange) =>
      atUs < calledUs && entries.some(({ place }) => place.directory === inode);
    this.keep(withPrerequisites(this.changes, isCovered));
  }

  /** Makes durable what is old enough at this time. At worst, a change has waited for a whole commit interval. */
  age(timeUs: number): void {
    this.commit(timeUs - Math.min(COMMIT_INTERVAL_US, this.writeBackUs));
    this.writeBack(timeUs - this.writeBackUs);
  }

  /** Makes everything up to this time durable, under any rules. */
  writeBack(upToUs: number): void {
    this.commit(upToUs);
    this.keepUpTo(upToUs);
    for (const [directory, changedUs] of this.unsyncedDirectories)
      if (changedUs <= upToUs) this.unsyncedDirectories.delete(directory);
  }

  commit(upToUs: number, flushedUs = upToUs): void {
    const { fileSystem } = this.settings;
    this.committedUs = Math.max(this.committedUs, upToUs);
    if (fileSystem !== 'posix') this.keepUpTo(upToUs);

    for (const { inode, writeCount } of takeUpTo(this.flushes, flushedUs)) {
      if (inode.links === 0 && inode.pendingChanges === 0) continue;
      const file = inode.file!;
      file.flushedCount = writeCount;
      if (fileSystem === 'ext4') file.sync(file.dirtyCountAt(writeCount));
    }
  }

  keep(kept: ReadonlySet<NameChange>): void {
    this.changes = this.changes.filter((change) => !kept.has(change));
    for (const change of kept) this.onEnded(change);
  }

  /** Ends a power failure: the disk now holds exactly what reads see. */
  reset(): void {
    this.flushes = [];
    this.writeBack(this.stamp());
  }

  private keepUpTo(timeUs: number): void {
    for (const change of takeUpTo(this.changes, timeUs)) this.onEnded(change);
  }
}

/** Removes the items up to this time from a list that is in order, and returns them. */
function takeUpTo<T extends { readonly atUs: number }>(items: T[], timeUs: number): T[] {
  const firstLater = items.findIndex(({ atUs }) => atUs > timeUs);
  return items.splice(0, firstLater < 0 ? items.length : firstLater);
}
