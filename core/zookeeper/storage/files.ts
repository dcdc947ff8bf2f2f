/**
 * File names in `version-2` (`org.apache.zookeeper.server.persistence.Util`): `log.<hex>` with the
 * first zxid, `snapshot.<hex>` with the last zxid.
 */

import { type Disk, SystemError } from '../../simulator/host/system.ts';
import { hex } from '../../stdlib/java/index.ts';

export const LOG_PREFIX = 'log';
export const SNAPSHOT_PREFIX = 'snapshot';

export interface ZxidFile {
  readonly path: string;
  readonly zxid: bigint;
}

export function versionDirectory(directory: string): string {
  return `${directory.replace(/\/+$/, '')}/version-2`;
}

export function zxidFileName(prefix: string, zxid: bigint): string {
  return `${prefix}.${hex(zxid)}`;
}

/** Files with a larger zxid in their name are ignored, because Java parses the zxid as a signed long. */
const MAX_ZXID = 0x7fffffffffffffffn;

/** Returns the files with this prefix by ascending zxid. Empty if the directory is missing. */
export function zxidFiles(disk: Disk, directory: string, prefix: string): ZxidFile[] {
  if (!disk.exists(directory)) return [];
  const files: ZxidFile[] = [];
  for (const name of disk.list(directory)) {
    const match = /^([a-z]+)\.([0-9a-f]+)$/.exec(name);
    if (match === null || match[1] !== prefix) continue;
    const zxid = BigInt(`0x${match[2]}`);
    if (zxid <= MAX_ZXID) files.push({ path: `${directory}/${name}`, zxid });
  }
  return files.sort((a, b) => (a.zxid < b.zxid ? -1 : 1));
}

/** Writes a file under a temporary name, syncs it and renames it (`AtomicFileOutputStream`). */
export function replaceFile(
  disk: Disk,
  path: string,
  content: Uint8Array | string,
  done: (error?: SystemError) => void,
  temporary = `${path}.tmp`,
): void {
  try {
    disk.write(temporary, content);
  } catch (error) {
    // What fitted would take the last free space, and no purge knows this name.
    if (error instanceof SystemError && error.code === 'ENOSPC') disk.remove(temporary);
    throw error;
  }

  disk.fsync(temporary, (error) => {
    if (error === undefined) disk.rename(temporary, path, done);
    else done(error);
  });
}

/** The files on disk are inconsistent, and the server does not start (`IOException`). */
export class StorageError extends Error {
  override name = 'StorageError';
}
