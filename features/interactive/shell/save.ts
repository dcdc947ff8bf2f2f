/** Writes the file for `:save`. Only `:save!` overwrites an existing file. */

import { existsSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { replaceFile } from '../../../core/base/output/write-file.ts';

/** @throws QuorateError shell/file-exists, command-line/unwritable */
export function writeScenario(path: string, overwrite: boolean, text: string): void {
  if (!overwrite && existsSync(path)) throw new QuorateError('shell/file-exists', { path });
  replaceFile(path, text);
}
