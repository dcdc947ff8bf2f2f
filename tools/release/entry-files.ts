/** The entry files of a build, and the names that they export. */

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';

const require = createRequire(import.meta.url);

/** The command, the page's worker and the keeper of real processes export nothing, and importing them would start them. */
const PROGRAMS = /(cli\/main\.js|ui\/engine\/worker\.js|services\/keeper\.cjs)$/;

/** Paths relative to `dist`. Leaves out the benchmarks, cached bytecode, and the bundles that only Quorate itself loads. */
export function entryFilesIn(dist: string): string[] {
  const ignore = [
    'bench/**',
    'bytecode/**',
    'core/shared/**',
    'ui/*.js',
    '**/real/agent.cjs',
    '**/real/disk/server.cjs',
  ];
  return globSync('**/*.{js,cjs}', { cwd: dist, ignore }).sort();
}

export async function exportedNames(dist: string, entry: string): Promise<string[]> {
  if (PROGRAMS.test(entry)) return [];
  const file = resolve(dist, entry);
  const module = entry.endsWith('.cjs') ? require(file) : await import(pathToFileURL(file).href);
  return Object.keys(module).sort();
}
