/**
 * `RestoreSnapshotHelper`: gives regions the store files of a snapshot. Files that a region still has stay,
 * missing files become links, and files that are newer than the snapshot move to the archive.
 */

import { archiveFamily, archiveFiles, isFamilyFolder } from '../../fs/archive.ts';
import type { RegionManifest, SnapshotManifest } from '../../fs/snapshots.ts';
import { createLink, linkName } from '../../fs/store-file-link.ts';
import { regionInfo } from '../../protocols/names.ts';
import type { RegionInfo, TableName } from '../../protocols/regions.ts';
import type { TableDescriptor } from '../../protocols/tables.ts';
import { traceOf } from '../../trace.ts';
import type { MasterContext } from '../context.ts';

const LOG = 'snapshot.RestoreSnapshotHelper';

/** Returns the regions of a snapshot as regions of `table`, with the same keys and ids. */
export function restoredRegions(
  table: TableName,
  { regions }: SnapshotManifest,
): readonly RegionInfo[] {
  return regions.map(({ region: { startKey, endKey, regionId } }) =>
    regionInfo({ tableName: table, startKey, endKey, regionId }),
  );
}

/** Restores the store files of all regions, first creating the directories of regions that the table lacks. */
export async function restoreRegions(
  master: MasterContext,
  name: string,
  manifest: SnapshotManifest,
  descriptor: TableDescriptor,
): Promise<void> {
  const { log, sys } = master.server;
  const table = descriptor.tableName;
  log.info(LOG, `starting restore table regions using snapshot=name: "${name}"`);

  const present = new Set(
    master.assignment.states.ofTable(table).map(({ info }) => info.encodedName),
  );
  const targets = restoredRegions(table, manifest);
  for (const [at, source] of manifest.regions.entries()) {
    const target = targets[at]!;
    const isPresent = present.has(target.encodedName);
    log.info(LOG, `region to ${isPresent ? 'restore' : 'add'}: ${source.region.encodedName}`);
    if (!isPresent) await master.tables.createRegion(target, descriptor);
    await restoreFiles(master, source, target);
  }

  const regions = targets.map(({ encodedName }) => encodedName);
  for (const region of regions) master.servers.restored.add(region);
  traceOf(sys).observe('snapshot-restored', { snapshot: name, table, regions });
  log.info(LOG, `finishing restore table regions using snapshot=name: "${name}"`);
}

async function restoreFiles(
  { server: { fs } }: MasterContext,
  { region: source, families }: RegionManifest,
  target: RegionInfo,
): Promise<void> {
  for (const { name: family, files } of families) {
    const folder = fs.layout.family(target, family);
    await fs.makeFolder(folder);
    const present = new Set(await fs.names(folder));
    const isOwn = source.encodedName === target.encodedName;
    const wanted = new Set(
      files.map(({ name }) => (isOwn && present.has(name) ? name : linkName(source, name))),
    );
    const newer = [...present].filter((name) => !wanted.has(name));
    await archiveFiles(fs, target, family, newer);
    for (const name of wanted) if (!present.has(name)) await createLink(fs, target, family, name);
  }

  const kept = new Set(families.map(({ name }) => name));
  const others = (await fs.names(fs.layout.region(target))).filter(isFamilyFolder);
  for (const family of others) if (!kept.has(family)) await archiveFamily(fs, target, family);
}
