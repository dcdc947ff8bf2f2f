/** Runs the command line on files that a test writes as people have them. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Ended, quorate } from '../../../support/cli.ts';
import { scratchDirectory } from '../../../support/scratch.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

export function folderOf(files: Files): string {
  const folder = scratchDirectory();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

export function validate(files: Files): Promise<Ended> {
  return quorate(['validate', '.'], {}, folderOf(files));
}

/** Plays all scenarios of the files; the output is that of the last lines and the failures. */
export function run(files: Files, ...flags: string[]): Promise<Ended> {
  return quorate(['run', '.', '--executor', 'inline', ...flags], {}, folderOf(files));
}
