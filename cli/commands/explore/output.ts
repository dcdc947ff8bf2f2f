/** Writes the findings of an exploration, for `explore` and `merge-reports`. */

import { existsSync, rmSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { writeOutput } from '../../../core/base/output/outputs.ts';
import { FINDING_FILE_PREFIX } from '../../../core/scenario/saved-finding.ts';
import { tryRead } from '../../output/outputs.ts';

/**
 * Writes a finding's file, or deletes it if `text` is undefined.
 * @throws QuorateError explore/file-in-use, command-line/unwritable
 */
export function saveFinding(path: string, text: string | undefined): void {
  if (existsSync(path) && !tryRead(path)?.startsWith(FINDING_FILE_PREFIX))
    throw new QuorateError('explore/file-in-use', { path });
  if (text === undefined) rmSync(path, { force: true });
  else writeOutput(path, text);
}
