/**
 * A client's watches. Watches set by reads fire once; persistent watches stay until they are removed.
 * After a reconnect, the client registers them with the new server.
 */
import { Code } from '../protocol/codes.ts';
import { EventType } from '../protocol/opcodes.ts';
import type { WatchedEvent, Watcher } from './events.ts';

/** The watch tables, in the order in which they are sent to a new server. */
export const WATCH_TABLES = ['data', 'exists', 'children', 'persistent', 'recursive'] as const;
export type WatchTableName = (typeof WATCH_TABLES)[number];
const PERSISTENT_TABLES: readonly WatchTableName[] = ['persistent', 'recursive'];

/** A requested watch. An `exists` watch moves to the `data` table if the reply shows that the node exists. */
export interface Watch {
  readonly table: WatchTableName;
  readonly path: string;
  readonly watcher: Watcher;
}

/** Which watches of a path to remove. */
export type WatchKind = 'children' | 'data' | 'any';

/** A request to remove watches. */
export interface Unwatch {
  readonly path: string;
  readonly kind: WatchKind;
  /** Default: all watchers. */
  readonly watcher: Watcher | undefined;
  /** Remove the watches locally even if no server can be reached. */
  readonly local: boolean;
}

export interface RemoveResult {
  /** The result of the request. A purely local removal succeeds. */
  readonly err: number;
  /** The watchers to notify, by event type. */
  readonly toNotify: ReadonlyMap<number, ReadonlySet<Watcher>>;
}

const TABLES_TO_CHECK: Readonly<Record<WatchKind, readonly WatchTableName[]>> = {
  children: ['children', ...PERSISTENT_TABLES],
  data: ['data', 'exists', ...PERSISTENT_TABLES],
  any: WATCH_TABLES,
};
/** The tables that each kind of removal clears. Only `any` clears persistent watches, though all kinds find them. */
const TABLES_TO_CLEAR: Readonly<Record<WatchKind, readonly WatchTableName[]>> = {
  children: ['children'],
  data: ['data', 'exists'],
  any: WATCH_TABLES,
};
/** The tables of one-time watches that each type of event triggers. */
const TRIGGERED_TABLES: Readonly<Record<number, readonly WatchTableName[]>> = {
  [EventType.nodeCreated]: ['data', 'exists'],
  [EventType.nodeDataChanged]: ['data', 'exists'],
  [EventType.nodeChildrenChanged]: ['children'],
  [EventType.nodeDeleted]: ['data', 'exists', 'children'],
};
const REMOVED_EVENT: Readonly<Record<WatchTableName, number>> = {
  data: EventType.dataWatchRemoved,
  exists: EventType.dataWatchRemoved,
  children: EventType.childWatchRemoved,
  persistent: EventType.persistentWatchRemoved,
  recursive: EventType.persistentWatchRemoved,
};

export class Watches {
  readonly #tables: Readonly<Record<WatchTableName, Map<string, Set<Watcher>>>> = {
    data: new Map(),
    exists: new Map(),
    children: new Map(),
    persistent: new Map(),
    recursive: new Map(),
  };

  get isEmpty(): boolean {
    return WATCH_TABLES.every((table) => this.#tables[table].size === 0);
  }

  /** Registers a watch after its reply. On NoNode, only `exists` and persistent watches are registered. */
  register({ table, path, watcher }: Watch, err: number): void {
    if (err === Code.ok) this.#add(table === 'exists' ? 'data' : table, path, watcher);
    else if (err !== Code.noNode) return;
    else if (table === 'exists' || PERSISTENT_TABLES.includes(table))
      this.#add(table, path, watcher);
  }

  #add(table: WatchTableName, path: string, watcher: Watcher): void {
    const watchers = this.#tables[table].get(path) ?? new Set();
    this.#tables[table].set(path, watchers.add(watcher));
  }

  /** Removes watches after the server's reply `err`, or after the reply was lost. */
  remove(unwatch: Unwatch, err: number): RemoveResult {
    const toNotify = new Map<number, Set<Watcher>>();
    const { path, watcher, kind, local } = unwatch;
    const isRegistered = TABLES_TO_CHECK[kind].some((table) => this.#has(table, path, watcher));
    if (!isRegistered) return { err: Code.noWatcher, toNotify };
    if (err !== Code.ok && !local) return { err, toNotify };
    for (const table of TABLES_TO_CLEAR[kind]) {
      const type = REMOVED_EVENT[table];
      for (const taken of this.#take(table, path, watcher)) {
        toNotify.set(type, (toNotify.get(type) ?? new Set<Watcher>()).add(taken));
      }
    }
    return { err: toNotify.size > 0 ? Code.ok : Code.noWatcher, toNotify };
  }

  #has(table: WatchTableName, path: string, watcher: Watcher | undefined): boolean {
    const watchers = this.#tables[table].get(path);
    return watchers !== undefined && (watcher === undefined || watchers.has(watcher));
  }

  #take(table: WatchTableName, path: string, watcher: Watcher | undefined): readonly Watcher[] {
    const watchers = this.#tables[table].get(path);
    if (!watchers || (watcher && !watchers.has(watcher))) return [];
    const taken = watcher ? [watcher] : [...watchers];
    for (const removed of taken) watchers.delete(removed);
    if (watchers.size === 0) this.#tables[table].delete(path);
    return taken;
  }

  paths(table: WatchTableName): string[] {
    return [...this.#tables[table].keys()];
  }

  /**
   * Returns the watchers for an event in the order of registration, and removes those that fire
   * once. Session events go to all watchers.
   */
  trigger({ type, path }: WatchedEvent): Set<Watcher> {
    if (path === null) {
      const watcherSets = Object.values(this.#tables).flatMap((table) => [...table.values()]);
      return new Set(watcherSets.flatMap((watchers) => [...watchers]));
    }
    const tables = TRIGGERED_TABLES[type];
    if (tables === undefined) return new Set();
    const { persistent, recursive } = this.#tables;
    return new Set([
      ...tables.flatMap((table) => this.#take(table, path, undefined)),
      ...(persistent.get(path) ?? []),
      ...[...withParents(path)].flatMap((above) => [...(recursive.get(above) ?? [])]),
    ]);
  }
}

/** The path and all its ancestors up to the root. */
function* withParents(path: string): Iterable<string> {
  for (let at = path; at !== '/'; at = at.slice(0, at.lastIndexOf('/')) || '/') yield at;
  yield '/';
}
