/**
 * A watch table (`WatchManager` with `WatcherModeManager`). A tree has one for data and one for child watches.
 * Watchers are notified in registration order, whereas Java orders them by identity hash.
 */

import type { TreeMetrics } from '../metrics/tree-metrics.ts';
import { EventType } from '../protocol/opcodes.ts';
import type { Acl } from '../protocol/records.ts';

/** A receiver of watch events, compared by identity. In a server, each client connection is a watcher. */
export interface ServerWatcher {
  /** True if the watcher can no longer receive events. */
  readonly closed: boolean;
  /** Delivers an event. If `acl` is given, the event is dropped unless the watcher has read permission. */
  notify(type: number, path: string, acl?: readonly Acl[], zxid?: bigint): void;
}

export type WatchMode = 'standard' | 'persistent' | 'recursive';

export class WatchTable {
  private readonly byPath = new Map<string, Map<ServerWatcher, WatchMode>>();
  private readonly byWatcher = new Map<ServerWatcher, Set<string>>();
  private recursive = 0;
  /** Counts fired watches. Undefined while a tree is being built. */
  metrics: TreeMetrics | undefined;

  /** Number of watched paths, summed over watchers. */
  get size(): number {
    let total = 0;
    for (const watchers of this.byPath.values()) total += watchers.size;
    return total;
  }

  /** True if there are recursive watches. */
  get watchesSubtrees(): boolean {
    return this.recursive > 0;
  }

  /** Adds a watch. As in ZooKeeper 3.8, a watcher has one watch per path, so a new mode replaces the old mode. */
  add(path: string, watcher: ServerWatcher, mode: WatchMode = 'standard'): void {
    if (watcher.closed) return;
    const watchers = this.byPath.get(path) ?? new Map<ServerWatcher, WatchMode>();
    if (watchers.get(watcher) === 'recursive') this.recursive--;
    if (mode === 'recursive') this.recursive++;
    this.byPath.set(path, watchers.set(watcher, mode));
    this.byWatcher.set(watcher, (this.byWatcher.get(watcher) ?? new Set<string>()).add(path));
  }

  isWatched(path: string): boolean {
    return this.byPath.has(path);
  }

  /** @returns whether the watch existed */
  remove(path: string, watcher: ServerWatcher): boolean {
    const watchers = this.byPath.get(path);
    const mode = watchers?.get(watcher);
    if (watchers === undefined || mode === undefined) return false;
    if (mode === 'recursive') this.recursive--;
    watchers.delete(watcher);
    if (watchers.size === 0) this.byPath.delete(path);
    const paths = this.byWatcher.get(watcher);
    paths?.delete(path);
    if (paths?.size === 0) this.byWatcher.delete(watcher);
    return true;
  }

  removeAll(watcher: ServerWatcher): void {
    for (const path of this.byWatcher.get(watcher) ?? []) this.remove(path, watcher);
  }

  /**
   * Notifies watchers of `path` and recursive watchers of its parents.
   * @param notified watchers that the other table has already notified
   * @returns the notified watchers
   */
  trigger(
    path: string,
    type: number,
    acl: readonly Acl[],
    notified?: ReadonlySet<ServerWatcher>,
    zxid?: bigint,
  ): ReadonlySet<ServerWatcher> | undefined {
    if (this.byPath.size === 0) return undefined;

    const targets = new Set<ServerWatcher>();
    const isChildEvent = type === EventType.nodeChildrenChanged;
    for (const [watcher, mode] of this.byPath.get(path) ?? []) {
      // Recursive watchers get no events for changed children.
      if (mode !== 'recursive' || !isChildEvent) targets.add(watcher);
      if (mode === 'standard') this.remove(path, watcher);
    }
    if (this.recursive > 0 && !isChildEvent) this.collectRecursive(path, targets);

    for (const watcher of targets) {
      if (!notified?.has(watcher)) watcher.notify(type, path, acl, zxid);
    }
    if (targets.size === 0) return undefined;

    this.metrics?.watchesFired(type, targets.size);
    return targets;
  }

  /** Paths and their watchers, for `wchs`, `wchp` and `wchc`. */
  entries(): IterableIterator<[string, ReadonlyMap<ServerWatcher, WatchMode>]> {
    return this.byPath.entries();
  }

  private collectRecursive(path: string, targets: Set<ServerWatcher>): void {
    for (let at = path; at !== '/';) {
      at = at.slice(0, at.lastIndexOf('/')) || '/';
      for (const [watcher, mode] of this.byPath.get(at) ?? []) {
        if (mode === 'recursive') targets.add(watcher);
      }
    }
  }
}
