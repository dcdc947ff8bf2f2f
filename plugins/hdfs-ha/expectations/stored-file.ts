/** Puts a file together from the NameNode's locations and the DataNodes' replicas, as a reader would. */

import { joinBytes } from '../../hadoop-common/api.ts';
import type { ReplicaView } from '../datanode/replicas-view.ts';
import { restoreUnits } from '../erasure/codec.ts';
import { type ErasureCodingPolicy, ecPolicyById, unitLength } from '../erasure/policies.ts';
import { cellRange } from '../erasure/stripes.ts';
import type { BlockView, LayoutView, LocationView } from '../namenode/namesystem/path-view.ts';

const NOTHING = new Uint8Array(0);

export interface BadReplica {
  readonly location: LocationView;
  readonly flaw: 'unreachable' | 'gone' | 'outdated' | 'damaged' | 'short';
}

export class StoredFile {
  private readonly policy: ErasureCodingPolicy | undefined;

  /** `replicasAt` returns undefined for a DataNode that does not answer the reader. */
  constructor(
    private readonly layout: LayoutView,
    private readonly replicasAt: (location: LocationView) => readonly ReplicaView[] | undefined,
  ) {
    this.policy = layout.ecPolicy === 0 ? undefined : ecPolicyById(layout.ecPolicy);
  }

  get unreadableBlock(): BlockView | undefined {
    const needed = this.policy?.dataUnits ?? 1;
    return this.layout.blocks.find((block) => this.partsOf(block).size < needed);
  }

  /** The bytes of a readable file, if the DataNodes were asked for their data. */
  get contents(): Uint8Array {
    const { policy, layout } = this;
    const blocks = layout.blocks.map((block) => {
      const parts = this.partsOf(block);
      return policy ? joinCells(policy, block.bytes, parts) : (parts.get(0) ?? NOTHING);
    });
    return joinBytes(blocks).subarray(0, layout.frozenLength ?? undefined);
  }

  /** The live replicas of the block that has the fewest: as the NameNode counts them, and those that can be read. */
  get liveReplicas(): { readonly counted: number; readonly readable: number } | undefined {
    if (this.layout.blocks.length === 0) return undefined;
    return {
      counted: this.fewestLive(() => true),
      readable: this.fewestLive((block, location) => this.read(block, location) !== undefined),
    };
  }

  /** The locations of a block from which a reader gets nothing, each with the reason. */
  badReplicas(block: BlockView): BadReplica[] {
    return block.locations
      .filter((location) => !this.read(block, location))
      .map((location) => ({ location, flaw: this.flawOf(block, location) }));
  }

  private flawOf(block: BlockView, location: LocationView): BadReplica['flaw'] {
    const replicas = this.replicasAt(location);
    if (!replicas) return 'unreachable';
    const replica = replicas.find(({ id }) => id === location.id);
    if (!replica) return 'gone';
    if (replica.stamp < block.stamp) return 'outdated';
    return replica.bytes < 0 ? 'damaged' : 'short';
  }

  private fewestLive(counts: (block: BlockView, location: LocationView) => boolean): number {
    const numbers = this.layout.blocks.map((block) => {
      const live = block.locations.filter((location) => location.isLive && counts(block, location));
      return this.policy ? new Set(live.map(({ id }) => id)).size : live.length;
    });
    return Math.min(...numbers);
  }

  /** The readable internal blocks of a group by their index. A replicated block is its own part 0. */
  private partsOf(block: BlockView): Map<number, Uint8Array> {
    const parts = new Map<number, Uint8Array>();
    // A short group leaves some units empty.
    for (let unit = 0; this.policy && unit < this.policy.dataUnits; unit++) {
      if (unitLength(this.policy, block.bytes, unit) === 0) parts.set(unit, NOTHING);
    }
    for (const location of block.locations) {
      const unit = location.id - block.id;
      const data = parts.get(unit) ?? this.read(block, location);
      if (data) parts.set(unit, data);
    }
    return parts;
  }

  private read(block: BlockView, location: LocationView): Uint8Array | undefined {
    const { policy } = this;
    const replicas = this.replicasAt(location);
    if (!replicas) return undefined;
    const bytes = policy ? unitLength(policy, block.bytes, location.id - block.id) : block.bytes;
    const replica = replicas.find(({ id }) => id === location.id);
    // The pipeline of a new block may still be on its way.
    if (!replica) return bytes === 0 ? NOTHING : undefined;
    if (replica.stamp < block.stamp || replica.bytes < bytes) return undefined;
    // Only the DataNodes know the length of a block that is being written.
    return (replica.data ?? NOTHING).subarray(0, block.isComplete ? bytes : undefined);
  }
}

function joinCells(
  policy: ErasureCodingPolicy,
  groupBytes: number,
  parts: ReadonlyMap<number, Uint8Array>,
): Uint8Array {
  const units = Array.from(
    { length: policy.dataUnits },
    (_, unit) => parts.get(unit) ?? restoreUnits(policy, parts, [unit])[0]!,
  );

  const bytes = new Uint8Array(groupBytes);
  for (let at = 0; at < groupBytes; at += policy.cellBytes) {
    const { unit, offset, length } = cellRange(policy, at, groupBytes);
    bytes.set(units[unit]!.subarray(offset, offset + length), at);
  }
  return bytes;
}
