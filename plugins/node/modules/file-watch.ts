/** `fs.watch` and `fs.watchFile`. Both poll the disk, in virtual time. */

import { EventEmitter, on } from 'node:events';
import { posix } from 'node:path';
import type { Callback, Runtime } from '../runtime/runtime.ts';
import { Stats } from './stats.ts';

const WATCH_INTERVAL_MS = 50;
/** Node's default for `watchFile`. */
const STAT_INTERVAL_MS = 5_007;

interface Options {
  readonly persistent?: boolean;
  readonly recursive?: boolean;
  readonly interval?: number;
  readonly signal?: AbortSignal;
}

/** @param fs the simulated `fs` module, whose synchronous functions are used for polling */
export function watchCalls(
  { sys, guest, loop }: Runtime,
  fs: Readonly<Record<string, Callback>>,
): Record<'watch' | 'watchFile' | 'unwatchFile' | 'watchAsIterator', unknown> {
  const statOf = (path: string) =>
    fs.statSync!(path, { throwIfNoEntry: false }) as Stats | undefined;
  const pathOf = (name: unknown) =>
    posix.resolve(sys.cwd, name instanceof URL ? name.pathname : `${name}`);

  class Watcher extends EventEmitter {
    isClosed = false;

    constructor(intervalMs: number, { persistent = true, signal }: Options, look: () => void) {
      super();

      const tick = () => {
        if (this.isClosed) return;
        loop.timer(intervalMs, tick);
        look();
      };

      loop.timer(intervalMs, tick);
      loop.keep(this, persistent);
      signal?.addEventListener('abort', () => this.close(), { once: true });
    }

    close(): void {
      if (!this.isClosed) process.nextTick(() => this.emit('close'));
      this.isClosed = true;
      this.unref();
    }

    ref(): this {
      loop.keep(this, !this.isClosed);
      return this;
    }

    unref(): this {
      loop.keep(this, false);
      return this;
    }
  }

  /** Maps each watched file name to its inode and a version that changes on every modification. */
  const snapshotOf = (path: string, recursive = false) => {
    const isFolder = statOf(path)?.isDirectory();
    const folder = isFolder ? path : posix.dirname(path);
    const names = isFolder
      ? (fs.readdirSync!(path, { recursive }) as string[])
      : [posix.basename(path)];

    const found = new Map<string, { readonly inode: number; readonly version: string }>();
    for (const name of names) {
      const stats = statOf(posix.join(folder, name));
      const changes = guest.inodeOf(posix.join(folder, name))?.changes;
      const version = stats?.isFile() ? `${changes} ${stats.mode} ${stats.mtimeMs}` : '';
      if (stats) found.set(name, { inode: stats.ino, version });
    }
    return found;
  };

  const watch = (name: unknown, ...rest: unknown[]): Watcher => {
    const [options, listener] = optionsAndListener(rest);
    fs.accessSync!(name);

    const path = pathOf(name);
    let known = snapshotOf(path, options.recursive);
    const watcher: Watcher = new Watcher(WATCH_INTERVAL_MS, options, () => {
      const before = known;
      known = snapshotOf(path, options.recursive);
      for (const file of new Set([...before.keys(), ...known.keys()])) {
        const [old, now] = [before.get(file), known.get(file)];
        if (old?.inode !== now?.inode) watcher.emit('change', 'rename', file);
        if (now?.version && old?.version !== now.version) watcher.emit('change', 'change', file);
      }
    });
    return listener ? watcher.on('change', listener) : watcher;
  };

  const watched = new Map<string, Watcher>();
  const watchFile = (name: unknown, ...rest: unknown[]): Watcher => {
    const [options, listener] = optionsAndListener(rest);
    const path = pathOf(name);
    let known = statOf(path) ?? new Stats();
    const look = () => {
      const before = known;
      known = statOf(path) ?? new Stats();
      if (JSON.stringify(known) !== JSON.stringify(before)) watcher.emit('change', known, before);
    };

    const watcher =
      watched.get(path) ?? new Watcher(options.interval ?? STAT_INTERVAL_MS, options, look);
    watched.set(path, watcher);
    return watcher.on('change', listener!);
  };

  const unwatchFile = (name: unknown, listener?: Callback): void => {
    const watcher = watched.get(pathOf(name));
    if (listener && watcher?.off('change', listener).listenerCount('change')) return;
    watcher?.close();
    watched.delete(pathOf(name));
  };

  async function* watchAsIterator(name: unknown, options: Options = {}) {
    const watcher = watch(name, options);
    try {
      for await (const [eventType, filename] of on(watcher, 'change', { signal: options.signal })) {
        yield { eventType, filename };
      }
    } finally {
      watcher.close();
    }
  }

  return { watch, watchFile, unwatchFile, watchAsIterator };
}

function optionsAndListener(values: unknown[]): [Options, Callback | undefined] {
  const listener = values.find((value) => typeof value === 'function') as Callback | undefined;
  return [values.find((value) => typeof value === 'object') ?? {}, listener];
}
