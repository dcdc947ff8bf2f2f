/** Implements the loader's `Files` interface with the local file system. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { registerInputFile } from '../../output/inputs.ts';
import type { Files } from './files.ts';

export const DISK_FILES: Files = {
  kindOf(path) {
    try {
      return statSync(path).isDirectory() ? 'folder' : 'file';
    } catch {
      return undefined;
    }
  },
  read(path) {
    registerInputFile(path);
    return readFileSync(path);
  },
  listRecursively(folder) {
    const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
    const files = entries.filter((entry) => entry.isFile());
    return files.map((entry) => resolve(entry.parentPath, entry.name));
  },
};
