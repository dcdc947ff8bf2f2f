/** Paths of the build and the sources that the benchmark uses. */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compiledModule } from '../core/workers/compiled.ts';

export const BUILD = fileURLToPath(compiledModule(''));
export const CLI = join(BUILD, 'cli/main.js');
export const SOURCES = join(BUILD, '..');
