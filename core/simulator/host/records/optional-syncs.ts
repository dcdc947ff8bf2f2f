/**
 * Files that a program syncs only if a configuration key says so. When the power fails, the host records whether the
 * key mattered to any of them. That is stored as a trace annotation, and not hashed.
 */

import type { Lane } from '../../kernel/lane.ts';
import type { File } from '../disk/file.ts';

export interface OptionalSync {
  /** A key that takes `true` or `false`, such as `dfs.datanode.synconclose`. */
  readonly key: string;
  /** The key's value: whether the program has synced the files. */
  readonly isSynced: boolean;
  readonly paths: readonly string[];
}

export const OPTIONAL_SYNC_TAG = 'optional-sync';

/** `protected`: the sync came before the write-back would have. `lost`: without the sync, a file was cut short. */
export type SyncEffect = 'protected' | 'lost';

interface RecentFile extends Omit<OptionalSync, 'paths'> {
  /** When the file is on the disk even without a sync. */
  readonly dueUs: number;
}

interface Disk {
  readonly dueUs: number;
  fileAt(path: string): File | undefined;
}

export class OptionalSyncs {
  /** The oldest comes first. */
  private readonly recent = new Map<File, RecentFile>();

  constructor(
    private readonly lane: Lane,
    private readonly disk: Disk,
  ) {}

  add({ key, isSynced, paths }: OptionalSync): void {
    this.forgetWrittenBack();
    for (const path of paths) {
      const file = this.disk.fileAt(path);
      if (!file) continue;
      this.recent.delete(file);
      this.recent.set(file, { key, isSynced, dueUs: this.disk.dueUs });
    }
  }

  /** Calls `crash`, and records what it has done to the files. */
  during<T>(crash: () => T): T {
    this.forgetWrittenBack();
    const before = [...this.recent].map(([file, sync]) => ({ ...sync, file, size: file.size }));
    this.recent.clear();
    const result = crash();
    for (const { key, isSynced, file, size } of before) {
      if (!isSynced && file.size === size) continue;
      const effect: SyncEffect = isSynced ? 'protected' : 'lost';
      const words = [OPTIONAL_SYNC_TAG, key, effect];
      this.lane.annotateOnce(words.join(' '), words);
    }
    return result;
  }

  private forgetWrittenBack(): void {
    for (const [file, { dueUs }] of this.recent) {
      if (dueUs > this.lane.now) return;
      this.recent.delete(file);
    }
  }
}
