/** `Dispatcher.DDatanode` and its `StorageGroup`: what one iteration plans for a DataNode. */

import { DEFAULT_RACK } from '../../../hadoop-common/api.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { Block, DatanodeInfo } from '../../protocols/blocks.ts';
import type { StorageType } from '../../protocols/storage-policy.ts';

/** A planned amount of bytes for a target. */
export interface MoveTask {
  readonly target: StorageGroup;
  bytes: number;
}

/** `DBlock` */
export interface MovableBlock {
  readonly block: Block;
  locations: readonly StorageGroup[];
}

export class StorageGroup {
  scheduledBytes = 0;
  /** The planned moves from this group. */
  readonly tasks: MoveTask[] = [];
  /** After an error, the DataNode gets no moves until this time. */
  delayedUntilMs = 0;

  constructor(
    readonly datanode: DatanodeInfo,
    private readonly maxBytes: number,
    readonly type: StorageType = 'DISK',
  ) {}

  /** How many more bytes this iteration may move to or from it. */
  get availableBytes(): number {
    return this.maxBytes - this.scheduledBytes;
  }

  get rack(): string {
    return this.datanode.rack ?? DEFAULT_RACK;
  }

  get name(): string {
    return xferAddress(this.datanode);
  }

  toString(): string {
    return `${this.name}:${this.type}`;
  }
}

/** `StorageGroupMap`: a DataNode has a group for each type of storage. */
export function groupKey(uuid: string, type: StorageType = 'DISK'): string {
  return `${uuid} ${type}`;
}
