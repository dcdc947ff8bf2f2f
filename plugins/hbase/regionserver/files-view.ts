/** A read-only view for `cluster: redundant`: the files from which another server would recover this one's regions. */

import type { Layout } from '../fs/layout.ts';
import { linkTarget, withoutReference } from '../fs/store-file-link.ts';
import { textOfBytes } from '../protocols/bytes.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { WalManager } from './logs.ts';
import type { Regions } from './regions.ts';
import type { StoreFile } from './store-file.ts';

/** One of the paths must exist in HDFS, and have at least that length. */
export type NeededFile = { readonly paths: readonly string[]; readonly bytes: number };

export function exposeFiles(server: HBaseServer, regions: Regions, logs: WalManager): void {
  server.sys.expose('files', (): NeededFile[] => [
    ...regions
      .all()
      .flatMap(({ region, storage }) =>
        [...storage.files].flatMap(([family, files]) =>
          files.flatMap((file) =>
            neededFor(file, server.fs.layout, region.info, textOfBytes(family)),
          ),
        ),
      ),
    ...logs.neededPaths.map((path) => ({ paths: [path], bytes: 0 })),
  ]);
}

/** A link or a reference also needs the file to which it points, which may have been archived. */
function neededFor(
  { name, bytes }: StoreFile,
  layout: Layout,
  info: RegionInfo,
  family: string,
): NeededFile[] {
  const paths = [`${layout.family(info, family)}/${name}`];
  const target = linkTarget(withoutReference(info.tableName, name));
  if (!target) return [{ paths, bytes }];

  const below = (top?: string) =>
    `${layout.familyOf(target.table, target.region, family, top)}/${target.file}`;
  return [
    { paths, bytes: 0 },
    { paths: [below(), below(layout.archive)], bytes },
  ];
}
