/** Marks the directory of a saved run. It holds a service's own YAML files, which can look like scenarios or clusters. */

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

export const KEPT_RUN_MARKER = '.quorate-run';

/** A service's files are in subdirectories, so a scenario that the user has put beside the marker still counts. */
export function isInKeptRun(path: string): boolean {
  const directory = dirname(path);
  if (directory === path) return false;
  return existsSync(resolve(directory, '..', KEPT_RUN_MARKER)) || isInKeptRun(directory);
}
