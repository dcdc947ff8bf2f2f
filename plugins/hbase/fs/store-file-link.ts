/**
 * `HFileLink`: an empty file whose name, `table=region-file`, refers to a store file of another region.
 * Cloned and restored regions begin with links, so no data is copied. The file may have moved to the
 * archive, where a folder `.links-file` lists the regions that link to it.
 */

import type { RegionInfo, TableName } from '../protocols/regions.ts';
import type { HBaseFileSystem } from './hbase-file-system.ts';

interface LinkTarget {
  readonly table: TableName;
  /** The encoded name. */
  readonly region: string;
  readonly file: string;
}

const LINK = /^(?:([^=]+)=)?([^=]+)=([\da-f]+)-([\da-f]+)$/;
/** The name of a reference is `file.region`. Splits and merges create them. */
const REFERENCE = /\.[\da-f]{32}$/;

export function isReference(name: string): boolean {
  return REFERENCE.test(name);
}

/** Parses the name of a link. Undefined if the name is not that of a link. */
export function linkTarget(name: string): LinkTarget | undefined {
  const [, namespace, qualifier, region, file] = LINK.exec(name) ?? [];
  if (!qualifier || !region || !file) return undefined;
  return { table: namespace ? `${namespace}:${qualifier}` : qualifier, region, file };
}

/** Returns the name of a link to a file of a region. A link to a link is the same link. */
export function linkName(
  { tableName, encodedName }: Pick<RegionInfo, 'tableName' | 'encodedName'>,
  file: string,
): string {
  return linkTarget(file) ? file : `${tableName.replace(':', '=')}=${encodedName}-${file}`;
}

/** Adds a link to a region, and a back reference to the archive. */
export async function createLink(
  fs: HBaseFileSystem,
  region: RegionInfo,
  family: string,
  name: string,
): Promise<void> {
  const target = linkTarget(name);
  if (!target) return;
  const { table, region: owner, file } = target;
  const folder = fs.layout.familyOf(table, owner, family, fs.layout.archive);
  const user = `${region.encodedName}.${region.tableName.replace(':', '=')}`;
  await fs.write(`${folder}/.links-${file}/${user}`, '');
  await fs.write(`${fs.layout.family(region, family)}/${name}`, '');
}

/** Returns the path of the file behind a link: in its table, or in the archive. */
export async function followLink(
  fs: HBaseFileSystem,
  { table, region, file }: LinkTarget,
  family: string,
): Promise<string> {
  const path = `${fs.layout.familyOf(table, region, family)}/${file}`;
  if (await fs.exists(path)) return path;
  return `${fs.layout.familyOf(table, region, family, fs.layout.archive)}/${file}`;
}
