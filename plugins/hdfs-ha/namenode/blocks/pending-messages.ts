/** `PendingDataNodeMessages`: reports about blocks that are not in a standby's edits yet. */

import type { System } from '../../../../core/plugin/index.ts';
import { getOrCreate } from '../../../../core/plugin/internal.ts';
import { isMutantOn } from '../../mutants.ts';
import type { Block, ReplicaState } from '../../protocols/blocks.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';

export interface ReportedReplica {
  readonly storage: StorageInfo;
  readonly block: Block;
  /** Null for a deleted replica. */
  readonly state: ReplicaState | null;
}

type Queues = Map<number, ReportedReplica[]>;

export class PendingDatanodeMessages {
  /** Ids of blocks for which Hadoop 3.3.6 would still have an outdated report in its queue. */
  readonly outdated = new Set<number>();
  private readonly queues: Queues = new Map();
  /** Reports that have no effect any more. They count, because Hadoop 3.3.6 keeps them in its queue. */
  private readonly superseded: Queues = new Map();

  constructor(private readonly sys: System) {}

  enqueue(message: ReportedReplica): void {
    this.queues.set(message.block.id, [...this.take(message.block.id), message]);
  }

  /** Drops the queued reports that a newer report from the same storage supersedes. */
  supersede(storage: StorageInfo, block: Block, knownStamp = 0): void {
    if (isMutantOn(this.sys, 'hdfs-16987')) return;
    const dropped = removeFrom(this.queues, block.id, (old) => old.storage === storage);
    if (dropped.length === 0) return;
    const isOutdated = (old: ReportedReplica) => old.state !== null && old.block.stamp < knownStamp;
    if (dropped.some(isOutdated)) this.outdated.add(block.id);
    getOrCreate(this.superseded, block.id, () => []).push(...dropped);
  }

  /** Stops counting the superseded reports of a block that the edits have caught up with. */
  forgetSuperseded(blockId: number, knownStamp: number): void {
    removeFrom(this.superseded, blockId, ({ block }) => block.stamp <= knownStamp);
  }

  take(blockId: number): readonly ReportedReplica[] {
    const queue = this.queues.get(blockId) ?? [];
    this.queues.delete(blockId);
    return queue;
  }

  takeAll(): readonly ReportedReplica[] {
    const all = [...this.queues.values()].flat();
    this.queues.clear();
    this.superseded.clear();
    return all;
  }

  removeNode(node: DatanodeDescriptor): void {
    for (const queues of [this.queues, this.superseded]) {
      for (const id of queues.keys())
        removeFrom(queues, id, ({ storage }) => storage.node === node);
    }
  }

  get count(): number {
    return [...this.queues.values(), ...this.superseded.values()].flat().length;
  }
}

/** Removes the matching reports of a block, and returns them. */
function removeFrom(
  queues: Queues,
  blockId: number,
  matches: (message: ReportedReplica) => boolean,
): readonly ReportedReplica[] {
  const queue = queues.get(blockId) ?? [];
  const kept = queue.filter((message) => !matches(message));
  if (kept.length > 0) queues.set(blockId, kept);
  else queues.delete(blockId);
  return queue.filter(matches);
}
