/** Implements the loader's `Files` interface with the local file system. */

import { readFileSync, statSync } from 'node:fs';
import { listFilesBelow } from '../../base/input/directory.ts';
import { registerInputFile } from '../../base/output/inputs.ts';
import { findPluginPackage } from '../../plugin/loading/resolve.ts';
import type { Files } from './files.ts';

export const DISK_FILES: Files = {
  findPluginPackage,
  kindOf(path) {
    try {
      return statSync(path).isDirectory() ? 'directory' : 'file';
    } catch {
      return undefined;
    }
  },
  read(path) {
    registerInputFile(path);
    return readFileSync(path);
  },
  listRecursively: listFilesBelow,
};
