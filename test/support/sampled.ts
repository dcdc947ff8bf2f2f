/** For a test file that plays a large collection of scenarios. `selection.ts` says which of them a run plays. */

import { dirname, relative } from 'node:path';
import { expect } from 'vitest';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { type Entry, readSelection, select } from './selection.ts';

const selection = readSelection();

/** Decides what the tests of saved real outcomes accept. */
const KNOWN_DIFFERENCES = 'test/real/known-differences.ts';

/** A change to the calling test file, or to the known differences, touches every entry. */
export function sampled<T>(items: readonly T[], entryOf: (item: T) => Entry): T[] {
  const testFile = fromRoot(expect.getState().testPath!);
  const withTestFile = (item: T) => {
    const entry = entryOf(item);
    return { ...entry, paths: [...entry.paths, testFile, KNOWN_DIFFERENCES] };
  };
  return select(items, withTestFile, selection);
}

/** A scenario's directory also has its cluster, its shared steps and its saved outcome. */
export function scenarioEntry({ file, name, cluster }: ScenarioModel): Entry {
  const plugins = cluster.plugins.map((plugin) => `plugins/${plugin}`);
  return { name: `${file}: ${name}`, paths: [dirname(fromRoot(file)), ...plugins] };
}

function fromRoot(path: string): string {
  return toPosixPath(relative('.', path));
}
