/** The file system from which the loader reads: the disk, or memory. */

import type { Listing } from '../../base/input/directory.ts';

/** A read-only file system. All paths are absolute. */
export interface Files {
  /** Undefined if nothing exists at the path, including for cyclic links. */
  kindOf(path: string): 'file' | 'directory' | undefined;
  /** @throws an error with a Node error code, such as EACCES */
  read(path: string): Uint8Array;
  listRecursively(directory: string): Listing;
  /** The folder of a plugin's npm package, as seen from `baseDir`. Absent where there are no packages. */
  findPluginPackage?(specifier: string, baseDir: string): string | undefined;
}
