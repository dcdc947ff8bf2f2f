/**
 * Block recovery: the DataNode that a NameNode chooses gives all replicas of a block the same length.
 *
 * It stops their writers, and ignores replicas that are empty or have an older generation stamp. The length is
 * that of the finalized replicas, else of the shortest RBW replica, else of the shortest RWR replica. The
 * replicas that qualify get the new stamp, and their locations are reported to the active NameNode.
 */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { exceptionOf, JavaException, resultOrException } from '../../hadoop-common/api.ts';
import { blockName, extendedName, xferAddress, xferAddresses } from '../protocols/block-names.ts';
import type { DatanodeInfo, ReplicaState } from '../protocols/blocks.ts';
import {
  INTER_DATANODE_PROTOCOL,
  type InterDatanodeProtocol,
  type RecoveringBlock,
  type ReplicaRecoveryInfo,
} from '../protocols/datanode-protocol.ts';
import type { BlockPool } from './block-pool.ts';
import { RECOVERY_IN_PROGRESS } from './exceptions.ts';
import { DATANODE_LOG } from './log.ts';

const PROTOCOL_LOG = 'protocol.InterDatanodeProtocol';

interface StoppedReplica extends ReplicaRecoveryInfo {
  readonly node: DatanodeInfo;
}

export async function recoverBlocks(
  pool: BlockPool,
  who: string,
  blocks: readonly RecoveringBlock[],
): Promise<void> {
  const { log } = pool.datanode;
  for (const task of blocks) {
    const name = extendedName(task.block);
    const targets = task.locations.map((node) => `/${xferAddress(node)}`).join(', ');
    log.info(
      DATANODE_LOG,
      `BlockRecoveryWorker: ${who} calls recoverBlock(${name}, targets=[${targets}], newGenerationStamp=${task.newStamp}, newBlock=null, isStriped=false)`,
    );
    const error = await exceptionOf(() => recover(pool, task));
    if (error) log.warn(DATANODE_LOG, `recoverBlocks FAILED: ${name}`, error);
  }
}

/** @throws JavaException */
async function recover(pool: BlockPool, task: RecoveringBlock): Promise<void> {
  const { log, rpc, settings } = pool.datanode;
  const { block, locations, newStamp } = task;
  const name = extendedName(block);
  const { ms: rpcTimeoutMs, key: rpcTimeoutKey } = settings.socketTimeout;
  const limit = { rpcTimeoutMs, rpcTimeoutKey };
  const peer = ({ address: host, ipcPort: port }: DatanodeInfo) =>
    rpc.proxy<InterDatanodeProtocol>(INTER_DATANODE_PROTOCOL, { host, port }, limit);

  const answers: (StoppedReplica | null)[] = [];
  for (const node of locations) {
    const answer = await resultOrException(() =>
      peer(node).initReplicaRecovery({ recovering: task }),
    );
    const at = xferAddress(node);
    if (!(answer instanceof JavaException)) answers.push(answer && { node, ...answer });
    else if (answer.javaClass === RECOVERY_IN_PROGRESS) {
      const text = `Recovery for replica ${name} on data-node ${at} is already in progress. Recovery id = ${newStamp} is aborted.`;
      return log.warn(PROTOCOL_LOG, text, answer);
    } else
      log.warn(PROTOCOL_LOG, `Failed to recover block (block=${name}, datanode=${at})`, answer);
  }
  if (answers.length === 0)
    throw ioError(`All datanodes failed: block=${name}, datanodeids=${xferAddresses(locations)}`);
  const members = membersOf(task, answers);
  const lengths = members.map((member) => member.block.bytes);
  const deleteBlock = members.length === 0;
  const newLength = deleteBlock ? 0 : Math.min(...lengths, task.truncateTo ?? Infinity);
  if (deleteBlock) {
    const text = `syncBlock for block ${name}, all datanodes don't have the block or their replicas have 0 length. The block can be deleted.`;
    log.info(DATANODE_LOG, text);
  }

  const storages = new Map<DatanodeInfo, string>();
  for (const { node, block: replica } of members) {
    const update = { block: { ...replica, poolId: block.poolId }, recoveryId: newStamp };
    const answer = await resultOrException(() =>
      peer(node).updateReplicaUnderRecovery({ ...update, newBlockId: block.id, newLength }),
    );
    if (answer instanceof JavaException) {
      const text = `Failed to updateBlock (newblock=${name}, datanode=${xferAddress(node)})`;
      log.warn(PROTOCOL_LOG, text, answer);
    } else storages.set(node, answer.storageId);
  }
  if (storages.size === 0 && !deleteBlock) {
    const failed = xferAddresses(members.map(({ node }) => node));
    throw ioError(`Cannot recover ${name}, the following datanodes failed: ${failed}`);
  }
  if (!pool.active) throw ioError(`Block pool ${block.poolId} has not recognized an active NN`);
  await pool.active.namenode.commitBlockSynchronization({
    block,
    newStamp,
    newLength,
    closeFile: true,
    deleteBlock,
    newTargets: [...storages.keys()],
    newTargetStorages: [...storages.values()],
  });
}

/** Returns the replicas that the recovery keeps; none if the block has no data. @throws JavaException */
function membersOf(
  { block, locations }: RecoveringBlock,
  answers: readonly (StoppedReplica | null)[],
): StoppedReplica[] {
  const current = answers.filter(
    (answer): answer is StoppedReplica =>
      answer !== null && answer.block.stamp >= block.stamp && answer.block.bytes > 0,
  );
  const inState = (...states: ReplicaState[]) =>
    current.filter(({ originalState }) => states.includes(originalState));
  const [model, ...others] = inState('FINALIZED');
  if (model) {
    const { bytes } = model.block;
    const odd = others.find((replica) => replica.block.bytes !== bytes)?.block;
    if (!odd) return inState('FINALIZED', 'RBW').filter((replica) => replica.block.bytes === bytes);
    throw ioError(
      `Inconsistent size of finalized replicas. Replica ${blockName(odd)}[numBytes=${odd.bytes},originalReplicaState=FINALIZED] expected size: ${bytes}`,
    );
  }

  const best = [inState('RBW'), inState('RWR')].find(({ length }) => length > 0);
  if (best || current.length === 0) return best ?? [];

  throw ioError(
    `Found ${current.length} replica(s) for block ${extendedName(block)} but none is in RWR or better state. datanodeids=${xferAddresses(locations)}`,
  );
}
