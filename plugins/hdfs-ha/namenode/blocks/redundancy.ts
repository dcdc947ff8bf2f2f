/** Finds blocks with too few, too many or corrupt replicas. Runs only on an active NameNode. */

import { isMutantOn } from '../../mutants.ts';
import type { Block } from '../../protocols/blocks.ts';
import { excessTypes } from '../../protocols/storage-policy.ts';
import { storagePolicyOf } from '../namesystem/inode.ts';
import {
  type BlockInfo,
  type DatanodeDescriptor,
  isComplete,
  isCompleteOrCommitted,
  type StorageInfo,
} from './block-info.ts';
import type { BlockManagerContext } from './block-manager-context.ts';
import { chooseReplicaToDelete } from './placement.ts';
import {
  LowRedundancyBlocks,
  PendingReconstructionBlocks,
  type ReplicaCount,
  replicationPriority,
} from './redundancy-queues.ts';
import { InvalidateBlocks, ReplicaSet } from './replica-sets.ts';
import {
  expectedReplicas,
  groupReplicationPriority,
  minInternalBlocks,
  storedBlocksOf,
  usedInternalBlocks,
} from './striped-blocks.ts';

export class Redundancy {
  readonly needed = new LowRedundancyBlocks();
  readonly pending = new PendingReconstructionBlocks();
  readonly excess = new ReplicaSet();
  readonly invalidates = new InvalidateBlocks();
  /** Over-replicated blocks whose deletions are postponed, because some replicas are on stale storages. */
  readonly postponed = new Set<BlockInfo>();
  private ready = false;

  constructor(private readonly blocks: BlockManagerContext) {}

  /** Whether the queues are maintained: on an active NameNode, after its first scan. */
  get populating(): boolean {
    return this.blocks.active && this.ready;
  }

  /** Queues or dequeues a block for replication. An internal block has the urgency of its group. */
  updateNeeded(block: BlockInfo): void {
    if (!this.populating || !isComplete(block) || !block.file) return;
    const group = block.units ? block : block.group;
    if (!group) return this.updatePart(block);
    const urgency = groupReplicationPriority(group, this.blocks.count(group));
    for (const unit of usedInternalBlocks(group)) this.updatePart(unit, urgency);
  }

  private updatePart(block: BlockInfo, urgency?: number): void {
    const count = this.blocks.count(block);
    const expected = expectedReplicas(block);
    const pending = this.pending.count(block);
    const needed =
      count.live + pending < this.wantedLive(block, count) ||
      (pending === 0 && !this.isSpread(block));
    this.needed.update(block, needed, urgency ?? replicationPriority(count, expected));
  }

  /** The live replicas that a block should have. Those in maintenance need no substitutes, down to a minimum. */
  wantedLive(block: BlockInfo, { maintenance }: ReplicaCount): number {
    const expected = expectedReplicas(block);
    if (maintenance === 0) return expected;
    if (block.group) return this.allowsMaintenance(block) ? 0 : expected;
    return Math.max(expected - maintenance, this.minLiveInMaintenance(block));
  }

  /** Whether a block has enough live replicas for a DataNode with another one to be in maintenance. */
  allowsMaintenance(block: BlockInfo): boolean {
    const whole = block.group ?? block;
    return this.blocks.count(whole).live >= this.minLiveInMaintenance(whole);
  }

  /** Whether a block has enough live replicas for a DataNode with another one to be decommissioned. */
  allowsDecommission(block: BlockInfo): boolean {
    const whole = block.group ?? block;
    const isShort = (whole.units ? usedInternalBlocks(whole) : [whole]).some((part) => {
      const count = this.blocks.count(part);
      return count.live < this.wantedLive(part, count);
    });
    if (!isShort) return this.isSpread(block);
    const isBeingWritten = whole.file?.writer && whole.file.blocks.at(-1) === whole;
    if (isBeingWritten) return this.blocks.hasMinStorage(whole);
    // A file with a high replication factor, such as a job's jar, needs only the default.
    return !whole.units && this.blocks.count(whole).live >= this.blocks.host.settings.replication;
  }

  private minLiveInMaintenance(block: BlockInfo): number {
    if (block.units) return minInternalBlocks(block);
    return Math.min(this.blocks.host.settings.minMaintenanceReplication, expectedReplicas(block));
  }

  /** Whether the good replicas span enough racks. Always true in a single-rack cluster, and for internal blocks. */
  isSpread(block: BlockInfo): boolean {
    if (!this.blocks.datanodes.hadRacks || block.group) return true;
    const nodes = [...block.storages].map(({ node }) => node);
    const good = nodes.filter(
      (node) => (node.inService || node.isMaintained) && !this.blocks.corrupt.has(block, node),
    );
    return this.blocks.datanodes.missingRacks(good, block.file?.replication ?? 0) === 0;
  }

