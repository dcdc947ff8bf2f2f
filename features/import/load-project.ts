/** Loads the user's scenario and cluster files, and imports the sources that these name under `source:`. */

import { resolve } from 'node:path';
import { displayPath } from '../../core/base/util/paths.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import { cachedFiles } from '../../core/scenario/load/cached-files.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import {
  type LoadedFiles,
  type LoadOptions,
  loadScenarios,
} from '../../core/scenario/load-scenarios.ts';
import type { ImportedSource, SourceRequest } from '../../core/scenario/source.ts';
import type { ImportedCluster } from './imported.ts';
import { listUnsettled } from './unsettled.ts';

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
    const { importCluster } = await import('./import-cluster.ts');
    const imported = await importCluster(displayPath(process.cwd(), path), {
      into,
      corrections,
      files,
    });
    return 'problems' in imported ? imported : sourceForLoader(imported, cwd);
  };
  return loadScenarios(paths, { importSource, files, ...options });
}

/** Translates between the import's names of files, and those of a loader in `cwd`. */
export function sourceForLoader(imported: ImportedCluster, cwd: string): ImportedSource {
  const { into, files, usedPaths, assumed } = imported;
  const inImport = (at: Span) => ({ ...at, file: displayPath(into, resolve(cwd, at.file)) });

  return {
    files: new Map([...files].map(([name, text]) => [displayPath(cwd, resolve(into, name)), text])),
    usedPaths,
    assumed,
    unsettled: listUnsettled(imported),
    placeInSource(at) {
      if (!files.has(inImport(at).file)) return at;
      const sourceSpan = imported.placeInSource(inImport(at));
      return sourceSpan && { ...sourceSpan, file: displayPath(cwd, resolve(sourceSpan.file)) };
    },
    isAtStandIn: (at) => imported.isAtStandIn(inImport(at)),
    isComposed: (at) => imported.isComposed(inImport(at)),
  };
}
