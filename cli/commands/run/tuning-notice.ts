/** Remembers for which projects the notice about a tuned cluster has been printed. */

import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE_DIRECTORY_MODE } from '../../../core/workers/user-cache.ts';
import { runCacheDirectory } from '../../../features/trials/stored-runs.ts';

/** Returns true the first time for a project and cluster, and every time if there is no cache to remember it in. */
export function claimTuningNotice(project: string, cluster: string): boolean {
  const cache = runCacheDirectory();
  if (cache === undefined) return true;

  const name = createHash('sha256').update(`${project}\n${cluster}`).digest('hex');
  try {
    mkdirSync(cache, { recursive: true, mode: CACHE_DIRECTORY_MODE });
    writeFileSync(join(cache, `${name}.noted`), '', { flag: 'wx' });
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EEXIST';
  }
}
