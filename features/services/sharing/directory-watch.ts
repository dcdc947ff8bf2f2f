/** Notices the files through which overlapping runs may have met in the working directories of their programs. */

import { existsSync, type FSWatcher, watch } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isInside } from '../../../core/base/util/paths.ts';
import { KEPT_RUN_MARKER } from '../../../core/scenario/kept-run-marker.ts';
import { statusOf } from '../../machine/images/root-paths.ts';
import {
  hasLogName,
  isOwnOutput,
  isUnwatched,
  mayHoldData,
  projectDirectories,
} from '../outside-data/outside-files.ts';

/** Per working directory. Each takes one of the user's inotify watches, of which there may be only 8,192. */
const MAX_ENTRIES = 5_000;

export class DirectoryWatch {
  private readonly sinceEpochMs = Date.now();
  private readonly roots = new Set<string>();
  private readonly watchers = new Map<string, FSWatcher>();
  private readonly changedPaths = new Set<string>();

  /** @param keptLogs the absolute path of the directory in which Quorate keeps the runs */
  constructor(private readonly keptLogs: string | undefined) {}

  /** Returns false if the directory cannot be watched. */
  add(root: string): boolean {
    if (this.roots.has(root)) return true;
    try {
      for (const directory of projectDirectories(root, MAX_ENTRIES))
        this.watchers.getOrInsertComputed(directory, () => this.startWatcher(directory));
    } catch {
      return false;
    }

    this.roots.add(root);
    return true;
  }

  /**
   * The first changed path that a run may have depended on. No access time shows that a program has only tested
   * whether a file exists, so the one exception is a log that nobody has read.
   */
  findSharedPath(): string | undefined {
    return this.changedPaths.values().find((path) => {
      if (this.belongsToLogs(path)) return false;

      const status = statusOf(path);
      // Such as a lock that is gone again, a socket, or a new directory, whose content is not watched.
      if (!status?.isFile()) return true;

      const file = { path, status, isHarmlessIfUnread: hasLogName(path) };
      return !isOwnOutput(status) && mayHoldData(file, this.sinceEpochMs);
    });
  }

  close(): void {
    for (const watcher of this.watchers.values()) watcher.close();
  }

  private startWatcher(directory: string): FSWatcher {
    const onChange = (_event: string, name: string | null) => {
      const path = join(directory, name ?? '');
      if (!isUnwatched(basename(path))) this.changedPaths.add(path);
    };
    return watch(directory, { persistent: false }, onChange).on('error', () =>
      this.changedPaths.add(directory),
    );
  }

  /** Includes the directories above the logs, which Quorate may have had to create. */
  private belongsToLogs(path: string): boolean {
    const { keptLogs } = this;
    if (keptLogs === undefined) return false;
    if (isInside(keptLogs, path)) return true;

    // The logs may go to the working directory itself, so only the directories of runs are Quorate's own.
    return dirname(path) === keptLogs && existsSync(join(path, KEPT_RUN_MARKER));
  }
}
