/** `PendingDataNodeMessages`: reports about blocks that are not in a standby's edits yet. */

import TinyQueue from 'tinyqueue';
import type { System } from '../../../../core/plugin/index.ts';
import { hasBug } from '../../../hadoop-common/api.ts';
import { BUGS } from '../../history/bugs.ts';
import type { Block, ReplicaState } from '../../protocols/blocks.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';

export interface ReportedReplica {
  readonly storage: StorageInfo;
  readonly block: Block;
  /** Null for a deleted replica. */
  readonly state: ReplicaState | null;
}

interface QueuedReport {
  readonly message: ReportedReplica;
  readonly arrival: number;
}

export class PendingDatanodeMessages {
  /**
   * By block id. A block that is often appended to collects thousands of reports, and each edit concerns only those
   * with the lowest generation stamps.
   */
  private readonly queues = new Map<number, TinyQueue<QueuedReport>>();
  private arrivals = 0;

  constructor(private readonly sys: System) {}

  enqueue(message: ReportedReplica): void {
    const queue = this.queues.getOrInsertComputed(message.block.id, () => byStamp([]));
    queue.push({ message, arrival: this.arrivals++ });
  }

  /** Drops the queued reports that a newer report from the same storage supersedes. */
  supersede(storage: StorageInfo, { id }: Block): void {
    if (!this.queues.has(id) || hasBug(this.sys, BUGS, 'HDFS-16987')) return;
    this.remove(id, (old) => old.storage === storage);
  }

  /** Takes the reports of a block, except those with a later generation stamp, which would only be queued again. */
  takeUpTo(blockId: number, stamp: number): ReportedReplica[] {
    const queue = this.queues.get(blockId);
    if (!queue) return [];

    const due: QueuedReport[] = [];
    while (queue.length > 0 && queue.peek()!.message.block.stamp <= stamp) due.push(queue.pop()!);
    if (queue.length === 0) this.queues.delete(blockId);
    return inArrivalOrder(due);
  }

  takeAll(): ReportedReplica[] {
    const all = [...this.queues.values()].flatMap(({ data }) => inArrivalOrder(data));
    this.queues.clear();
    return all;
  }

  removeNode(node: DatanodeDescriptor): void {
    for (const id of this.queues.keys()) this.remove(id, ({ storage }) => storage.node === node);
  }

  get count(): number {
    return this.queues.values().reduce((sum, { length }) => sum + length, 0);
  }

  private remove(blockId: number, matches: (message: ReportedReplica) => boolean): void {
    const kept = this.queues.get(blockId)!.data.filter(({ message }) => !matches(message));
    if (kept.length > 0) this.queues.set(blockId, byStamp(kept));
    else this.queues.delete(blockId);
  }
}

function byStamp(reports: QueuedReport[]): TinyQueue<QueuedReport> {
  return new TinyQueue(reports, (a, b) => a.message.block.stamp - b.message.block.stamp);
}

function inArrivalOrder(reports: readonly QueuedReport[]): ReportedReplica[] {
  return reports.toSorted((a, b) => a.arrival - b.arrival).map(({ message }) => message);
}
