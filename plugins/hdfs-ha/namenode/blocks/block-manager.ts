/** `BlockManager`: all blocks and replicas. See `block-reports.ts`, `redundancy-monitor.ts`. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { blockName } from '../../protocols/block-names.ts';
import type { Block, StorageReport } from '../../protocols/blocks.ts';
import { traceOf } from '../../trace.ts';
import { StartupSafeMode } from '../safemode/startup-safe-mode.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';
import { type BlockInfo, isComplete, isCompleteOrCommitted } from './block-info.ts';
import type { BlockManagerContext, BlockManagerHost } from './block-manager-context.ts';
import { BlockReports } from './block-reports.ts';
import { BlocksMap } from './blocks-map.ts';
import { DatanodeAdmin } from './datanode-admin.ts';
import { DatanodeManager } from './datanode-manager.ts';
import { RecoveryAttempts } from './recovery-attempts.ts';
import { Redundancy } from './redundancy.ts';
import { RedundancyMonitor } from './redundancy-monitor.ts';
import type { ReplicaCount } from './redundancy-queues.ts';
import { ReplicaSet } from './replica-sets.ts';
import {
  countInternalBlocks,
  expectedReplicas,
  minInternalBlocks,
  updateInternalBlocks,
  usedInternalBlocks,
} from './striped-blocks.ts';

export class BlockManager extends BlocksMap implements BlockManagerContext {
  readonly datanodes: DatanodeManager;
  readonly admin = new DatanodeAdmin(this);
  readonly reports: BlockReports;
  readonly monitor: RedundancyMonitor;
  readonly safeMode: StartupSafeMode;
  readonly redundancy: Redundancy;
  readonly recoveries: RecoveryAttempts;
  readonly corrupt = new ReplicaSet();
  /** Where the last replica of a block was. Only failure reports use it. */
  readonly lastHolders = new WeakMap<BlockInfo, DatanodeDescriptor>();
  /** Whether this NameNode is active, and so may schedule replication and deletion. */
  active = false;
  inTransition = false;
  private readonly safeBlocks = new WeakSet<BlockInfo>();

  constructor(readonly host: BlockManagerHost) {
    super();
    this.datanodes = new DatanodeManager(host.sys, host.settings, host.log);
    this.redundancy = new Redundancy(this);
    this.recoveries = new RecoveryAttempts(host);
    this.reports = new BlockReports(this);
    this.monitor = new RedundancyMonitor(this);
    this.safeMode = new StartupSafeMode({
      ...host,
      census: () => ({
        datanodes: this.datanodes.live.length,
        racks: this.datanodes.racks,
        lowBlocks: this.redundancy.needed.size,
      }),
      blocksKnown: () => this.redundancy.initializeIfNeeded(),
      isInTransition: () => this.inTransition,
    });
  }

  /** Removes a block that was abandoned or whose file was deleted. */
  remove(block: BlockInfo): void {
    if (isComplete(block) && !block.group) this.countSafe(block, -1);
    if (block.units) {
      for (const unit of block.units.blocks.values()) this.remove(unit);
      block.file = null;
      this.delete(block);
      return;
    }

    this.redundancy.deleteReplicas(block);
    for (const storage of block.storages) storage.blocks.delete(block);
    block.storages.clear();
    block.file = null;
    this.delete(block);
    this.redundancy.forget(block);
    this.corrupt.forget(block);
  }

  /** Counts a block's replicas by state. In an erasure-coded group, each internal block counts once. */
  count(block: BlockInfo): ReplicaCount {
    if (block.units)
      return countInternalBlocks(usedInternalBlocks(block).map((unit) => this.count(unit)));

    const count = { live: 0, decommissioning: 0, maintenance: 0, corrupt: 0, excess: 0, stale: 0 };
    for (const storage of block.storages) {
      const { node } = storage;
      if (this.corrupt.has(block, node)) count.corrupt += 1;
      else if (node.isMaintained) count.maintenance += 1;
      else if (this.redundancy.excess.has(block, node)) count.excess += 1;
      else if (!node.inService) count.decommissioning += 1;
      else {
        count.live += 1;
        if (storage.contentsStale) count.stale += 1;
      }
    }

    return count;
  }

  hasMinStorage(block: BlockInfo): boolean {
    return this.count(block).live >= this.minReplicas(block);
  }

  private minReplicas(block: BlockInfo): number {
    return block.units ? minInternalBlocks(block) : this.host.settings.minReplication;
  }

  // --- the life of a block ---------------------------------------------------------------------

  /** Commits the client's final length, and completes the block if it has enough replicas. @throws IOException */
  commitOrComplete(block: BlockInfo, committed: Block): void {
    if (isComplete(block)) return;
    if (block.state === 'UNDER_RECOVERY') {
      const text = `Commit or complete block ${blockName(committed)}, whereas it is under recovery.`;
      throw ioError(text);
    }
    if (block.state === 'UNDER_CONSTRUCTION') this.commit(block, committed);
    if (this.hasMinStorage(block)) this.complete(block);
  }

  /** Completes a block regardless of its replica count, as a standby must when it replays edits. */
  complete(block: BlockInfo): void {
    if (isComplete(block)) return;

    const awaited = block.expected
      .map(({ storage }) => storage)
      .filter((storage) => !block.storages.has(storage) && storage.node.alive);
    this.redundancy.expectReplicas(block, awaited);
    for (const unit of block.units?.blocks.values() ?? []) this.complete(unit);
    block.state = 'COMPLETE';
    block.expected = [];
    block.recoveryId = 0;
    block.truncateTo = null;
    if (block.group) return;

    // A complete block counts for safe mode even if no replica is known yet.
    this.countSafe(block, 1);
  }

  /** Puts a block under construction again, for append, truncate and recovery. */
  reopen(block: BlockInfo): void {
    if (isComplete(block)) this.countSafe(block, -1);
    block.state = 'UNDER_CONSTRUCTION';
    this.redundancy.forget(block);
  }

  private commit(block: BlockInfo, committed: Block): void {
    if (block.stamp !== committed.stamp) {
      const text = `Commit block with mismatching GS. NN has ${blockName(block)}, client submits ${blockName(committed)}`;
      throw ioError(text);
    }

    block.bytes = committed.bytes;
    block.state = 'COMMITTED';

    if (block.units) {
      updateInternalBlocks(block, committed);
      for (const unit of block.units.blocks.values()) this.commit(unit, unit);
      return;
    }

    const stale = block.expected.filter(({ stamp }) => stamp !== committed.stamp);
    block.expected = block.expected.filter((replica) => !stale.includes(replica));
    for (const { storage } of stale) this.removeStored(block, storage.node);
  }

  // --- replicas --------------------------------------------------------------------------------

  /** Records a finalized replica that a DataNode has reported. */
  addStored(block: BlockInfo, storage: StorageInfo, hint?: DatanodeDescriptor): void {
    const known = block.storages.has(storage);
    for (const other of block.storages) {
      if (other.node === storage.node && other !== storage) this.detach(block, other);
    }

    block.storages.add(storage);
    storage.blocks.add(block);
    if (known) this.corrupt.remove(block, storage.node);

    const count = this.count(block);
    const whole = block.group ?? block;
    if (whole.state === 'COMMITTED' && this.hasMinStorage(whole)) this.complete(whole);
    else if (isComplete(block) && !known) this.countSafe(whole);
    if (!isCompleteOrCommitted(block) || !this.redundancy.populating) return;

    this.redundancy.updateNeeded(block);
    this.redundancy.processExtra(block, hint, storage.node);

    if (count.corrupt > 0 && count.live >= expectedReplicas(block)) {
      for (const node of this.corrupt.of(block)) this.redundancy.invalidate(block, node, block);
    }
  }

  /** Forgets a block's replica on a DataNode. */
  removeStored(block: BlockInfo, node: DatanodeDescriptor): void {
    const here = [...block.storages].filter((storage) => storage.node === node);
    if (here.length === 0) return;
    for (const storage of here) this.detach(block, storage);
    if (block.storages.size === 0) this.lastHolders.set(block, node);
    if (isComplete(block)) this.countSafe(block.group ?? block);
    this.redundancy.excess.remove(block, node);
    this.corrupt.remove(block, node);
    this.redundancy.updateNeeded(block);
  }

  /** Forgets the replicas of a DataNode that is dead or was replaced. */
  removeNode(node: DatanodeDescriptor): void {
    for (const storage of node.storages.values()) {
      for (const block of [...storage.blocks]) {
        this.redundancy.pending.settle(block, node);
        this.removeStored(block, node);
      }
    }
    this.redundancy.invalidates.removeNode(node);
    this.reports.forget(node);
    this.safeMode.review();
  }

  /** Marks a DataNode as dead, if it is not yet, and forgets its replicas. */
  retire(node: DatanodeDescriptor): void {
    if (!node.alive) return;
    this.datanodes.retire(node);
    this.removeNode(node);
  }

  /** A storage that is missing from a heartbeat has failed, and its replicas are lost. */
  removeUnreportedStorages(node: DatanodeDescriptor, reported: readonly StorageReport[]): void {
    for (const [id, storage] of node.storages) {
      if (reported.some(({ storageId }) => storageId === id)) continue;
      for (const block of [...storage.blocks]) this.removeStored(block, node);
      node.storages.delete(id);
      node.onChange?.();
    }
  }

  /** @param by the address of the reporter; undefined if a block report revealed the corruption */
  markCorrupt(
    block: BlockInfo,
    replica: Block,
    storage: StorageInfo,
    why: string,
    by = 'null',
  ): void {
    block.storages.add(storage);
    storage.blocks.add(block);

    if (!this.corrupt.has(block, storage.node)) {
      this.host.log.info(
        'BlockStateChange',
        `BLOCK NameSystem.addToCorruptReplicasMap: ${blockName(replica)} added as corrupt on ${storage.node.name} by ${by}  because ${why}`,
      );
      traceOf(this.host.sys).observe('replica-corrupt', {
        block: block.id,
        stamp: block.stamp,
        datanode: storage.node.registration.hostName,
        why,
      });
    }
    this.corrupt.add(block, storage.node);

    // Keeps a corrupt replica until there are enough good ones. An outdated or excess replica is deleted sooner.
    const { live, corrupt } = this.count(block);
    const expected = expectedReplicas(block);
    const isExpendable = replica.stamp < block.stamp || live + corrupt > expected;
    const needed = isExpendable ? Math.min(expected, this.host.settings.minReplication) : expected;
    if (live >= needed) this.redundancy.invalidate(block, storage.node, replica);
    else this.redundancy.updateNeeded(block);
  }

  /** Marks a replica as corrupt after a report from a client or a block scanner. */
  reportBad(block: Block, uuid: string, reporter: string): void {
    const stored = this.get(block.id);
    const storage = [...(stored?.storages ?? [])].find(({ node }) => node.uuid === uuid);
    if (!stored || !storage) return;
    this.markCorrupt(stored, block, storage, 'client machine reported it', `/${reporter}`);
  }

  /**
   * Updates safe mode's count of blocks with enough replicas. Replicas on nodes that are out of service count.
   * @param total 1 if the block has become complete, -1 if it is no longer complete
   */
  private countSafe(block: BlockInfo, total = 0): void {
    if (!this.safeMode.on) return;
    const { live, decommissioning, maintenance } = this.count(block);
    const isSafe = total >= 0 && live + decommissioning + maintenance >= this.minReplicas(block);
    const change = Number(isSafe) - Number(this.safeBlocks.delete(block));
    if (isSafe) this.safeBlocks.add(block);
    if (change !== 0 || total !== 0) this.safeMode.count(change, total);
  }

  private detach(block: BlockInfo, storage: StorageInfo): void {
    block.storages.delete(storage);
    storage.blocks.delete(block);
  }

  get now(): number {
    return this.host.sys.clock.monotonic();
  }
}
