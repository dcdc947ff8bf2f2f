/**
 * `HFileArchiver`: store files that a table no longer needs move to `/hbase/archive`, because snapshots
 * and clones may still refer to them. The master deletes unreferenced files there after a while.
 */

import type { RegionInfo } from '../protocols/regions.ts';
import type { HBaseFileSystem } from './hbase-file-system.ts';

/** Whether an entry in the folder of a region is a column family. */
export function isFamilyFolder(name: string): boolean {
  return !name.startsWith('.') && name !== 'recovered.edits';
}

/** Archives all files of a region, and deletes its folder. */
export async function archiveRegion(fs: HBaseFileSystem, region: RegionInfo): Promise<void> {
  const folder = fs.layout.region(region);
  for (const family of (await fs.names(folder)).filter(isFamilyFolder)) {
    await archiveFiles(fs, region, family, await fs.names(`${folder}/${family}`));
  }
  await fs.delete(folder);
}

/** Archives all files of a family, and deletes its folder. */
export async function archiveFamily(
  fs: HBaseFileSystem,
  region: RegionInfo,
  family: string,
): Promise<void> {
  const folder = fs.layout.family(region, family);
  await archiveFiles(fs, region, family, await fs.names(folder));
  await fs.delete(folder);
}

export async function archiveFiles(
  fs: HBaseFileSystem,
  region: RegionInfo,
  family: string,
  names: readonly string[],
): Promise<void> {
  if (names.length === 0) return;
  const to = fs.layout.archivedFamily(region, family);
  await fs.makeFolder(to);
  for (const name of names) {
    await fs.move(`${fs.layout.family(region, family)}/${name}`, `${to}/${name}`);
  }
}
