/** The metrics of a tree: reads and writes per namespace, and fired watches. */

import { EventType } from '../protocol/opcodes.ts';
import { topNamespace } from '../tree/path.ts';
import type { ServerMetrics } from './server-metrics.ts';
import type { Summary } from './summary.ts';

/** The size of a Stat, which ZooKeeper adds to the byte count of each read. */
const STAT_BYTES = 68;

export class TreeMetrics {
  private readonly fired: Readonly<Record<number, Summary>>;

  constructor(private readonly metrics: ServerMetrics) {
    this.fired = {
      [EventType.nodeCreated]: metrics.node_created_watch_count,
      [EventType.nodeDeleted]: metrics.node_deleted_watch_count,
      [EventType.nodeDataChanged]: metrics.node_changed_watch_count,
      [EventType.nodeChildrenChanged]: metrics.node_children_watch_count,
    };
  }

  read(path: string, bytes: number): void {
    const namespace = topNamespace(path);
    if (namespace === undefined) return;
    this.metrics.read_per_namespace.of(namespace).add(path.length + bytes + STAT_BYTES);
  }

  wrote(path: string, bytes: number): void {
    const namespace = topNamespace(path);
    if (namespace === undefined) return;
    this.metrics.write_per_namespace.of(namespace).add(path.length + bytes);
  }

  watchesFired(type: number, watchers: number): void {
    this.fired[type]?.add(watchers);
  }
}
