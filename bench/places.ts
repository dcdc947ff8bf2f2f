/** Paths of the build and the sources that the benchmark uses. */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compiledModule } from '../core/executor/compiled.ts';

export const BUILD = fileURLToPath(compiledModule(''));
export const CLI = join(BUILD, 'core/cli/main.js');
export const SOURCES = join(BUILD, '..');
