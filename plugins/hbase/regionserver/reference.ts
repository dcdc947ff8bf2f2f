/**
 * Reference files. After a split or a merge, a new region starts with files named `<file>.<parent region>`,
 * which point to the store files of its parents. The first compaction replaces them with store files.
 */

import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { fileName } from '../fs/layout.ts';
import { containsRow } from '../protocols/names.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { type RowCells, readStoreFile, type StoreFile } from './store-file.ts';

/** For each store file in one family of `parent`, writes a reference file into the folder of `child`. */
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
