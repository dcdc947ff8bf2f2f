/** The requests that set, check and remove watches. */

import { Code } from '../protocol/codes.ts';
import { JuteError, NULL_FIELD } from '../protocol/jute.ts';
import { EventType, WatcherType } from '../protocol/opcodes.ts';
import type { StatPersisted } from '../protocol/records.ts';
import type { PathTypeRequest, SetWatches, SetWatches2 } from '../protocol/requests.ts';
import type { DataTree } from '../tree/data-tree.ts';
import type { ServerWatcher, WatchMode, WatchTable } from '../tree/watches.ts';
import { KeeperError } from './request.ts';

/** Placeholder for a null path, which addWatch accepts but removeWatches rejects. */
const NO_PATH = '\0';

/**
 * Restores the watches of a client that has reconnected. A watch whose node has changed since the
 * client's last zxid fires at once instead of being set.
 */
export function setWatches(tree: DataTree, watcher: ServerWatcher, request: SetWatches): void {
  for (const { list, table, missedEvent } of RESTORED_WATCHES) {
    for (const path of request[list]) {
      const event = missedEvent(tree.get(path)?.stat, request.relativeZxid);
      if (event === undefined) tree[table].add(path, watcher);
      else watcher.notify(event, path);
    }
  }
}

type MissedEvent = (stat: StatPersisted | undefined, seenZxid: bigint) => number | undefined;

const created: MissedEvent = (stat) => stat && EventType.nodeCreated;

function deletedOrChanged(field: 'mzxid' | 'pzxid', event: number): MissedEvent {
  return (stat, seenZxid) => {
    if (stat === undefined) return EventType.nodeDeleted;
    return stat[field] > seenZxid ? event : undefined;
  };
}

const dataChanged = deletedOrChanged('mzxid', EventType.nodeDataChanged);
const childrenChanged = deletedOrChanged('pzxid', EventType.nodeChildrenChanged);

const RESTORED_WATCHES = [
  { list: 'dataWatches', table: 'dataWatches', missedEvent: dataChanged },
  { list: 'existWatches', table: 'dataWatches', missedEvent: created },
  { list: 'childWatches', table: 'childWatches', missedEvent: childrenChanged },
] as const;

/** Like {@link setWatches}, but also restores persistent watches, which get no events for missed changes. */
export function setWatches2(tree: DataTree, watcher: ServerWatcher, request: SetWatches2): void {
  setWatches(tree, watcher, request);
  for (const path of request.persistentWatches) addWatch(tree, watcher, path, 'persistent');
  for (const path of request.persistentRecursiveWatches) addWatch(tree, watcher, path, 'recursive');
}

/** Adds a persistent watch without validating the path or checking the ACL. */
export function addWatch(
  tree: DataTree,
  watcher: ServerWatcher,
  path: string | null,
  mode: WatchMode,
): void {
  tree.dataWatches.add(path ?? NO_PATH, watcher, mode);
  tree.childWatches.add(path ?? NO_PATH, watcher, mode);
}

/** Checks that a watch exists on the path. As in ZooKeeper 3.8, a watch of any client counts. */
export function checkWatches(tree: DataTree, request: PathTypeRequest): void {
  const { path } = request;
  if (path === null) throw new JuteError(NULL_FIELD);
  const { children, data } = tablesOf(request.type);
  const hasWatch =
    (children && isWatched(tree.childWatches, path)) || (data && isWatched(tree.dataWatches, path));
  if (!hasWatch) throw new KeeperError(Code.noWatcher, path);
}

/** Whether the path is watched. Like ZooKeeper, throws if the path has no slash and any recursive watch exists. */
function isWatched(table: WatchTable, path: string): boolean {
  if (table.watchesSubtrees && path !== '' && !path.includes('/')) {
    throw new JuteError(`begin 0, end -1, length ${path.length}`);
  }
  return table.isWatched(path);
}

export function removeWatches(
  tree: DataTree,
  watcher: ServerWatcher,
  request: PathTypeRequest,
): void {
  const path = request.path ?? NO_PATH;
  const { children, data } = tablesOf(request.type);
  const fromChildren = children && tree.childWatches.remove(path, watcher);
  const fromData = data && tree.dataWatches.remove(path, watcher);
  if (!fromChildren && !fromData) throw new KeeperError(Code.noWatcher, path);
  if (request.path === null) throw new JuteError(NULL_FIELD);
}

function tablesOf(type: number): { children: boolean; data: boolean } {
  if (type < WatcherType.children || type > WatcherType.any) {
    throw new KeeperError(Code.marshallingError);
  }
  return { children: type !== WatcherType.data, data: type !== WatcherType.children };
}
