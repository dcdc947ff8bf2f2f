/** Creates Quorate's temporary directories, and says what is wrong with a TMPDIR that cannot hold them. */

import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describeFileError } from '../base/errors/file-reason.ts';
import { QuorateError } from '../base/errors/quorate-error.ts';

/** Enough for the scripts and settings that a run writes before its members start. */
const MIN_FREE_BYTES = 2 ** 20;

/** Creates `quorate-PURPOSE-…`. @throws QuorateError command-line/no-tmpdir */
export function createTempDirectory(purpose: string): Disposable & { readonly path: string } {
  checkTempDirectory();
  return mkdtempDisposableSync(join(tmpdir(), `quorate-${purpose}-`));
}

/**
 * Writes a file, since a full file system may still accept a directory, and its free space does not show a quota.
 * @throws QuorateError command-line/no-tmpdir
 */
export function checkTempDirectory(): void {
  try {
    using probe = mkdtempDisposableSync(join(tmpdir(), 'quorate-probe-'));
    writeFileSync(join(probe.path, 'zeros'), new Uint8Array(MIN_FREE_BYTES));
  } catch (error) {
    const facts = { path: tmpdir(), why: describeFileError(error) };
    throw new QuorateError('command-line/no-tmpdir', facts);
  }
}
