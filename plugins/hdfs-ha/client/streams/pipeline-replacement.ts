/**
 * Replaces a failed DataNode in a write pipeline.
 *
 * By default this needs a replication of three or more, and either the loss of half the pipeline or data
 * that readers may have seen. A surviving DataNode copies its replica to the replacement. Up to three
 * replacements are tried. If all fail, so does the write, unless the client is set to accept fewer replicas.
 */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, JavaException, resultOrException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { PATCH_BEHAVIOURS } from '../../patch-differences.ts';
import { datanodeName, datanodeNames } from '../../protocols/block-names.ts';
import type { DatanodeInfo, ExtendedBlock } from '../../protocols/blocks.ts';
import type { BlockOpResponse, TransferBlock } from '../../protocols/data-transfer.ts';
import { DataChannel } from '../../transfer/channel.ts';
import type { DFSClient } from '../dfs-client.ts';
import { readTimeout, STREAMER_LOG, type WrittenFile } from './stream-client.ts';

const KEYS = 'dfs.client.block.write.replace-datanode-on-failure';
const TRIES = 3;

interface Pipeline {
  readonly client: DFSClient;
  readonly file: WrittenFile;
  readonly stage: string;
  readonly block: ExtendedBlock | null;
  readonly nodes: readonly DatanodeInfo[];
  readonly failed: readonly DatanodeInfo[];
  readonly isAppend: boolean;
  readonly isHflushed: boolean;
}

/** Returns the DataNodes of the repaired pipeline. @throws JavaException if they are too few */
export async function replaceLostDataNode(pipeline: Pipeline): Promise<readonly DatanodeInfo[]> {
  const { client, file, nodes, isAppend, isHflushed } = pipeline;
  const { conf, log } = client;
  const policy =
    conf.read(hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.enable']) &&
    conf.read(hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.policy']);
  const isAtRisk = isAppend || isHflushed || 2 * nodes.length <= file.replication;
  const isWanted =
    policy === 'ALWAYS' || (policy === 'DEFAULT' && file.replication >= 3 && isAtRisk);
  if (!isWanted || nodes.length >= file.replication || pipeline.stage === 'PIPELINE_CLOSE')
    return nodes;

  const found = await resultOrException(() => addDataNode(pipeline, pipeline.failed));
  if (!(found instanceof JavaException)) return found;
  if (!conf.read(hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.best-effort']))
    throw found;

  const text = `Failed to replace datanode. Continue with the remaining datanodes since ${KEYS}.best-effort is set to true.`;
  log.warn(STREAMER_LOG, text, found);
  return nodes;
}

async function addDataNode(
  pipeline: Pipeline,
  excluded: readonly DatanodeInfo[],
): Promise<readonly DatanodeInfo[]> {
  const { client, file, nodes: existing } = pipeline;
  const { clientName, conf, log, namenode } = client;
  const block = pipeline.block!;
  const request = { src: file.src, clientName, block, existing, excluded, number: 1 };
  const { locations } = await namenode.getAdditionalDatanode(request);
  const newcomer = locations.find(({ uuid }) => !existing.some((node) => node.uuid === uuid));
  if (newcomer && locations.length > existing.length) {
    const tried = excluded.length - pipeline.failed.length;
    const source = existing[tried % existing.length]!;
    const error = await exceptionOf(() => transfer(client, block, source, newcomer));
    if (!error) return locations;
    const way = `from ${datanodeName(source)} to ${datanodeName(newcomer)}`;
    log.warn(STREAMER_LOG, `Error transferring data ${way}: ${error.message}`);
    const triesOnce = client.sys.release.behaviours.includes(PATCH_BEHAVIOURS.oneReplacement);
    if (triesOnce || tried + 1 === TRIES) throw error;
    return addDataNode(pipeline, [...excluded, newcomer]);
  }

  const least = conf.read(
    hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.min-replication'],
  );
  if (least > 0 && existing.length >= least) {
    const text = `Failed to find a new datanode to add to the write pipeline, continue to write to the pipeline with ${existing.length} nodes since it's no less than minimum replication: ${least} configured by ${KEYS}.min-replication.`;
    log.warn(STREAMER_LOG, text);
    return existing;
  }

  throw ioError(
    `Failed to replace a bad datanode on the existing pipeline due to no more good datanodes being available to try. (Nodes: current=${datanodeNames(locations)}, original=${datanodeNames(existing)}). The current failed datanode replacement policy is ${conf.read(hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.policy'])}, and a client may configure this via '${KEYS}.policy' in its configuration.`,
  );
}

/** Asks `source` to copy its replica to `target`. */
async function transfer(
  client: DFSClient,
  block: ExtendedBlock,
  source: DatanodeInfo,
  target: DatanodeInfo,
): Promise<void> {
  const { clientName } = client;
  const { address, xferPort } = source;
  const channel = await DataChannel.connect(client.sys, address, xferPort, readTimeout(client, 0));
  try {
    channel.send({
      op: 'TRANSFER_BLOCK',
      block,
      clientName,
      targets: [target],
    } satisfies TransferBlock);
    const { header } = await channel.receive<BlockOpResponse>(readTimeout(client, 2));
    if (header.status === 'SUCCESS') return;
    throw ioError('Failed to add a datanode');
  } finally {
    channel.close();
  }
}
