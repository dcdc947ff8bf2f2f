/** The checks that `hbase hbck` makes in HDFS. Each returns the texts of its errors. */

import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { followLink, isReference, linkTarget } from '../fs/store-file-link.ts';
import { tableNameOf } from '../protocols/names.ts';
import type { TableName } from '../protocols/regions.ts';

/** The default of `hbase.hbck.timelag`: a folder that changed more recently may belong to a running procedure. */
const TIME_LAG_MS = 60_000;
const REGION_FOLDER = /^[\da-f]+$/;
const RECOVERED_EDITS = 'recovered.edits';

export async function versionErrors(fs: HBaseFileSystem): Promise<readonly string[]> {
  if (await fs.exists(fs.layout.version)) return [];
  return [`Version file does not exist in root dir ${fs.qualify(fs.root)}`];
}

/** The tables that have a folder, whether or not the master knows them. */
export async function tableFolders(fs: HBaseFileSystem): Promise<TableName[]> {
  const tables: TableName[] = [];
  for (const namespace of await fs.names(`${fs.root}/data`)) {
    const qualifiers = await fs.names(fs.layout.namespace(namespace));
    tables.push(...qualifiers.map((qualifier) => tableNameOf(namespace, qualifier)));
  }
  return tables;
}

/** The encoded names of the regions that have a folder. */
export async function regionFolders(fs: HBaseFileSystem, table: TableName): Promise<string[]> {
  return (await fs.names(fs.layout.table(table))).filter((name) => REGION_FOLDER.test(name));
}

/** @param listed the encoded names of the regions that `hbase:meta` mentions */
export async function folderErrors(
  fs: HBaseFileSystem,
  table: TableName,
  listed: ReadonlySet<string>,
  nowMs: number,
): Promise<readonly string[]> {
  const regions = await regionFolders(fs, table);
  if (regions.length === 0) return [];

  const top = fs.layout.table(table);
  const errors: string[] = [];
  if ((await fs.names(`${top}/.tabledesc`)).length === 0) {
    errors.push(`Unable to read .tableinfo from ${fs.qualify(fs.root)}/${table}`);
  }

  const { old } = await fs.olderThan(top, nowMs - TIME_LAG_MS);
  for (const region of regions) {
    const folder = fs.qualify(`${top}/${region}`);
    const names = (await fs.names(`${top}/${region}`)).filter((name) => name !== RECOVERED_EDITS);
    // Splitting a log can leave such a folder for a region that is gone.
    if (names.length === 0 && !listed.has(region)) continue;

    if (!names.includes('.regioninfo')) {
      errors.push(
        `Orphan region in HDFS: Unable to load .regioninfo from table ${table} in hdfs dir ${folder}!  It may be an invalid format or version file.  Treating as an orphaned regiondir.`,
      );
    }

    if (!listed.has(region) && old.includes(region)) {
      errors.push(
        `Region { meta => null, hdfs => ${folder}, deployed => , replicaId => 0 } on HDFS, but not listed in hbase:meta or deployed on any region server`,
      );
    }

    for (const family of names.filter((name) => !name.startsWith('.'))) {
      errors.push(...(await lingeringFiles(fs, table, region, family)));
    }
  }

  return errors;
}

/** References and links whose store file is gone. */
async function lingeringFiles(
  fs: HBaseFileSystem,
  table: TableName,
  region: string,
  family: string,
): Promise<readonly string[]> {
  const folder = fs.layout.familyOf(table, region, family);
  const errors: string[] = [];
  for (const name of await fs.names(folder)) {
    const path = fs.qualify(`${folder}/${name}`);
    const link = linkTarget(name);
    if (link && !(await fs.exists(await followLink(fs, link, family)))) {
      errors.push(`Found lingering HFileLink ${path}`);
    } else if (isReference(name)) {
      const dot = name.lastIndexOf('.');
      const parent = fs.layout.familyOf(table, name.slice(dot + 1), family);
      const isThere = await fs.exists(`${parent}/${name.slice(0, dot)}`);
      if (!isThere) errors.push(`Found lingering reference file ${path}`);
    }
  }

  return errors;
}
