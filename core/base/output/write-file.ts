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
 * Replaces a file even if it is an input, for commands that edit the user's file on request.
 * @throws QuorateError command-line/unwritable
 */
export function replaceFile(path: string, content: string | Uint8Array): void {
  withWriteErrors(path, () => {
    if (isStream(path)) return writeFileSync(path, content, { flag: 'a' });
    const draft = createTempFile(path);
    try {
      writeFileSync(draft, content);
      commitTempFile(draft, path);
    } finally {
      rmSync(draft, { force: true });
    }
  });
}

/** Whether `path` is a pipe, device or open descriptor. Write these directly: a rename would replace them. */
export function isStream(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  const isSpecialFile = !!status && !status.isFile() && !status.isDirectory();
  return DESCRIPTOR.test(resolve(path)) || isSpecialFile;
}

/** Creates an empty temporary file with the target's folder and mode, and returns its path. */
export function createTempFile(path: string): string {
  const target = followLinks(path);
  const earlier = statSync(target, { throwIfNoEntry: false });
  if (earlier?.isDirectory()) throw new Error('it is a directory');
  // Check write permission explicitly, because a rename would replace a read-only file.
  if (earlier) accessSync(target, constants.W_OK);
  const draft = join(dirname(target), `.${basename(target).slice(0, 60)}.${process.pid}.tmp`);
  rmSync(draft, { force: true });
  writeFileSync(draft, '', { flag: 'wx' });
  if (earlier) chmodSync(draft, earlier.mode);
  return draft;
}

export function commitTempFile(draft: string, path: string): void {
  const target = followLinks(path);
  try {
    retryWhileLocked(() => renameSync(draft, target));
  } catch (error) {
    // Renaming over a file that is bind-mounted into a container fails with EBUSY, so fall back to copying.
    if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
    copyFileSync(draft, target);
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
