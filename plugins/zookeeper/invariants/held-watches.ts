/**
 * The watches of a connection, as documented by ZooKeeper, and the exact sequence of events that
 * follows. A watch set by a read fires once. Persistent watches stay, and recursive ones cover all
 * descendants but get no child events.
 */

import { aclAllows, READ } from './reference/acl.ts';
import {
  parentOf,
  type ReferenceTree,
  type WatchEvent,
  type WatchEventType,
} from './reference/tree.ts';

type Mode = 'standard' | 'persistent' | 'recursive';
type Table = 'data' | 'children';

export class HeldWatches {
  private readonly tables: Readonly<Record<Table, Map<string, Mode>>> = {
    data: new Map(),
    children: new Map(),
  };
  /** Number of processed events in the history of the tree. */
  private processed = 0;
  /** Events that are expected and not received yet, as `TYPE PATH`. */
  private due: string[] = [];

  constructor(private readonly tree: ReferenceTree) {}

  watch(table: Table, path: string, mode: Mode = 'standard'): void {
    this.tables[table].set(path, mode);
  }

  /** Removes the watches on `path` from the given watch tables. @returns whether there were any */
  unwatch(tables: readonly Table[], path: string): boolean {
    return tables.filter((table) => this.tables[table].delete(path)).length > 0;
  }

  /** Advances to the zxid that the server has applied. @returns the expected events that it did not send */
  advanceTo(upTo: number, identities: readonly string[]): readonly string[] {
    const { watchEvents } = this.tree;
    while ((watchEvents[this.processed]?.zxid ?? Number.POSITIVE_INFINITY) <= upTo) {
      this.trigger(watchEvents[this.processed++] as WatchEvent, identities);
    }
    return this.due.splice(0);
  }

  /** Called when the server sends an event. @returns the next expected event, if any */
  nextExpected(identities: readonly string[]): string | undefined {
    const { watchEvents } = this.tree;
    while (this.due.length === 0 && this.processed < watchEvents.length) {
      this.trigger(watchEvents[this.processed++] as WatchEvent, identities);
    }
    return this.due.shift();
  }

  /** Only clients that may read the node get the event. A one-time watch is always removed. */
  private trigger({ type, path, acl }: WatchEvent, identities: readonly string[]): void {
    const inData = type !== 'children' && this.fires('data', path, type);
    const inChildren =
      (type === 'children' || type === 'deleted') && this.fires('children', path, type);
    if ((inData || inChildren) && aclAllows(acl, READ, identities))
      this.due.push(`${type} ${path}`);
  }

  private fires(name: Table, path: string, type: WatchEventType): boolean {
    const table = this.tables[name];
    const mode = table.get(path);
    if (mode === 'standard') table.delete(path);
    if (type === 'children') return mode === 'standard' || mode === 'persistent';
    if (mode !== undefined) return true;
    for (let at = path; at !== '/';) {
      at = parentOf(at);
      if (table.get(at) === 'recursive') return true;
    }
    return false;
  }
}
