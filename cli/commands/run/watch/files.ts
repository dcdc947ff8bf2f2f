/** Watches the files that a run has read, and reports changes after a quiet period. */

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, resolve, sep } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import { isDynamicPattern } from 'tinyglobby';
import { looksLikeOutput } from '../../../../core/base/output/marks.ts';
import { unique } from '../../../../core/base/util/lists.ts';
import { isInside, toPosixPath } from '../../../../core/base/util/paths.ts';
import { isInKeptRun, KEPT_RUN_MARKER } from '../../../../core/scenario/kept-run-marker.ts';
import type { WatchList } from './round.ts';

/** Changes are batched, since an editor can save several files at once. */
const DEBOUNCE_MS = 50;

export const NO_FILES: WatchList = {
  files: [],
  code: [],
  codeDirectories: [],
  isCodeReloadable: false,
  conf: { directories: [], names: [] },
  inputDirectories: [],
  writableFiles: [],
  isIncomplete: false,
};

export class WatchedFiles {
  private readonly watcher: FSWatcher;
  private readonly changed = new Set<string>();
  private files: ReadonlySet<string> = new Set();
  private readonly roots: readonly string[];
  private list = NO_FILES;
  private hasAddedOrRemovedCode = false;
  private timer: NodeJS.Timeout | undefined;

  /** `paths` are the command line's path arguments. New scenario files in those folders also count as changes. */
  constructor(
    paths: readonly string[],
    private readonly onChange: (files: readonly string[]) => void,
  ) {
    this.roots = (paths.length === 0 ? ['.'] : paths).map(rootOf);
    // A path that does not exist yet can only be watched from above.
    this.watcher = watch(unique(this.roots.map(nearestExisting)), {
      ignoreInitial: true,
      ignorePermissionErrors: true,
      ignored: (path) => !this.isWatched(resolve(path)),
    });
    this.watcher.on('all', (event, path) => this.onFileEvent(resolve(path), event === 'change'));
    this.watcher.on('error', (error) =>
      process.stderr.write(`cannot watch all files: ${(error as Error).message}\n`),
    );
  }

  /** After an error the earlier files stay watched, since the fix may be in one that could not be loaded. */
  setFiles(list: WatchList): void {
    this.list = list.isIncomplete ? joinLists(this.list, list) : list;

    const paths = [...this.list.files, ...this.directories];
    const unwatched = paths.filter((path) => !this.files.has(path));
    this.files = new Set(paths);
    this.watcher.add(unwatched);
  }

  get count(): number {
    return this.list.files.length;
  }

  /**
   * Whether the changes of code since the last call need a new process. Node remembers which file an import names, so
   * a new or a removed file always does.
   */
  takeNeedForNewProcess(): boolean {
    const isNeeded = this.hasAddedOrRemovedCode || !this.list.isCodeReloadable;
    this.hasAddedOrRemovedCode = false;
    return isNeeded;
  }

  private get directories(): string[] {
    const { codeDirectories, conf, inputDirectories } = this.list;
    return [...codeDirectories, ...conf.directories, ...inputDirectories];
  }

  ready(): Promise<void> {
    return new Promise((done) => this.watcher.once('ready', done));
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.watcher.close();
  }

  isCode(path: string): boolean {
    const { code, codeDirectories } = this.list;
    if (code.includes(path)) return true;
    return (
      /\.[cm]?[jt]s$/.test(path) && codeDirectories.some((directory) => isInside(path, directory))
    );
  }

  /** Whether a real program may have made the last change of this file. */
  mayBeWrittenByRun(path: string, runEndEpochMs: number): boolean {
    if (!this.list.writableFiles.includes(path)) return false;

    // Unlike the time of modification, `ctime` also shows a rename. A removal shows in the directory.
    return statSync(nearestExisting(path)).ctimeMs <= runEndEpochMs;
  }

  /** A volume may be the whole project, in which Quorate's own outputs appear too. */
  private isInInputDirectory(path: string): boolean {
    return (
      this.list.inputDirectories.some((directory) => isInside(path, directory)) &&
      !statSync(path, { throwIfNoEntry: false })?.isDirectory() &&
      !existsSync(resolve(dirname(path), KEPT_RUN_MARKER)) &&
      !looksLikeOutput(path)
    );
  }

  private isConf(path: string): boolean {
    const { directories, names } = this.list.conf;
    return (
      names.includes(basename(path)) && directories.some((directory) => isInside(path, directory))
    );
  }

  /**
   * Accepts the wanted paths, their ancestors (which the watcher passes through to reach them), and whatever is below a
   * root or a listed directory, except hidden entries and `node_modules`.
   */
  private isWatched(path: string): boolean {
    if ([...this.roots, ...this.files].some((wanted) => isInside(wanted, path))) return true;
    // Test only the segments below the watched directory, which may itself be inside a hidden directory.
    return [...this.roots, ...this.directories].some(
      (directory) =>
        isInside(path, directory) && !path.slice(directory.length).split(sep).some(isSkipped),
    );
  }

  private onFileEvent(path: string, isEdit: boolean): void {
    const mayBeInput =
      /\.ya?ml$/i.test(path) ||
      this.isCode(path) ||
      this.isConf(path) ||
      this.isInInputDirectory(path);
    if (!this.files.has(path) && (!mayBeInput || isInKeptRun(path))) return;

    this.changed.add(path);
    if (!isEdit && this.isCode(path)) this.hasAddedOrRemovedCode = true;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      const changed = [...this.changed];
      this.changed.clear();
      this.onChange(changed);
    }, DEBOUNCE_MS);
  }
}

function joinLists(earlier: WatchList, latest: WatchList): WatchList {
  const join = (pick: (list: WatchList) => readonly string[]) =>
    unique([...pick(earlier), ...pick(latest)]);
  return {
    files: join(({ files }) => files),
    code: join(({ code }) => code),
    codeDirectories: join(({ codeDirectories }) => codeDirectories),
    isCodeReloadable: earlier.isCodeReloadable && latest.isCodeReloadable,
    conf: {
      directories: join(({ conf }) => conf.directories),
      names: join(({ conf }) => conf.names),
    },
    inputDirectories: join(({ inputDirectories }) => inputDirectories),
    writableFiles: join(({ writableFiles }) => writableFiles),
    isIncomplete: latest.isIncomplete,
  };
}

/** The path itself, or the folder in which a glob begins. */
function rootOf(path: string): string {
  if (existsSync(path)) return resolve(path);
  let root = toPosixPath(path);
  while (root !== dirname(root) && (isDynamicPattern(root) || root.includes('{')))
    root = dirname(root);
  return resolve(root);
}

function nearestExisting(path: string): string {
  return existsSync(path) || dirname(path) === path ? path : nearestExisting(dirname(path));
}

function isSkipped(name: string): boolean {
  return name === 'node_modules' || name.startsWith('.');
}
