/** Names of files and folders below `hbase.rootdir`. */

import { tableParts } from '../protocols/names.ts';
import type { RegionInfo, ServerName, TableName } from '../protocols/regions.ts';

/** The suffix that the master appends to the WAL directory of a dead server. */
export const SPLITTING_SUFFIX = '-splitting';

/** Encodes like Java's `URLEncoder.encode`, for WAL file names. */
export function urlEncoded(text: string): string {
  return encodeURIComponent(text).replaceAll('%20', '+');
}

/** The last part of a path. */
export function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export const isMetaWal = (name: string): boolean => name.endsWith('.meta');

/** The folders that the first master creates. */
const FOLDERS = ['.tmp', 'data', 'archive', '.hbck', 'mobdir', 'WALs', 'oldWALs', 'corrupt'];

export type Layout = Readonly<ReturnType<typeof layoutBelow>>;

export function layoutBelow(root: string) {
  const archive = `${root}/archive`;
  const wals = `${root}/WALs`;

  const table = (name: TableName, top = root): string => {
    const [namespace, qualifier] = tableParts(name);
    return `${top}/data/${namespace}/${qualifier}`;
  };

  const region = (info: RegionInfo): string => `${table(info.tableName)}/${info.encodedName}`;
  const familyOf = (name: TableName, encodedRegion: string, family: string, top = root): string =>
    `${table(name, top)}/${encodedRegion}/${family}`;
  const splitMarks = (wal: string): string => `${root}/splitWAL/${fileName(wal)}`;

  return {
    archive,
    wals,
    oldWals: `${root}/oldWALs`,
    corruptWals: `${root}/corrupt`,
    splitMarks,
    corruptMark: (wal: string) => `${splitMarks(wal)}/corrupt`,
    version: `${root}/hbase.version`,
    clusterId: `${root}/hbase.id`,
    temporary: `${root}/.tmp`,
    masterWals: `${root}/MasterData/WALs`,
    folders: [...FOLDERS, 'staging', 'MasterData/oldWALs'].map((name) => `${root}/${name}`),
    walFolder: (server: ServerName) => `${wals}/${server}`,
    splittingFolder: (server: ServerName) => `${wals}/${server}${SPLITTING_SUFFIX}`,
    namespace: (name: string) => `${root}/data/${name}`,
    table,
    region,
    familyOf,
    family: (info: RegionInfo, family: string) => `${region(info)}/${family}`,
    recoveredEdits: (info: RegionInfo) => `${region(info)}/recovered.edits`,
    archivedFamily: ({ tableName, encodedName }: RegionInfo, family: string) =>
      familyOf(tableName, encodedName, family, archive),
  };
}
