/** Retries `addBlock` and `complete`, which a NameNode refuses until DataNodes have reported the last block. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, resultOrException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { HDFS_EXCEPTION } from '../../namenode/namesystem/exceptions.ts';
import { extendedName } from '../../protocols/block-names.ts';
import type { ExtendedBlock, LocatedBlock } from '../../protocols/blocks.ts';
import type { DFSClient } from '../dfs-client.ts';
import type { WrittenFile } from './stream-client.ts';

const LOG = 'hdfs.DFSOutputStream';
/** Time before the client logs that it is waiting. */
const QUIET_MS = 5_000;

/** The retries that the configuration allows, with exponential backoff. */
function* retries({ conf, sys }: DFSClient): Generator<{ retriesLeft: number; pauseMs: number }> {
  const limit = hdfsKeys['dfs.client.block.write.locateFollowingBlock.retries'];
  const count = conf.read(limit);
  const firstMs = conf.read(
    hdfsKeys['dfs.client.block.write.locateFollowingBlock.initial.delay.ms'],
  );
  const maxMs = conf.read(hdfsKeys['dfs.client.block.write.locateFollowingBlock.max.delay.ms']);
  for (let done = 0; done !== count; done++) {
    const pauseMs = done === 0 ? firstMs : Math.min(firstMs * 2 ** done, maxMs);
    yield { retriesLeft: count - done - 1, pauseMs };
  }
  sys.ranOut(limit.name, count);
}

/** Asks for the next block of a file. @throws JavaException */
export async function allocateBlock(
  client: DFSClient,
  { src, fileId, favoredNodes }: WrittenFile,
  previous: ExtendedBlock | null,
  excluded: readonly string[],
): Promise<LocatedBlock> {
  const { namenode, clientName, log, sys } = client;
  const request = { src, clientName, previous, excluded, fileId };
  const ask = () => namenode.addBlock(favoredNodes ? { ...request, favoredNodes } : request);
  const beganMs = sys.clock.monotonic();
  for (const { retriesLeft, pauseMs } of retries(client)) {
    const answer = await resultOrException(ask);
    if (!(answer instanceof JavaException)) return answer;
    if (answer.javaClass !== HDFS_EXCEPTION.notReplicatedYet) throw answer;
    log.info(LOG, 'Exception while adding a block', answer);
    const elapsedMs = sys.clock.monotonic() - beganMs;
    if (elapsedMs > QUIET_MS) {
      log.info(LOG, `Waiting for replication for ${Math.floor(elapsedMs / 1_000)} seconds`);
    }
    log.warn(LOG, `NotReplicatedYetException sleeping ${src} retries left ${retriesLeft}`);
    await sys.sleep(pauseMs);
  }

  return ask();
}

/** Closes a file at the NameNode. @throws JavaException */
export async function completeFile(
  client: DFSClient,
  { src, fileId }: WrittenFile,
  last: ExtendedBlock | null,
): Promise<void> {
  const { namenode, clientName, log, sys } = client;
  const ask = () => namenode.complete({ src, clientName, last, fileId });
  const beganMs = sys.clock.monotonic();
  for (const { pauseMs } of retries(client)) {
    if (await ask()) return;
    await sys.sleep(pauseMs);
    const isLate = sys.clock.monotonic() - beganMs > QUIET_MS;
    if (isLate) log.info(LOG, `Could not complete ${src} retrying...`);
  }
  if (await ask()) return;

  const why = `Unable to close file because the last block ${last && extendedName(last)} does not have enough number of replicas.`;
  throw ioError(why);
}
