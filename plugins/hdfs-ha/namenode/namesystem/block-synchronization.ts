/** `FSNamesystem.commitBlockSynchronization`: the result of a block recovery by DataNodes. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { blockName, xferAddress } from '../../protocols/block-names.ts';
import type { DatanodeProtocol } from '../../protocols/datanode-protocol.ts';
import { isComplete } from '../blocks/block-info.ts';
import { setExpectedLocations } from '../blocks/new-block.ts';
import { removeLastBlock, updateBlockStamp } from './file-changes.ts';
import { finalizeFile, persistBlocks } from './file-writing.ts';
import { pathOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

type Params = Parameters<DatanodeProtocol['commitBlockSynchronization']>[0];

/** @throws IOException if the result is not from the block's current recovery */
export function commitSynchronization(ns: Namesystem, params: Params): void {
  const { block, newStamp, newLength, newTargets, closeFile, deleteBlock } = params;
  const log = (text: string) => ns.log.info('namenode.FSNamesystem', text);
  const name = blockName(block);
  const targets = newTargets.map(xferAddress).join(', ');
  log(
    `commitBlockSynchronization(oldBlock=${name}, newgenerationstamp=${newStamp}, newlength=${newLength}, newtargets=[${targets}], closeFile=${closeFile}, deleteBlock=${deleteBlock})`,
  );

  const stored = ns.blocks.ofFile(block.id);
  if (!stored?.file) {
    // The block is already deleted, so this is a retry of a call whose response was lost.
    if (deleteBlock) return;
    throw ioError(`Block (=${name}) not found`);
  }

  const { file } = stored;
  if (!file.writer || isComplete(stored)) return;
  if (stored.recoveryId !== newStamp) {
    throw ioError(
      `The recovery id ${newStamp} does not match current recovery id ${stored.recoveryId} for block ${name}`,
    );
  }

  if (deleteBlock) {
    removeLastBlock(ns, file);
  } else {
    updateBlockStamp(ns, stored, { ...stored, bytes: newLength, stamp: newStamp });
    stored.state = 'UNDER_CONSTRUCTION';
    stored.truncateTo = null;
    const storages = ns.blocks.datanodes.storagesOf(newTargets, params.newTargetStorages);
    setExpectedLocations(stored, storages);
    if (closeFile) for (const storage of storages) ns.blocks.addStored(stored, storage);
  }
  ns.blocks.recoveries.succeeded(stored);

  if (!closeFile) {
    persistBlocks(ns, file);
    log(`commitBlockSynchronization(${name}) successful`);
    return;
  }

  if (!deleteBlock) ns.blocks.commitOrComplete(stored, stored);
  finalizeFile(ns, file);
  log(
    `commitBlockSynchronization(oldBlock=${name}, file=${pathOf(file)}, newgenerationstamp=${newStamp}, newlength=${newLength}, newtargets=[${targets}]) successful`,
  );
}
