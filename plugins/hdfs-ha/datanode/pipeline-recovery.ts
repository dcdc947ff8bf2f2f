/**
 * Reopens a replica for an append or a pipeline recovery. The replica must have a state that fits the
 * stage, and the generation stamp and length that the writer expects. It then gets the new stamp. Bytes that
 * were not acknowledged are truncated, because the writer sends them again.
 */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { extendedName } from '../protocols/block-names.ts';
import type { ReplicaState } from '../protocols/blocks.ts';
import type { WriteBlock } from '../protocols/data-transfer.ts';
import { replicaNotFound, unfinalizedReplicaError } from './exceptions.ts';
import { DATASET_LOG, type FsDataset } from './fs-dataset.ts';
import type { Replica } from './replica.ts';

interface StageRule {
  /** The prefix of the log message. Undefined for an append, which logs the replica instead. */
  readonly says?: string;
  readonly from: readonly ReplicaState[];
  readonly to: 'RBW' | 'FINALIZED';
  readonly refusal?: string;
}

const CLOSED_OR_OPEN = {
  from: ['FINALIZED', 'RBW'],
  refusal: "Cannot recover append/close to a replica that's not FINALIZED and not RBW",
} as const;

const STAGE_RULES: Partial<Record<WriteBlock['stage'], StageRule>> = {
  PIPELINE_SETUP_APPEND: { from: ['FINALIZED'], to: 'RBW' },
  PIPELINE_SETUP_APPEND_RECOVERY: {
    ...CLOSED_OR_OPEN,
    says: 'Recover failed append to',
    to: 'RBW',
  },
  PIPELINE_CLOSE_RECOVERY: { ...CLOSED_OR_OPEN, says: 'Recover failed close', to: 'FINALIZED' },
  PIPELINE_SETUP_STREAMING_RECOVERY: {
    says: 'Recover RBW replica',
    from: ['RBW'],
    to: 'RBW',
    refusal: 'Cannot recover a non-RBW replica',
  },
};

/** @throws JavaException */
export function resumeReplica(dataset: FsDataset, request: WriteBlock): Promise<Replica> {
  const { block, newStamp, stage } = request;
  const name = extendedName(block);
  const { says, from, to, refusal } = STAGE_RULES[stage] ?? {};
  if (!from || !to) throw ioError(`Unsupported stage ${stage} while receiving block ${name}`);

  if (says) dataset.log.info(DATASET_LOG, `${says} ${name}`);
  return dataset.locked(async () => {
    const replica = dataset.find(block.poolId, block.id);
    if (!replica) throw replicaNotFound(`Replica does not exist ${name}`);

    if (!says) dataset.log.info(DATASET_LOG, `Appending to ${replica}`);
    if (!from.includes(replica.state)) {
      throw refusal ? replicaNotFound(`${refusal} ${replica}`) : unfinalizedReplicaError(block);
    }

    replica.writer?.stop();
    if (says && (replica.stamp < block.stamp || replica.stamp > newStamp)) {
      throw replicaNotFound(
        `Cannot append to a replica with unexpected generation stamp ${name}. Expected GS range is [${block.stamp}, ${newStamp}].`,
      );
    }

    fitLength(dataset, replica, request);
    await dataset.files.move(replica, () => {
      Object.assign(replica, { stamp: newStamp, state: to, writer: undefined });
      if (to === 'FINALIZED') replica.bytesAcked = replica.bytesOnDisk;
    });
    dataset.observe(replica);
    return replica;
  });
}

/** Checks the length. Only a streaming recovery accepts a range of lengths, and truncates the replica. */
function fitLength(dataset: FsDataset, replica: Replica, request: WriteBlock): void {
  const { stage, minBytesRcvd: minBytes, maxBytesRcvd: maxBytes } = request;
  const { bytesAcked, bytesOnDisk } = replica;

  if (stage !== 'PIPELINE_SETUP_STREAMING_RECOVERY') {
    if (bytesOnDisk === minBytes) return;
    throw ioError(
      `Corrupted replica ${replica} with a length of ${bytesOnDisk} expected length is ${minBytes}`,
    );
  }

  if (bytesAcked < minBytes || bytesOnDisk > maxBytes) {
    throw replicaNotFound(
      `Unmatched length replica ${replica}: BytesAcked = ${bytesAcked} BytesRcvd = ${bytesOnDisk} are not in the range of [${minBytes}, ${maxBytes}].`,
    );
  }

  if (bytesOnDisk > bytesAcked) dataset.files.truncate(replica, bytesAcked);
}
