/** Retries `addBlock` and `complete`, which a NameNode refuses until DataNodes have reported the last block. */

import { JAVA, JavaException, resultOrException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { HDFS } from '../../namenode/namesystem/exceptions.ts';
import { extendedName } from '../../protocols/block-names.ts';
import type { ExtendedBlock, LocatedBlock } from '../../protocols/blocks.ts';
import type { DFSClient } from '../dfs-client.ts';
import type { WrittenFile } from './stream-client.ts';

const LOG = 'hdfs.DFSOutputStream';
/** Time before the client logs that it is waiting. */
const QUIET_MS = 5_000;

interface Retry {
  readonly retriesLeft: number;
  readonly elapsedMs: () => number;
  /** Exponential backoff. */
  readonly pause: () => Promise<void>;
}

/** The retries that the configuration allows, timed from `beganMs`. */
function* retries({ conf, sys }: DFSClient, beganMs: number): Generator<Retry, undefined> {
  const count = conf.read(hdfsKeys['dfs.client.block.write.locateFollowingBlock.retries']);
  const firstMs = conf.read(
    hdfsKeys['dfs.client.block.write.locateFollowingBlock.initial.delay.ms'],
  );
  const maxMs = conf.read(hdfsKeys['dfs.client.block.write.locateFollowingBlock.max.delay.ms']);
  for (let done = 0; done !== count; done++) {
    const pauseMs = done === 0 ? firstMs : Math.min(firstMs * 2 ** done, maxMs);
    yield {
      retriesLeft: count - done - 1,
      elapsedMs: () => sys.clock.monotonic() - beganMs,
      pause: () => sys.sleep(pauseMs),
    };
  }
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
  for (const { retriesLeft, elapsedMs, pause } of retries(client, sys.clock.monotonic())) {
    const answer = await resultOrException(ask);
    if (!(answer instanceof JavaException)) return answer;
    if (answer.javaClass !== HDFS.notReplicatedYet) throw answer;
    log.info(LOG, 'Exception while adding a block', answer);
    if (elapsedMs() > QUIET_MS) {
      log.info(LOG, `Waiting for replication for ${Math.floor(elapsedMs() / 1_000)} seconds`);
    }
    log.warn(LOG, `NotReplicatedYetException sleeping ${src} retries left ${retriesLeft}`);
    await pause();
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
  for (const { elapsedMs, pause } of retries(client, sys.clock.monotonic())) {
    if (await ask()) return;
    await pause();
    if (elapsedMs() > QUIET_MS) log.info(LOG, `Could not complete ${src} retrying...`);
  }
  if (await ask()) return;
  const why = `Unable to close file because the last block ${last && extendedName(last)} does not have enough number of replicas.`;
  throw new JavaException(JAVA.io, why);
}
