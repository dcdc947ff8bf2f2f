/** `ErasureCodingWorker`: computes a lost internal block from the other blocks of its group. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { ioException } from '../../hadoop-common/api.ts';
import { StripedReader } from '../client/streams/striped-reader.ts';
import { ecPolicyById } from '../erasure/policies.ts';
import { extendedName } from '../protocols/block-names.ts';
import type { ReconstructionTask } from '../protocols/datanode-protocol.ts';
import type { DataNode } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';

export async function reconstruct(
  datanode: DataNode,
  { block, group, storageType: type }: ReconstructionTask,
): Promise<void> {
  const { dataset, log, sys, conf } = datanode;
  const { cellBytes } = ecPolicyById(group.striped!.policy)!;
  const name = extendedName(block);
  const reader = new StripedReader({ sys, conf, log, clientName: '' }, name, group, new Map());
  try {
    const replica = dataset.create(block, 'TEMPORARY', { type });
    try {
      const unit = block.id - group.block.id;
      for (let offset = 0; offset < block.bytes; offset += cellBytes) {
        const length = Math.min(cellBytes, block.bytes - offset);
        const bytes = await reader.restore({ unit, offset, length });
        if (!bytes)
          throw ioError(
            `Can't find minimum sources required by reconstruction, block id: ${block.id}`,
          );
        dataset.files.append(replica, bytes);
      }
    } catch (error) {
      dataset.unfinalize(replica);
      throw error;
    }

    await dataset.finalize(replica);
    datanode.announce(replica, 'RECEIVED_BLOCK');
  } catch (error) {
    const text = `Failed to reconstruct striped block: ${name}`;
    log.warn(DATANODE_LOG, text, ioException(error));
  }
}
