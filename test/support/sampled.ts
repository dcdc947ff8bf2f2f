/** For a test file that plays a large collection of scenarios. `selection.ts` says which of them a run plays. */

import { dirname, relative } from 'node:path';
import { expect } from 'vitest';
import { toPosixPath } from '../../core/base/util/paths.ts';
import { BASE_PLUGIN } from '../../core/plugin/loading/plugin-source.ts';
import type { LoadedFiles } from '../../core/scenario/load-files.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { type Entry, readSelection, select } from './selection.ts';

/** These decide whether a run agrees with a saved outcome of the real software. */
export const OUTCOME_JUDGES = [
  'features/compare',
  'cli/commands/compare',
  'test/real/saved.ts',
  'test/real/known-differences.ts',
];

/** A change to the calling test file, or to one of `sharedPaths`, touches every entry. */
export function sampled<T>(
  items: readonly T[],
  entryOf: (item: T) => Entry,
  sharedPaths: readonly string[],
): T[] {
  const shared = [expect.getState().testPath!, `plugins/${BASE_PLUGIN}`, ...sharedPaths].map(
    fromRoot,
  );
  const withShared = (item: T) => {
    const entry = entryOf(item);
    return { ...entry, paths: [...entry.paths, ...shared] };
  };
  return select(items, withShared, readSelection());
}

/** A scenario's directory also has its saved outcome. */
export function scenarioEntry({ file, name, cluster }: ScenarioModel): Entry {
  const declared = cluster.plugins.includes('node') ? ['programs'] : [];
  const plugins = [...cluster.plugins, ...declared].map((plugin) => `plugins/${plugin}`);
  return { name: `${file}: ${name}`, paths: [dirname(fromRoot(file)), ...plugins] };
}

/** The clusters, steps and configuration files that the scenarios have loaded. */
export function includedFiles({ scenarios, sources }: LoadedFiles): string[] {
  const scenarioFiles = new Set(scenarios.map(({ file }) => file));
  return [...sources.keys()].filter((file) => !scenarioFiles.has(file));
}

function fromRoot(path: string): string {
  return toPosixPath(relative('.', path));
}
