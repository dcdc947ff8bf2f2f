/** Rules for the names of tables, servers and regions, and the order of rows in `hbase:meta`. */

import { createHash } from 'node:crypto';
import { type Bytes, bytesOfText, rawBytes } from './bytes.ts';
import type { RegionInfo, ServerName, TableName } from './regions.ts';

export const META_TABLE = 'hbase:meta';
export const DEFAULT_NAMESPACE = 'default';
export const SYSTEM_NAMESPACE = 'hbase';

export interface ServerAddress {
  readonly host: string;
  readonly port: number;
  readonly startCode: number;
}

export function serverAddress(name: ServerName): ServerAddress {
  const [host = '', port, startCode] = name.split(',');
  return { host, port: Number(port), startCode: Number(startCode) };
}

/** Whether two servers have the same host and port, so that only one of them can be running. */
export function isSameAddress(a: ServerName, b: ServerName): boolean {
  return a.startsWith(b.replace(/\d*$/, '')) && b !== '';
}

/** Returns why a name is illegal, if it is. Names have letters, digits and `_.-`, and do not start with `.` or `-`. */
export function illegalNameReason(
  kind: 'User-space table' | 'Snapshot',
  name: string,
): string | undefined {
  const found = /^([.-])|[^\p{Alphabetic}\p{Nd}_.-]/u.exec(name);
  if (!found) return undefined;
  const [character, isStart] = found;
  const code = character.charCodeAt(0);
  return isStart
    ? `Illegal first character <${code}> at 0. ${kind} qualifiers can only start with 'alphanumeric characters' from any language: ${name}`
    : `Illegal character code:${code}, <${character}> at ${found.index}. ${kind} qualifiers may only contain 'alphanumeric characters' and digits: ${name}`;
}

/** Namespace and qualifier of a table. */
export function tableParts(table: TableName): readonly [namespace: string, qualifier: string] {
  const colon = table.indexOf(':');
  return colon < 0 ? [DEFAULT_NAMESPACE, table] : [table.slice(0, colon), table.slice(colon + 1)];
}

export function tableNameOf(namespace: string, qualifier: string): TableName {
  return namespace === DEFAULT_NAMESPACE ? qualifier : `${namespace}:${qualifier}`;
}

export type RegionIdentity = Pick<RegionInfo, 'tableName' | 'startKey' | 'endKey' | 'regionId'>;

/** `RegionInfoBuilder`: derives the names of a region. */
export function regionInfo(
  place: RegionIdentity,
  flags: { readonly offline?: boolean; readonly split?: boolean } = {},
): RegionInfo {
  const { offline = false, split = false } = flags;
  const { tableName, startKey, endKey, regionId } = place;
  const name = `${bytesOfText(tableName)},${startKey},${regionId}`;

  // The meta region is special: its encoded name is a fixed Jenkins hash, which is not appended to its name.
  const isMeta = tableName === META_TABLE;
  const encodedName = isMeta
    ? '1588230740'
    : createHash('md5').update(rawBytes(name)).digest('hex');
  const regionName = isMeta ? name : `${name}.${encodedName}.`;
  return { tableName, startKey, endKey, regionId, offline, split, regionName, encodedName };
}

export const META_REGION: RegionInfo = regionInfo({
  tableName: META_TABLE,
  startKey: '',
  endKey: '',
  regionId: 1,
});

export function containsRow({ startKey, endKey }: RegionInfo, row: Bytes): boolean {
  return row >= startKey && (endKey === '' || row < endKey);
}

/** Lexicographic order of unsigned bytes. */
export function compareRows(a: Bytes, b: Bytes): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Compares row keys of `hbase:meta` by table, then start key, then region id. */
export function compareMetaRows(a: Bytes, b: Bytes): number {
  const [partsA, partsB] = [metaParts(a), metaParts(b)];
  const at = partsA.findIndex((part, index) => part !== partsB[index]);
  return at < 0 ? partsA.length - partsB.length : compareRows(partsA[at]!, partsB[at] ?? '') || 1;
}

/** Splits a meta row key into table, start key (which may have commas) and id. A missing id becomes the whole key. */
function metaParts(row: Bytes): readonly Bytes[] {
  const parts = row.split(',');
  if (parts.length <= 2) return parts.length === 1 ? parts : [...parts, row];
  return [parts[0]!, parts.slice(1, -1).join(','), parts.at(-1)!];
}
