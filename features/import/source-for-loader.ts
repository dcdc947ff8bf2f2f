/** Hands an imported cluster to the loader, as the base of a file with `source:`. */

import { resolve } from 'node:path';
import { displayPath } from '../../core/base/util/paths.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { ImportedSource } from '../../core/scenario/source.ts';
import type { ImportedCluster } from './imported.ts';
import { listUnsettled } from './unsettled.ts';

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
