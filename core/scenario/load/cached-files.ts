/** Wraps a file system for a task that loads the same files several times, and during which they do not change. */

import type { Listing } from '../../base/input/directory.ts';
import type { Files } from './files.ts';

/** Errors are not cached. */
export function cachedFiles(files: Files): Files {
  const kinds = new Map<string, ReturnType<Files['kindOf']>>();
  const contents = new Map<string, Uint8Array>();
  const listings = new Map<string, Listing>();

  return {
    ...files,
    kindOf: (path) => kinds.getOrInsertComputed(path, () => files.kindOf(path)),
    read: (path) => contents.getOrInsertComputed(path, () => files.read(path)),
    listRecursively: (path) =>
      listings.getOrInsertComputed(path, () => files.listRecursively(path)),
  };
}
