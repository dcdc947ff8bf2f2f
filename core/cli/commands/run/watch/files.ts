/** Watches the files that a run has read, and reports changes after a quiet period. */

import { existsSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { type FSWatcher, watch } from 'chokidar';
import type { WatchList } from './round.ts';

/** Changes are batched, since an editor can save several files at once. */
const DEBOUNCE_MS = 50;

export class WatchedFiles {
  private readonly watcher: FSWatcher;
  private readonly changed = new Set<string>();
  private files: ReadonlySet<string> = new Set();
  private codeFolders: readonly string[] = [];
  private timer: NodeJS.Timeout | undefined;

  /** `paths` are the command line's path arguments. New scenario files in those folders also count as changes. */
  constructor(
    paths: readonly string[],
    private readonly onChange: (files: readonly string[]) => void,
  ) {
    const roots = (paths.length === 0 ? ['.'] : paths).map((path) => resolve(path));
    this.watcher = watch(roots.filter(existsSync), {
      ignoreInitial: true,
      ignored: (path) =>
        /(^|[/\\])(node_modules|\.[^/\\.][^/\\]*)([/\\]|$)/.test(belowRoot(path, roots)),
    });
    this.watcher.on('all', (_, path) => this.onFileEvent(resolve(path)));
  }

  setFiles({ files, codeFolders }: WatchList): void {
    const fresh = [...files, ...codeFolders].filter((file) => !this.files.has(file));
    this.files = new Set([...files, ...codeFolders]);
    this.codeFolders = codeFolders;
    this.watcher.add(fresh);
  }

  get count(): number {
    return this.files.size - this.codeFolders.length;
  }

  ready(): Promise<void> {
    return new Promise((done) => this.watcher.once('ready', done));
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.watcher.close();
  }

  private onFileEvent(path: string): void {
    const isCode = /\.[cm]?[jt]s$/.test(path);
    const ofPlugin = isCode && this.codeFolders.some((folder) => path.startsWith(folder + sep));
    if (!this.files.has(path) && !/\.ya?ml$/i.test(path) && !ofPlugin) return;
    this.changed.add(path);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      const changed = [...this.changed];
      this.changed.clear();
      this.onChange(changed);
    }, DEBOUNCE_MS);
  }
}

/** Returns the path relative to its watched root, so that a hidden folder above the root does not exclude it. */
function belowRoot(path: string, roots: readonly string[]): string {
  const root = roots.find((candidate) => path.startsWith(candidate));
  return root === undefined ? '' : path.slice(root.length);
}
