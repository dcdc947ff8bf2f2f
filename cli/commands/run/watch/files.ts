/** Watches the files that a run has read, and reports changes after a quiet period. */

import { existsSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import { isDynamicPattern } from 'tinyglobby';
import { unique } from '../../../../core/base/util/lists.ts';
import { toPosixPath } from '../../../../core/base/util/paths.ts';
import { isInKeptRun } from '../../../../core/scenario/kept-run-marker.ts';
import type { WatchList } from './round.ts';

/** Changes are batched, since an editor can save several files at once. */
const DEBOUNCE_MS = 50;

export class WatchedFiles {
  private readonly watcher: FSWatcher;
  private readonly changed = new Set<string>();
  private files: ReadonlySet<string> = new Set();
  private readonly roots: readonly string[];
  private code: readonly string[] = [];
  private codeDirectories: readonly string[] = [];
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
    this.watcher.on('all', (_, path) => this.onFileEvent(resolve(path)));
    this.watcher.on('error', (error) =>
      process.stderr.write(`cannot watch all files: ${(error as Error).message}\n`),
    );
  }

  setFiles({ files, code, codeDirectories }: WatchList): void {
    const unwatched = [...files, ...codeDirectories].filter((file) => !this.files.has(file));
    this.files = new Set([...files, ...codeDirectories]);
    this.code = code;
    this.codeDirectories = codeDirectories;
    this.watcher.add(unwatched);
  }

  get count(): number {
    return this.files.size - this.codeDirectories.length;
  }

  ready(): Promise<void> {
    return new Promise((done) => this.watcher.once('ready', done));
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.watcher.close();
  }

  isCode(path: string): boolean {
    if (this.code.includes(path)) return true;
    return (
      /\.[cm]?[jt]s$/.test(path) &&
      this.codeDirectories.some((directory) => isInside(path, directory))
    );
  }

  /**
   * Accepts the wanted paths, their ancestors (which the watcher passes through to reach them), and whatever is below a
   * root or a code directory, except hidden entries and `node_modules`.
   */
  private isWatched(path: string): boolean {
    if ([...this.roots, ...this.files].some((wanted) => isInside(wanted, path))) return true;
    // Test only the segments below the watched directory, which may itself be inside a hidden directory.
    return [...this.roots, ...this.codeDirectories].some(
      (directory) =>
        isInside(path, directory) && !path.slice(directory.length).split(sep).some(isSkipped),
    );
  }

  private onFileEvent(path: string): void {
    if (!this.files.has(path) && !/\.ya?ml$/i.test(path) && !this.isCode(path)) return;
    if (!this.files.has(path) && isInKeptRun(path)) return;

    this.changed.add(path);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      const changed = [...this.changed];
      this.changed.clear();
      this.onChange(changed);
    }, DEBOUNCE_MS);
  }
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

function isInside(path: string, directory: string): boolean {
  return (
    path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep)
  );
}

function isSkipped(name: string): boolean {
  return name === 'node_modules' || name.startsWith('.');
}
