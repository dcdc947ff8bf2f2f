/** The types of storage that new replicas still need, and the storages that were chosen. */

import { STORAGE_TYPES, type StorageType } from '../../protocols/storage-policy.ts';
import type { DatanodeDescriptor, StorageInfo } from './block-info.ts';

export class WantedStorages {
  readonly found: StorageInfo[] = [];
  constructor(
    readonly types: StorageType[],
    private readonly blockSize: number,
  ) {}

  has(node: DatanodeDescriptor): boolean {
    return this.storageOf(node) !== undefined;
  }

  take(node: DatanodeDescriptor): void {
    const storage = this.storageOf(node);
    if (!storage) return;
    this.types.splice(this.types.indexOf(storage.type), 1);
    this.found.push(storage);
  }

  /** Returns the node's first usable storage of the fastest storage type that is still needed. */
  private storageOf(node: DatanodeDescriptor): StorageInfo | undefined {
    const good = [...node.storages.values()].filter(
      ({ failed, remaining }) => !failed && remaining >= this.blockSize,
    );
    for (const type of STORAGE_TYPES) {
      const storage =
        this.types.includes(type) && good.find((storageInfo) => storageInfo.type === type);
      if (storage) return storage;
    }
    return undefined;
  }
}
