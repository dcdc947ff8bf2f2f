/** `BlockManager.RedundancyMonitor`: schedules replications and deletions on an active NameNode. */

import type { Random } from '../../../../core/plugin/index.ts';
import { blockName } from '../../protocols/block-names.ts';
import { storagePolicyOf } from '../namesystem/inode.ts';
import { type BlockInfo, type DatanodeDescriptor, isComplete, plainBlock } from './block-info.ts';
import type { BlockManagerContext } from './block-manager-context.ts';
import { chooseTargets } from './placement.ts';
import type { Redundancy } from './redundancy.ts';
import { nodesOfSiblings } from './striped-blocks.ts';

export class RedundancyMonitor {
  private readonly random: Random;

  constructor(private readonly blocks: BlockManagerContext & { readonly redundancy: Redundancy }) {
    this.random = blocks.host.sys.random('RedundancyMonitor');
  }

  work(): void {
    if (!this.blocks.redundancy.populating) return;
    if (!this.blocks.host.inSafeMode()) {
      this.replicate();
      this.invalidate();
    }
    this.retryTimedOut();
    this.blocks.redundancy.rescanPostponed();
  }

  /** Schedules replication of the highest-priority under-replicated blocks. */
  private replicate(): void {
    const { datanodes, redundancy, host } = this.blocks;
    const limit = datanodes.live.length * host.settings.workMultiplier;
    for (const block of redundancy.needed.choose(limit)) this.replicateOne(block);
  }

  private replicateOne(block: BlockInfo): void {
    const { datanodes } = this.blocks;
    const { needed, pending } = this.blocks.redundancy;
    const count = this.blocks.count(block);
    const missing =
      this.blocks.redundancy.wantedLive(block, count) - count.live - pending.count(block);
    const isBadlyDistributed = missing <= 0 && !this.blocks.redundancy.isSpread(block);
    if ((missing <= 0 && !isBadlyDistributed) || !isComplete(block)) {
      needed.remove(block);
      return;
    }

    const source = this.source(block);
    const isLost = [...block.storages].every(({ node }) => this.blocks.corrupt.has(block, node));
    if (!source && !(block.group && isLost)) return;

    const holders = [...block.storages];
    const siblings = nodesOfSiblings(block, pending);
    const taken = [...holders.map(({ node }) => node), ...siblings];
    const targets = chooseTargets(datanodes, this.random, {
      replicas: Math.max(1, missing),
      writer: source?.registration.address ?? '',
      excluded: new Set(taken.map(({ uuid }) => uuid)),
      chosen: holders.filter(({ node }) => node.inService && !this.blocks.corrupt.has(block, node)),
      blockSize: block.bytes,
      policy: storagePolicyOf(block.file!),
      isNewBlock: false,
      ...(block.group && { siblings }),
    });
    if (targets.length === 0) return;

    // A block that only lacks a rack is copied only if the target is in a new rack.
    const { rack } = targets[0]!.node;
    if (isBadlyDistributed && holders.some(({ node }) => node.rack === rack)) return;

    const nodes = targets.map(({ node }) => node);
    if (source) {
      source.toReplicate.push({ block: plainBlock(block), targets });
      const names = nodes.map(({ name }) => name).join(' ');
      this.logOrder(`ask ${source.name} to replicate ${blockName(block)} to datanode(s) ${names}`);
    } else {
      // `ErasureCodingWork`: the new DataNode computes the internal block from the others.
      const target = targets[0]!;
      target.node.toReconstruct.push({ block, target });
      this.logOrder(`ask ${target.node.name} to reconstruct ${blockName(block)}`);
    }

    pending.add(block, source ? nodes : nodes.slice(0, 1), this.blocks.now);
    this.blocks.redundancy.updateNeeded(block);
  }

  private logOrder(text: string): void {
    this.blocks.host.log.info('BlockStateChange', `BLOCK* ${text}`);
  }

  /** `chooseSourceDatanodes`: a node with a good replica and few running transfers. A decommissioned one is the last resort. */
  private source(block: BlockInfo): DatanodeDescriptor | undefined {
    const { maxStreams, maxStreamsHardLimit } = this.blocks.host.settings;
    const { live } = this.blocks.count(block);
    const limitOf = ({ isLeaving }: DatanodeDescriptor) =>
      live <= 1 || isLeaving ? maxStreamsHardLimit : maxStreams;
    const good = [...block.storages]
      .map(({ node }) => node)
      .filter((node) => !node.isAway && !this.blocks.corrupt.has(block, node))
      .filter((node) => node.toReplicate.length < limitOf(node));
    const preferred = good.filter(({ adminState }) => adminState !== 'Decommissioned');
    const candidates = preferred.length > 0 || live > 0 ? preferred : good;
    return candidates.length === 0 ? undefined : this.random.pick(candidates);
  }

  /** Hands pending deletions to DataNodes. */
  private invalidate(): void {
    const { datanodes, host } = this.blocks;
    const { invalidates } = this.blocks.redundancy;
    const share = Math.ceil(datanodes.live.length * host.settings.invalidateWorkShare);
    const nodes = this.random.shuffle([...invalidates.nodes]).slice(0, share);
    for (const node of nodes) {
      const taken = invalidates.take(node, host.settings.invalidateLimit);
      node.toInvalidate.push(...taken);
      this.logOrder(
        `BlockManager: ask ${node.name} to delete [${taken.map(blockName).join(', ')}]`,
      );
    }
  }

  /** Requeues the blocks whose replication has timed out. */
  private retryTimedOut(): void {
    const { host, now, redundancy } = this.blocks;
    const late = redundancy.pending.takeTimedOut(now, host.settings.pendingTimeoutMs);
    for (const block of late) redundancy.updateNeeded(block);
  }
}
