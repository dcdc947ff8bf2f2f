/** Replaces a file atomically, so that a signal or a full disk leaves the old file intact. */

import {
  accessSync,
  chmodSync,
  constants,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { describeFileError } from '../errors/file-reason.ts';
import { QuorateError } from '../errors/quorate-error.ts';

/** Matches paths that name an open file descriptor, which may refer to a regular file after a shell redirection. */
const DESCRIPTOR = /^\/(dev\/(stdout$|stderr$|fd\/)|proc\/\w+\/fd\/)/;
const LOCK_PAUSES_MS = [1, 10, 50, 200, 500, 1_000, 3_000];

/**
 * Replaces any file, so it is only for commands that edit it on request, and for new directories. Others use `writeOutput`.
 * @throws QuorateError command-line/unwritable
 */
export function replaceFile(path: string, content: string | Uint8Array): void {
  withWriteErrors(path, () => {
    if (isStream(path)) return writeFileSync(path, content, { flag: 'a' });
    const tempFile = createTempFile(path);
    try {
      writeFileSync(tempFile, content);
      commitTempFile(tempFile, path);
    } finally {
      rmSync(tempFile, { force: true });
    }
  });
}

/** Whether `path` is a pipe, a device, an open descriptor or a shared log. Append to these: a rename would replace them. */
export function isStream(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  const isSpecialFile = !!status && !status.isFile() && !status.isDirectory();
  // All commands of a step append to its summary.
  const isStepSummary = path === process.env.GITHUB_STEP_SUMMARY;
  return DESCRIPTOR.test(resolve(path)) || isSpecialFile || isStepSummary;
}

/** Creates an empty temporary file with the target's folder and mode, and returns its path. */
export function createTempFile(path: string): string {
  const target = followLinks(path);
  const existing = statSync(target, { throwIfNoEntry: false });
  if (existing?.isDirectory()) throw new Error('it is a directory');
  // Check write permission explicitly, because a rename would replace a read-only file.
  if (existing) accessSync(target, constants.W_OK);
  const tempFile = join(dirname(target), `.${basename(target).slice(0, 60)}.${process.pid}.tmp`);
  rmSync(tempFile, { force: true });
  writeFileSync(tempFile, '', { flag: 'wx' });
  if (existing) chmodSync(tempFile, existing.mode);
  return tempFile;
}

export function commitTempFile(tempFile: string, path: string): void {
  const target = followLinks(path);
  try {
    retryWhileLocked(() => renameSync(tempFile, target));
  } catch (error) {
    // Renaming over a file that is bind-mounted into a container fails with EBUSY, so fall back to copying.
    if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
    copyFileSync(tempFile, target);
  }
}

/** On Windows, a virus scanner or an indexer briefly locks a new file, which makes a rename fail. */
export function retryWhileLocked(rename: () => void, platform = process.platform): void {
  for (const pauseMs of platform === 'win32' ? LOCK_PAUSES_MS : []) {
    try {
      rename();
      return;
    } catch (error) {
      if (!['EPERM', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      sleepSync(pauseMs);
    }
  }
  rename();
}

function sleepSync(pauseMs: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
}

/** Creates the folder of a file. @throws QuorateError command-line/unwritable */
export function createParentDirectory(path: string): void {
  withWriteErrors(path, () => {
    const directory = dirname(path);
    if (!statSync(directory, { throwIfNoEntry: false })) mkdirSync(directory, { recursive: true });
  });
}

/** Runs `work`, and converts a file system error into `command-line/unwritable`. */
export function withWriteErrors<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof QuorateError ? error : unwritableError(path, error);
  }
}

export function unwritableError(path: string, error: unknown): QuorateError {
  return new QuorateError('command-line/unwritable', { path, why: describeFileError(error) });
}

/** Like `realpath`, but the file need not exist. */
export function followLinks(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })) return realpathSync(path);
  const full = join(followLinks(dirname(resolve(path))), basename(path));
  const isLink = lstatSync(full, { throwIfNoEntry: false })?.isSymbolicLink();
  return isLink ? followLinks(resolve(dirname(full), readlinkSync(full))) : full;
}
