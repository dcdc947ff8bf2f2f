/** The files that `hdfs mover` examines: a depth-first walk of the paths and of their snapshots. */

import { JavaException, resultOrException } from '../../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import type { FileStatus } from '../../protocols/client-protocol.ts';
import { childOf } from '../fs/path.ts';

export const MOVER_LOG = 'mover.Mover';

interface File {
  readonly path: string;
  readonly status: FileStatus;
}

/** Skips a file in a snapshot if the file itself still exists, since both have the same blocks. */
export async function* filesBelow(
  fs: DistributedFileSystem,
  paths: readonly string[],
): AsyncGenerator<File> {
  const { namenode, log } = fs.client;
  const snapshottable = (await namenode.getSnapshottableDirListing({})).map(({ path }) => path);

  // A stack of files to yield and of directory listing pages to fetch.
  const work: (File | { readonly src: string; readonly startAfter: string })[] = [];
  const firstPage = (src: string) => ({ src, startAfter: '' });
  work.push(...paths.map(firstPage).reverse());

  for (let next = work.pop(); next; next = work.pop()) {
    if ('status' in next) {
      const current = next.path.replace(/\/\.snapshot\/[^/]+(?=\/)/, '');
      if (current === next.path || !(await fs.status(current))) yield next;
      continue;
    }

    const request = next;
    const { src } = request;
    const page = await resultOrException(() => namenode.getListing(request));
    if (page instanceof JavaException) {
      const text = `Failed to list directory ${src}. Ignore the directory and continue.`;
      log.warn(MOVER_LOG, text, page);
      continue;
    }

    if (page?.remaining) work.push({ src, startAfter: page.entries.at(-1)?.name ?? '' });
    for (const status of page?.entries.toReversed() ?? []) {
      const path = status.name === '' ? src : childOf(src, status.name);
      if (snapshottable.includes(path)) work.push(firstPage(childOf(path, '.snapshot')));
      work.push(status.isDirectory ? firstPage(path) : { path, status });
    }
  }
}
