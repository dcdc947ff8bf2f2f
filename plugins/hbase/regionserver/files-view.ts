/** A read-only view for `cluster: redundant`: the files from which another server would recover this one's regions. */

import { isReference, linkTarget } from '../fs/store-file-link.ts';
import { textOfBytes } from '../protocols/bytes.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { WalManager } from './logs.ts';
import type { Regions } from './regions.ts';

/** The least length of each file in bytes, by its path in HDFS. */
export type FilesView = Readonly<Record<string, number>>;

export function exposeFiles(server: HBaseServer, regions: Regions, logs: WalManager): void {
  server.sys.expose('files', (): FilesView => {
    const storeFiles = regions.all().flatMap(({ region, storage }) =>
      [...storage.files].flatMap(([family, files]) => {
        const folder = server.fs.layout.family(region.info, textOfBytes(family));
        // A link or a reference has the size of the file to which it points.
        return files.map(({ name, bytes }) => [
          `${folder}/${name}`,
          linkTarget(name) || isReference(name) ? 0 : bytes,
        ]);
      }),
    );
    return Object.fromEntries([...storeFiles, ...logs.neededPaths.map((path) => [path, 0])]);
  });
}
