/**
 * References: after a split or a merge, the new regions first have files that name a file of their
 * parents, `<file>.<parent region>`. The first compaction replaces them.
 */

import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { fileName } from '../fs/layout.ts';
import { containsRow } from '../protocols/names.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { type RowCells, readStoreFile, type StoreFile } from './store-file.ts';

/** Writes into the folder of `child` a reference to each store file of a family of `parent`. */
export async function writeReferences(
  fs: HBaseFileSystem,
  parent: RegionInfo,
  child: RegionInfo,
  family: string,
): Promise<void> {
  const from = fs.layout.family(parent, family);
  for (const name of await fs.names(from)) {
    const path = `${fs.layout.family(child, family)}/${name}.${parent.encodedName}`;
    await fs.write(path, `${from}/${name}`);
  }
}

/** Follows a reference, and returns only the rows that belong to `region`. */
export async function readReference(
  fs: HBaseFileSystem,
  path: string,
  region: RegionInfo,
): Promise<{ readonly file: StoreFile; readonly rows: readonly RowCells[] }> {
  const target = new TextDecoder().decode(await fs.readBytes(path));
  const slash = target.lastIndexOf('/');
  const read = await readStoreFile(fs, target.slice(0, slash), target.slice(slash + 1));
  const rows = read.rows.filter(([row]) => containsRow(region, row));
  return { file: { ...read.file, name: fileName(path) }, rows };
}
