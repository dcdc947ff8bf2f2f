/** `BlocksMap`: blocks by id. For erasure coding, DataNodes refer to internal blocks, and clients to groups. */

import { type BlockInfo, isComplete } from './block-info.ts';

export class BlocksMap {
  /** Replicated blocks, and the internal blocks of erasure-coded groups. */
  private readonly blocks = new Map<number, BlockInfo>();
  private readonly groupsById = new Map<number, BlockInfo>();

  /** Looks up a block id that a DataNode reported. For erasure coding, finds the internal block, not the group. */
  get(id: number): BlockInfo | undefined {
    return this.blocks.get(id);
  }

  /** Looks up a block id that a client sent. Prefers a group to its first internal block, which has the same id. */
  ofFile(id: number): BlockInfo | undefined {
    return this.groupsById.get(id) ?? this.blocks.get(id);
  }

  get all(): Iterable<BlockInfo> {
    return this.blocks.values();
  }

  /** The block groups of erasure-coded files. */
  get striped(): readonly BlockInfo[] {
    return [...this.groupsById.values()];
  }

  /** `getTotalBlocks`: the number of blocks. An erasure-coded group counts as one. */
  get total(): number {
    if (this.groupsById.size === 0) return this.blocks.size;
    return this.groupsById.size + [...this.all].filter(({ group }) => !group).length;
  }

  /** The number of complete blocks. */
  get completeTotal(): number {
    let count = this.striped.filter(isComplete).length;
    for (const block of this.all) if (isComplete(block) && !block.group) count += 1;
    return count;
  }

  add(block: BlockInfo): void {
    if (!block.units) {
      this.blocks.set(block.id, block);
      return;
    }
    this.groupsById.set(block.id, block);
    for (const unit of block.units.blocks.values()) this.add(unit);
  }

  protected delete({ id, units }: BlockInfo): void {
    if (units) this.groupsById.delete(id);
    else this.blocks.delete(id);
  }
}
