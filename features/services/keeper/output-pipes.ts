/**
 * The pipes for the standard output and error of real processes. Node would give a child sockets, which Linux cannot
 * open as /dev/stdout or /dev/stderr.
 *
 * Node cannot call pipe(2), so these are named pipes whose names are removed once both ends are open. A workload starts
 * a process for each operation, so one call of `mkfifo` creates many.
 */

import { execFileSync } from 'node:child_process';
import { constants, mkdirSync, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';

const { O_NONBLOCK, O_RDONLY, O_WRONLY } = constants;
const PIPES_PER_BATCH = 64;

export interface OutputPipe {
  readonly reader: Socket;
  /** The file descriptor to pass to the child. The caller must close it. */
  readonly writer: number;
}

export class OutputPipes {
  private readonly unusedPaths: string[] = [];

  /** @param directory is created when the first pipe is needed */
  constructor(private readonly directory: string) {}

  /** Undefined if the machine lacks `mkfifo`, or the directory's file system has no named pipes. */
  open(searchPath: string | undefined): OutputPipe | undefined {
    if (this.unusedPaths.length === 0) this.createBatch(searchPath);
    const path = this.unusedPaths.pop();
    if (path === undefined) return undefined;

    // In this order, no `open` has to wait for the other end.
    const reader = new Socket({ fd: openSync(path, O_RDONLY | O_NONBLOCK), writable: false });
    const writer = openSync(path, O_WRONLY);
    rmSync(path);
    return { reader, writer };
  }

  private createBatch(searchPath: string | undefined): void {
    const paths = Array.from({ length: PIPES_PER_BATCH }, (_, at) => join(this.directory, `${at}`));
    try {
      mkdirSync(this.directory, { recursive: true, mode: 0o700 });
      // A server that drops root must still be able to reopen its output. The directory keeps other users out.
      execFileSync('mkfifo', ['-m', '622', ...paths], mkfifoOptions(searchPath));
      this.unusedPaths.push(...paths);
    } catch {
      // Sockets will do for all programs that do not reopen their output.
    }
  }
}

/** @param searchPath the process's PATH, since the keeper has none */
export function mkfifoOptions(searchPath = '') {
  return { env: { PATH: `/usr/bin:/bin:${searchPath}` }, stdio: 'pipe' } as const;
}
