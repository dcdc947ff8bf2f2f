/** `PendingDataNodeMessages`: reports about blocks that are not in a standby's edits yet. */

import type { System } from '../../../../core/plugin/index.ts';
import { isMutantOn } from '../../mutants.ts';
import type { Block, ReplicaState } from '../../protocols/blocks.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';

export interface ReportedReplica {
  readonly storage: StorageInfo;
  readonly block: Block;
  /** Null for a deleted replica. */
  readonly state: ReplicaState | null;
}

export class PendingDatanodeMessages {
  /** Ids of blocks for which Hadoop 3.3.6 would still have an outdated report in its queue. */
  readonly outdated = new Set<number>();
  private readonly queues = new Map<number, readonly ReportedReplica[]>();

  constructor(private readonly sys: System) {}

  enqueue(message: ReportedReplica): void {
    this.queues.set(message.block.id, [...this.take(message.block.id), message]);
  }

  /** Drops the queued reports that a newer report from the same storage supersedes. */
  supersede(storage: StorageInfo, block: Block, knownStamp = 0): void {
    if (isMutantOn(this.sys, 'hdfs-16987')) return;
    const queue = this.take(block.id);
    const isOutdated = (old: ReportedReplica) =>
      old.storage === storage && old.state !== null && old.block.stamp < knownStamp;
    if (queue.some(isOutdated)) this.outdated.add(block.id);
    const kept = queue.filter((message) => message.storage !== storage);
    if (kept.length > 0) this.queues.set(block.id, kept);
  }

  take(blockId: number): readonly ReportedReplica[] {
    const queue = this.queues.get(blockId) ?? [];
    this.queues.delete(blockId);
    return queue;
  }

  takeAll(): readonly ReportedReplica[] {
    const all = [...this.queues.values()].flat();
    this.queues.clear();
    return all;
  }

  removeNode(node: DatanodeDescriptor): void {
    for (const [id, queue] of this.queues) {
      const kept = queue.filter(({ storage }) => storage.node !== node);
      if (kept.length > 0) this.queues.set(id, kept);
      else this.queues.delete(id);
    }
  }

  get count(): number {
    return [...this.queues.values()].flat().length;
  }
}
