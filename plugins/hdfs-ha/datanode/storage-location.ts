/** `StorageLocation`: an entry of `dfs.datanode.data.dir`, such as `[SSD]file:///ssd`. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { STORAGE_TYPES, type StorageType } from '../protocols/storage-policy.ts';

export interface StorageLocation {
  readonly dir: string;
  readonly type: StorageType;
}

/** @throws IllegalArgumentException for an unknown type */
export function parseLocation(text: string): StorageLocation {
  const [, word = '', path = text] = /^\[(\w*)\](.+)$/.exec(text.trim()) ?? [];
  const name = word.toUpperCase() || 'DISK';
  const type = STORAGE_TYPES.find((storageType) => storageType === name);
  if (!type) throw illegalArgument(`No enum constant org.apache.hadoop.fs.StorageType.${name}`);
  return { dir: path.trim().replace(/^file:\/*/, '/'), type };
}

export function locationText({ dir, type }: StorageLocation): string {
  return `[${type}]file:${dir}`;
}
