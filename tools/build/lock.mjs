/** A lock between processes: a file that contains the process ID of its holder. */

import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

const POLL_MS = 100;
/** Far longer than a build. After that, the ID is taken to belong to an unrelated process. */
const MAX_AGE_MS = 10 * 60_000;

/** Blocks until `file` is free or its holder has died, then runs `action` while holding it. */
export function withLock(file, action) {
  mkdirSync(dirname(file), { recursive: true });
  while (!tryToCreate(file)) {
    if (isAbandoned(file)) rmSync(file, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
  }
  try {
    action();
  } finally {
    rmSync(file, { force: true });
  }
}

function tryToCreate(file) {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code === 'EEXIST') return false;
    throw error;
  }
}

function isAbandoned(file) {
  try {
    const holder = Number(readFileSync(file, 'utf8'));
    if (holder === process.pid || Date.now() - statSync(file).mtimeMs > MAX_AGE_MS) return true;
    // Signal 0 only tests whether the process exists. A lock that was just created is still empty.
    if (holder) process.kill(holder, 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}
