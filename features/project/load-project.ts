/** Loads the user's scenario and cluster files, with what these name under `source:` and `compose:`. */

import { resolve } from 'node:path';
import { displayPath } from '../../core/base/util/paths.ts';
import type { ComposeRequest } from '../../core/scenario/compose.ts';
import { cachedFiles } from '../../core/scenario/load/cached-files.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import {
  type LoadedFiles,
  type LoadOptions,
  loadScenarios,
} from '../../core/scenario/load-scenarios.ts';
import type { SourceRequest } from '../../core/scenario/source.ts';
import { sourceForLoader } from '../import/source-for-loader.ts';

export type { LoadedFiles, LoadOptions };

/** Like `loadScenarios`, which cannot import. Errors in files do not reject the promise. */
export function loadProject(
  paths: readonly string[],
  options: LoadOptions = {},
): Promise<LoadedFiles> {
  const cwd = resolve(options.cwd ?? '.');
  // An import reads the files that the loader then needs, and a directory for each host makes thousands of them.
  const files = cachedFiles(DISK_FILES);

  const importSource = async ({ path, into, corrections }: SourceRequest) => {
    // Most clusters have no source, and so start without this code.
    const { importCluster } = await import('../import/import-cluster.ts');
    const imported = await importCluster(displayPath(process.cwd(), path), {
      into,
      corrections,
      files,
    });
    return 'problems' in imported ? imported : sourceForLoader(imported, cwd);
  };
  const readCompose = async (request: ComposeRequest) => {
    const { readComposeCluster } = await import('../services/from-compose/read-cluster.ts');
    return readComposeCluster(request, cwd);
  };
  return loadScenarios(paths, { importSource, readCompose, files, ...options });
}