  /**
   * Selects excess replicas and schedules their deletion.
   * @param hint the DataNode whose replica the balancer has copied to `added`
   */
  processExtra(block: BlockInfo, hint?: DatanodeDescriptor, added?: DatanodeDescriptor): void {
    this.postponed.delete(block);
    if (!this.populating || !isComplete(block) || !block.file) return;

    const { corrupt } = this.blocks;
    let good = [...block.storages].filter(
      ({ node }) => node.inService && !corrupt.has(block, node) && !this.excess.has(block, node),
    );
    const expected = expectedReplicas(block);
    const surplus = good.length - expected;
    if (surplus <= 0) return;
    if (good.some(({ contentsStale }) => contentsStale) && !this.trustsStale) {
      this.postponed.add(block);
      return;
    }

    const policy = storagePolicyOf(block.file);
    for (let left = surplus; left > 0; left -= 1) {
      const existing = good.map(({ type }) => type);
      const types = excessTypes(policy, expected, existing);
      const candidates = good.filter(({ type }) => types.includes(type)).map(({ node }) => node);
      const node = chooseReplicaToDelete(candidates, left === surplus ? hint : undefined, added);
      good = good.filter((storage) => storage.node !== node);
      this.excess.add(block, node);
      this.invalidates.add(block, node);
    }
  }

  review(block: BlockInfo): void {
    this.updateNeeded(block);
    for (const part of storedBlocksOf(block)) this.processExtra(part);
  }

  /** Deletes a corrupt replica. Without immediate deletion, it stays if other replicas are on stale storages. */
  invalidate(block: BlockInfo, node: DatanodeDescriptor, replica: Block): void {
    if (!this.populating) return;
    const isImmediate = this.blocks.host.settings.deletesCorruptImmediately || this.trustsStale;
    if (!isImmediate && this.blocks.count(block).stale > 0) {
      this.postponed.add(block);
      return;
    }
    this.invalidates.add(replica, node);
    this.blocks.removeStored(block, node);
  }

  deleteReplicas(block: BlockInfo): void {
    if (!this.populating) return;
    for (const { node } of block.storages) this.invalidates.add(block, node, { noAck: true });
  }

  /** Marks the replicas that the pipeline wrote but has not reported yet as pending, to avoid re-replication. */
  expectReplicas(block: BlockInfo, storages: readonly StorageInfo[]): void {
    const nodes = storages.map(({ node }) => node);
    if (this.populating && nodes.length > 0) this.pending.add(block, nodes, this.blocks.now, false);
  }

  forget(block: BlockInfo): void {
    this.needed.remove(block);
    this.pending.remove(block);
    this.excess.forget(block);
    this.postponed.delete(block);
  }

  /** Retries the postponed deletions, after a stale storage has reported. */
  rescanPostponed(): void {
    for (const block of [...this.postponed]) this.processExtra(block);
  }

  /** Empties the queues. Called when the HA state changes. */
  clear(): void {
    this.needed.clear();
    this.pending.clear();
    this.excess.clear();
    this.invalidates.clear();
    this.postponed.clear();
    this.blocks.datanodes.clearQueues();
    this.ready = false;
  }

  initializeIfNeeded(): void {
    if (this.blocks.active && !this.ready) this.initialize();
  }

  /** Fills the queues by checking every block once. */
  initialize(): void {
    const { log } = this.blocks.host;
    const info = (text: string) => log.info('blockmanagement.BlockManager', text);
    info('initializing replication queues');
    this.ready = true;

    let total = 0;
    let written = 0;
    for (const blockInfo of this.blocks.all) {
      const block = blockInfo.group ?? blockInfo;
      // Counts an erasure-coded group once, at its first internal block, which shares the group's id.
      if (block.id !== blockInfo.id) continue;
      total += 1;
      if (!isCompleteOrCommitted(block)) written += 1;
      this.review(block);
    }

    const postponed = this.postponed.size;
    const over = this.invalidates.size + postponed;
    info(`Total number of blocks            = ${total}`);
    info('Number of invalid blocks          = 0');
    info(`Number of under-replicated blocks = ${this.needed.size}`);

    info(
      `Number of  over-replicated blocks = ${over}${postponed > 0 ? ` (${postponed} postponed)` : ''}`,
    );
    info(`Number of blocks being written    = ${written}`);
    log.info(
      'hdfs.StateChange',
      'STATE* Replication Queue initialization scan for invalid, over- and under-replicated blocks completed in 0 msec',
    );
  }

  private get trustsStale(): boolean {
    return isMutantOn(this.blocks.host.sys, 'trust-stale-storages');
  }
}
