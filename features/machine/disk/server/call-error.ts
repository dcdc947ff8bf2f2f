/** The errors of system calls on an isolated disk. */

import type { constants } from 'node:os';

export type ErrorName = keyof typeof constants.errno;

/** An error that the calling process gets. Any other error is the server's own, and ends the run. */
export class CallError extends Error {
  constructor(readonly code: ErrorName) {
    super(code);
  }
}
