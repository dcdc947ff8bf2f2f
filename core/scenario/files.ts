/**
 * Expands command-line paths (files, folders and globs; default: the current folder) to files. A file named
 * explicitly must be a scenario or cluster; unrelated YAML files found in folders are ignored.
 */

import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { toPosixPath } from '../base/util/paths.ts';
import { didYouMean } from '../plugin/values/names.ts';
import { problem } from '../plugin/values/problem.ts';
import type { Problem } from '../plugin/values/source.ts';
import { isInKeptRun } from './kept-run-marker.ts';
import { findPackagedCluster, listPackagedClusters } from './load/packaged-clusters.ts';
import { syntheticSpan } from './load/plain.ts';
import type { Sources } from './load/sources.ts';
import { CLUSTER_NAMES, isClusterName } from './named-clusters.ts';

export interface FoundFile {
  readonly name: string;
  /** True if the file was named explicitly, not found in a folder or by a glob. */
  readonly named: boolean;
}

const YAML_FILES = '**/*.{yaml,yml,YAML,YML}';
const IGNORED = ['**/node_modules/**', '**/.*/**'];

/** Returns unique files in the order of the arguments, sorted by name within a folder. */
export function findFiles(
  paths: readonly string[],
  sources: Sources,
): { files: FoundFile[]; problems: Problem[] } {
  const files = new Map<string, FoundFile>();
  const problems: Problem[] = [];

  const add = (names: readonly string[], { named }: Pick<FoundFile, 'named'>) => {
    for (const path of names) {
      const name = sources.nameOf(path);
      if (named || !files.has(name)) files.set(name, { name, named });
    }
  };

  const searchPaths = paths.length === 0 ? ['.'] : paths.map((path) => toPosixPath(path));
  for (const path of searchPaths) {
    const isBuiltIn =
      isClusterName(sources.nameOf(path)) && !sources.files.kindOf(resolve(sources.cwd, path));
    if (isBuiltIn || sources.texts.has(sources.nameOf(path))) {
      add([path], { named: true });
      continue;
    }

    const kind = sources.files.kindOf(resolve(sources.cwd, path));
    const packaged = findPackagedCluster(path, sources.cwd, sources.files);
    if (packaged) add([packaged], { named: true });
    else if (kind === 'directory')
      add(glob(YAML_FILES, resolve(sources.cwd, path)), { named: false });
    else if (kind) add([path], { named: true });
    else if (tinyglobby().isDynamicPattern(path)) {
      const matchingFiles = glob(path, sources.cwd);
      add(matchingFiles, { named: false });
      if (matchingFiles.length > 0) continue;
      const paths = `\`${path}\``;
      problems.push(problem('input/nothing-matched', { paths }, syntheticSpan(path)));
    } else problems.push(missingFileProblem(path, sources));
  }

  return { files: [...files.values()], problems };
}

function glob(pattern: string, cwd: string): string[] {
  const absolutePaths = tinyglobby().globSync(pattern, {
    cwd,
    absolute: true,
    ignore: IGNORED,
    onlyFiles: true,
  });
  return absolutePaths.filter((path) => !isInKeptRun(path)).sort((a, b) => (a < b ? -1 : 1));
}

function missingFileProblem(path: string, sources: Sources): Problem {
  let siblings: string[] = [];
  try {
    siblings = readdirSync(dirname(resolve(sources.cwd, path)));
  } catch {
    // The folder does not exist either, so there is no suggestion.
  }

  const file = path.slice(path.lastIndexOf('/') + 1);
  const directory = path.slice(0, path.length - file.length);
  // Exclude the path itself from the suggestions: a broken symlink still appears in the folder listing.
  const siblingPaths = siblings
    .map((name) => `${directory}${name}`)
    .filter((name) => name !== path);
  const packaged = listPackagedClusters(path, sources.cwd, sources.files);
  const hint = didYouMean(path, [...siblingPaths, ...packaged, ...CLUSTER_NAMES]);
  return problem('input/no-such-file', { path }, syntheticSpan(path), hint);
}

/** Loaded at the first use, since a command that names its files needs no glob. */
function tinyglobby(): typeof import('tinyglobby') {
  return createRequire(import.meta.url)('tinyglobby');
}
