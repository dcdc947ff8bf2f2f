/** Creates blocks, and erasure-coded block groups with their internal blocks. */

import { ecPolicyById } from '../../erasure/policies.ts';
import type { Block } from '../../protocols/blocks.ts';
import type { BlockInfo, INodeFile, StorageInfo } from './block-info.ts';
import { updateInternalBlocks } from './striped-blocks.ts';

export function newBlock(block: Block, file: INodeFile): BlockInfo {
  const policy = ecPolicyById(file.ecPolicy);
  const added = emptyBlock(block, file);
  if (!policy) return added;
  const blocks = new Map<number, BlockInfo>();
  for (let unit = 0; unit < policy.dataUnits + policy.parityUnits; unit += 1) {
    blocks.set(unit, { ...emptyBlock({ ...block, id: block.id + unit }, file), group: added });
  }
  added.units = { policy, blocks };
  updateInternalBlocks(added, block);
  return added;
}

function emptyBlock({ id, bytes, stamp }: Block, file: INodeFile): BlockInfo {
  return {
    id,
    bytes,
    stamp,
    state: 'UNDER_CONSTRUCTION',
    file,
    storages: new Set(),
    expected: [],
    recoveryId: 0,
    truncateTo: null,
  };
}

/** `setExpectedLocations`. A group takes one storage for each internal block. */
export function setExpectedLocations(block: BlockInfo, storages: readonly StorageInfo[]): void {
  if (block.units) {
    const units = [...block.units.blocks.values()];
    for (const [at, storage] of storages.entries()) setExpectedLocations(units[at]!, [storage]);
    return;
  }
  block.expected = storages.map((storage) => ({
    storage,
    stamp: block.stamp,
    bytes: block.bytes,
    state: 'RBW',
    chosenAsPrimary: false,
  }));
}
