/** Which imports of the tests are redirected to `dist`, and which test files use `dist` at all. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';

const BUILT_ENTRIES = [
  'core/plugin/http',
  'core/plugin/index',
  'core/plugin/zookeeper',
  'features/run/run',
  'core/scenario/load-scenarios',
  'features/import/index',
  'features/compare/compare',
  'features/test-api/index',
];
const ENTRY = new RegExp(`^(?:\\.\\./)+(${BUILT_ENTRIES.join('|')})\\.ts$`);

const TEST_CODE = /\/(test|tools)\//;
const RELATIVE_IMPORT = /^(?:import|export) (?!type )[^;']*'(\.[^']+)'|\bimport\('(\.[^']+)'\)/gm;
/** A path into `dist`, an import of the package by its name, or a script for a child process, which may have either. */
const LEADS_TO_DIST = /['"`/]dist['"/]|from ['"]quorate\/|\.mjs'/;
/** Sources find threads and other compiled files this way. */
const LOCATES_COMPILED_FILE = /(?<!function )\bcompiledModule\((?!''\))/;
/** It only compares the paths in stack traces with those of `dist`. */
const LOADS_NOTHING = /\/call-origin\.ts$/;

/**
 * Tests run scenarios with the code in `dist`, which loads faster than the sources. Tests of
 * the language do not: their plugins throw the sources' error classes, which `dist` would not recognise.
 */
export function builtEntryFor(specifier: string, importer: string): string | undefined {
  const isTest = TEST_CODE.test(importer) && !importer.includes('/test/core/scenario/validate/');
  const entry = isTest ? ENTRY.exec(specifier)?.[1] : undefined;
  return entry && resolve(`dist/${entry}.js`);
}

/** Whether one of these files, or anything that they import, may load or start something in `dist`. */
export function usesDist(testFiles: readonly string[]): boolean {
  const files = new Set(testFiles.map((file) => absolutePath(file)));
  for (const file of files) {
    // An import inside a string may name a file that the test has yet to write.
    if (!existsSync(file)) continue;
    const text = readFileSync(file, 'utf8');
    if (TEST_CODE.test(file) && LEADS_TO_DIST.test(text)) return true;
    if (LOCATES_COMPILED_FILE.test(text) && !LOADS_NOTHING.test(file)) return true;
    for (const [, declared, dynamic] of text.matchAll(RELATIVE_IMPORT)) {
      const specifier = (declared ?? dynamic)!;
      if (builtEntryFor(specifier, file)) return true;
      files.add(absolutePath(dirname(file), specifier));
    }
  }
  return false;
}

/** With `/` on every system. The global setup cannot import the sources' `toPosixPath`. */
function absolutePath(...parts: string[]): string {
  return resolve(...parts).replaceAll(sep, '/');
}
