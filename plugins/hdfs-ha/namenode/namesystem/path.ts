/** HDFS paths as checked by `DFSUtil.isValidName` and the limits of the NameNode. */

import { JavaException } from '../../../hadoop-common/api.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';

/** `HdfsServerConstants.MAX_PATH_LENGTH` and `MAX_PATH_DEPTH` */
const MAX_PATH_LENGTH = 8_000;
const MAX_PATH_DEPTH = 1_000;

/** The hidden subdirectory that contains the snapshots of a directory. */
export const DOT_SNAPSHOT = '.snapshot';

/** The path components; empty for the root. @throws InvalidPathException */
export function componentsOf(path: string): readonly string[] {
  const names = path.split('/').slice(1);
  const plain = path === '/' ? [] : names;
  if (!path.startsWith('/') || !plain.every(isValidName)) {
    throw new JavaException(
      HDFS_EXCEPTION.invalidPath,
      `Invalid path name Invalid file name: ${path}`,
    );
  }
  return plain;
}

/** Whether a component of a path can have this name. */
export function isValidName(name: string): boolean {
  return name !== '' && name !== '.' && name !== '..' && !name.includes(':');
}

export function parentOf(path: string): string {
  return path.slice(0, Math.max(path.lastIndexOf('/'), 1));
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Whether a path exceeds the limit of characters or levels. */
export function isPathTooLong(path: string): boolean {
  if (path.length <= MAX_PATH_DEPTH) return false;
  return path.length > MAX_PATH_LENGTH || path.split('/').length - 1 > MAX_PATH_DEPTH;
}

export const PATH_TOO_LONG_MESSAGE = `Pathname too long.  Limit ${MAX_PATH_LENGTH} characters, ${MAX_PATH_DEPTH} levels.`;
