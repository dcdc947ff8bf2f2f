/** `fsck -move`: saves the readable blocks of a damaged file. */

import { JavaException } from '../../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { DFSInputStream } from '../../client/streams/dfs-input-stream.ts';
import type { FileOutput } from '../../client/streams/stream-client.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';

const FOLDER = '/lost+found';
const LOG = 'namenode.NameNode';

/** Writes each sequence of readable blocks to a file of its own: `/lost+found/a/b.txt/0`. */
export async function copyToLostAndFound(
  fs: DistributedFileSystem,
  path: string,
  permission: number,
  blocks: readonly LocatedBlock[],
): Promise<void> {
  const { client } = fs;
  const target = `${FOLDER}${path}`;
  let chain: FileOutput | undefined;
  let chains = 0;

  try {
    if (!(await fs.status(FOLDER))) await fs.mkdirs(FOLDER);
    if (await fs.status(target)) {
      const why = `because ${target} already exists.`;
      client.log.warn(LOG, `Fsck: can't copy the remains of ${path} to lost+found, ${why}`);
      return;
    }

    await fs.mkdirs(target, permission);
    const source = await DFSInputStream.open(client, path);
    for (const { locations, corrupt, offset, block } of blocks) {
      if (locations.length === 0 || corrupt) {
        await chain?.close();
        chain = undefined;
        continue;
      }
      chain ??= await fs.create(`${target}/${chains++}`);
      await chain.write(await source.read(offset, block.bytes));
    }

    await chain?.close();
    const what = `Fsck: copied the remains of the corrupted file ${path} to ${FOLDER}`;
    client.log.info(LOG, what);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    client.log.error(LOG, `copyBlocksToLostFound: error processing ${path}`, error);
  }
}
