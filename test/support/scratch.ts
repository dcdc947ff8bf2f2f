/** Directories that a test need not remove, since `temporary-folder.ts` does so when the run ends. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** It registers no hook, so it also works while a file loads, and in the tests of a mutation target. */
export function scratchDirectory(): string {
  return mkdtempSync(join(tmpdir(), 'scratch-'));
}
