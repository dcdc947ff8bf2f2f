/** A file, directory, symbolic link, socket or pipe of an isolated disk. */

import { constants } from 'node:fs';
import type { StoredFile } from './stored-file.ts';

const { S_IFMT, S_IFDIR } = constants;
const DIRECTORY_BYTES = 4_096;

export class Inode {
  /** The number of its names. */
  links = 0;
  /** How often the kernel has been given this inode and has not forgotten it. */
  lookups = 0;
  /** How many changes of its names a power failure could still undo. */
  pendingChanges = 0;
  /** When it last entered the journal. An fsync commits the journal only if that was after the last commit. */
  journalledUs = 0;
  /** Likewise for an fdatasync, which ignores times, modes and names: when it was created, or its size or blocks changed. */
  layoutChangedUs = 0;
  /** In the user namespace of the run, where 0 is the user who runs Quorate. */
  uid = 0;
  gid = 0;
  /** Set from a truncation to zero until the file is next closed. */
  isBeingReplaced = false;
  accessedNs = nowNs();
  modifiedNs = this.accessedNs;
  changedNs = this.accessedNs;
  /** True once the kernel may have pages that differ from the content, as after a power failure. */
  isCacheStale = false;
  /** For a directory. A name has one character for each byte, since it need not be UTF-8. */
  readonly entries: Map<string, Inode> | undefined;
  /** For a directory other than the root. */
  parent: Inode | undefined;
  /** For a symbolic link. */
  target: Buffer | undefined;
  /** For a regular file. */
  file: StoredFile | undefined;

  constructor(
    readonly id: number,
    public mode: number,
  ) {
    this.entries = (mode & S_IFMT) === S_IFDIR ? new Map() : undefined;
  }

  get size(): number {
    return this.entries ? DIRECTORY_BYTES : (this.file?.size ?? this.target?.length ?? 0);
  }

  get allocatedBytes(): number {
    return this.file?.content.allocated.totalBytes ?? 0;
  }

  /** `st_nlink`, which for a directory counts its `.` and the `..` of its subdirectories too. */
  get linkCount(): number {
    if (!this.entries || this.links === 0) return this.links;

    let count = 2;
    for (const child of this.entries.values()) if (child.entries) count++;
    return count;
  }

  markLayoutChanged(atUs: number): void {
    this.layoutChangedUs = atUs;
    this.journalledUs = atUs;
  }

  markModified(): void {
    this.modifiedNs = nowNs();
    this.changedNs = this.modifiedNs;
  }
}

export function nowNs(): bigint {
  return BigInt(Date.now()) * 1_000_000n;
}
