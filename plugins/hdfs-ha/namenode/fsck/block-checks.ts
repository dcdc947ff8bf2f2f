/** For `fsck`: counts and describes the problems in the blocks of a file. */

import { blockIdText, extendedName } from '../../protocols/block-names.ts';
import type { DatanodeInfo, LocatedBlock } from '../../protocols/blocks.ts';
import type { FileStatus } from '../../protocols/client-protocol.ts';
import type { BlockManager } from '../blocks/block-manager.ts';
import { minInternalBlocks, usedInternalBlocks } from '../blocks/striped-blocks.ts';
import type { FsckResult } from './fsck-result.ts';
import { countAway, type FsckOptions } from './replicas.ts';

export class BlockChecks {
  text = '';

  constructor(
    private readonly namesystem: { readonly blocks: BlockManager; readonly minReplication: number },
    private readonly options: FsckOptions,
    private readonly path: string,
    private readonly status: FileStatus,
    private readonly result: FsckResult,
  ) {}

  /** Whether a block has no replicas or, for erasure coding, too few internal blocks to be reconstructed. */
  isMissing({ block, corrupt, locations, striped }: LocatedBlock): boolean {
    const total = locations.length + countAway(this.namesystem.blocks, block.id);
    if (!striped) return total === 0 && !corrupt;
    const group = this.namesystem.blocks.ofFile(block.id);
    return group !== undefined && total < minInternalBlocks(group);
  }

  /** Returns whether the block has too few replicas, or is in too few racks. */
  check(block: LocatedBlock): boolean {
    const isUnder = this.checkReplicas(block);
    if (block.striped) return isUnder;
    return this.checkRacks(block, isUnder) || isUnder;
  }

  private checkReplicas(block: LocatedBlock): boolean {
    const { path, result } = this;
    const away = countAway(this.namesystem.blocks, block.block.id);
    const total = block.corrupt ? 0 : block.locations.length + away;
    result.replicas += total;

    if (block.corrupt) {
      result.corruptBlocks++;
      result.corruptSize += block.block.bytes;
      this.text += `\n${path}: CORRUPT blockpool ${block.block.poolId} block blk_${blockIdText(block.block.id)}\n`;
      return false;
    }

    if (this.isMissing(block)) {
      result.missingBlocks++;
      result.missingSize += block.block.bytes;
      return false;
    }

    const target = this.targetOf(block);
    result.expectedReplicas += target;
    if (total >= (block.striped ? 1 : this.namesystem.minReplication)) result.minReplicated++;

    // Replicas on leaving nodes keep a block from being under-replicated, but never make it over-replicated.
    const live = countReplicas(block, 'Normal');
    const decommissioned = countReplicas(block, 'Decommissioned');
    const decommissioning = countReplicas(block, 'Decommission in progress');
    const entering = countReplicas(block, 'Entering maintenance');

    result.outOfService.Decommissioned += decommissioned;
    result.outOfService.Decommissioning += decommissioning;
    result.outOfService.EnteringMaintenance += entering;
    result.outOfService.InMaintenance += away;
    if (live > target) result.overReplicated++;
    if (total >= target) return false;

    result.underReplicated++;
    result.missingReplicas += target - total;

    const where = this.options.has('files') ? '' : `\n${path}: `;
    // The misplaced comma is Hadoop's.
    const maintained = this.options.has('maintenance')
      ? `${entering}, entering maintenance replica(s) and ${away} in maintenance replica(s)`
      : '';
    this.text += `${where} Under replicated ${extendedName(block.block)}. Target Replicas is ${target} but found ${live} live replica(s), ${decommissioned} decommissioned replica(s), ${decommissioning} decommissioning replica(s)${maintained}.\n`;
    return true;
  }

  /** How many replicas or internal blocks there should be. */
  private targetOf({ block, striped }: LocatedBlock): number {
    const group = striped && this.namesystem.blocks.ofFile(block.id);
    return group ? usedInternalBlocks(group).length : this.status.replication;
  }

  private checkRacks({ block, locations }: LocatedBlock, isUnder: boolean): boolean {
    const { datanodes } = this.namesystem.blocks;
    const missing = datanodes.missingRacks(locations, this.status.replication);
    if (missing === 0) return false;
    this.result.misReplicated++;
    if (this.options.has('replicate')) this.replicate(block.id);
    const where = this.options.has('files') ? '' : `${isUnder ? '' : '\n'}${this.path}: `;
    this.text += `${where} Replica placement policy is violated for ${extendedName(block)}. Block should be additionally replicated on ${missing} more rack(s). Total number of racks in the cluster: ${datanodes.racks}\n`;
    return true;
  }

  /** `-replicate`: queues a block that is in too few racks. */
  private replicate(id: number): void {
    const { blocks } = this.namesystem;
    const block = blocks.get(id);
    if (!block) return;
    blocks.redundancy.review(block);
    this.result.queuedForReplication++;
  }
}

function countReplicas({ locations }: LocatedBlock, state: DatanodeInfo['adminState']): number {
  return locations.filter(({ adminState }) => adminState === state).length;
}
