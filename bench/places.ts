/** Paths of the build and the sources that the benchmark uses. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compiledModule } from '../core/workers/compiled.ts';

export const BUILD = fileURLToPath(compiledModule(''));
export const CLI = join(BUILD, 'cli/main.js');
export const SOURCES = join(BUILD, '..');

let temporaryRoot: string | undefined;

/** Creates a directory that is removed when the process exits. */
export function temporaryDirectory(): string {
  if (temporaryRoot === undefined) {
    const root = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
    process.once('exit', () => rmSync(root, { recursive: true }));
    temporaryRoot = root;
  }
  return mkdtempSync(join(temporaryRoot, 'case-'));
}
