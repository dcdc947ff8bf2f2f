/** Finds the folder in which Quorate is installed, and so its templates. */

import { createRequire } from 'node:module';
import { dirname } from 'node:path';

export function packageRoot(): string {
  return dirname(createRequire(import.meta.url).resolve('quorate/package.json'));
}
