/** Says why a helper process has failed. */

import type { ChildProcess } from 'node:child_process';

/** Waits for a process to exit. Resolves with the tail of its stderr if it failed, else with undefined. */
export function waitForExitError(child: ChildProcess): Promise<string | undefined> {
  let stderr = '';
  child.stderr!.on('data', (bytes) => {
    stderr = `${stderr}${bytes}`.slice(-2_000);
  });
  return new Promise((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('close', (code, signal) => {
      resolve(code === 0 ? undefined : stderr.trim() || `it ended with ${signal ?? code}`);
    });
  });
}
