/** Locates the store files of a snapshot: in their table, or in the archive. */

import { commonKeys } from '../../hadoop-common/api.ts';
import { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import type { SnapshotManifest } from '../fs/snapshots.ts';
import { followLink, linkTarget } from '../fs/store-file-link.ts';
import type { TableName } from '../protocols/regions.ts';
import type { Tool } from './options.ts';

export interface FoundFile {
  readonly table: TableName;
  /** The encoded name of the region. */
  readonly region: string;
  readonly family: string;
  readonly name: string;
  readonly bytes: number;
  readonly path: string;
  readonly place: 'table' | 'archive' | 'missing';
}

/** @param root a URI, or a path in the default file system; by default `hbase.rootdir` */
export function openRoot({ sys, conf, log }: Tool, root: string | undefined): HBaseFileSystem {
  const start = root?.startsWith('/') ? conf.read(commonKeys['fs.defaultFS']) : '';
  if (root !== undefined) conf.set('hbase.rootdir', `${start}${root}`);
  return HBaseFileSystem.open(sys, conf, log);
}

export function locateSnapshotFiles(
  fs: HBaseFileSystem,
  { regions }: SnapshotManifest,
): Promise<readonly FoundFile[]> {
  const files = regions.flatMap(({ region, families }) =>
    families.flatMap(({ name: family, files: stored }) =>
      stored.map((file) => ({ region, family, ...file })),
    ),
  );

  return Promise.all(
    files.map(async ({ region: owner, family, name, bytes }) => {
      const own = { table: owner.tableName, region: owner.encodedName, file: name };
      const { table, region, file } = linkTarget(name) ?? own;
      const path = await followLink(fs, { table, region, file }, family);
      const isArchived = path.startsWith(`${fs.layout.archive}/`);
      const place = !isArchived ? 'table' : (await fs.exists(path)) ? 'archive' : 'missing';
      return { table, region, family, name: file, bytes, path, place } as const;
    }),
  );
}
