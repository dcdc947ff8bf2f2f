/** `Dispatcher.DDatanode` and its `StorageGroup`: what one iteration plans for a DataNode. */

import { DEFAULT_RACK } from '../../../hadoop-common/api.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { Block, DatanodeInfo } from '../../protocols/blocks.ts';
import type { StorageType } from '../../protocols/storage-policy.ts';

/** The number of bytes to move to one target. */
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

  /** How many more bytes this iteration may move to or from this storage group. */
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

/** `StorageGroupMap`: the key of a storage group. A DataNode has one group for each storage type. */
export function groupKey(uuid: string, type: StorageType = 'DISK'): string {
  return `${uuid} ${type}`;
}
