/**
 * The pipes for the standard output and error of real processes. Node would give a child sockets, which Linux cannot
 * open as /dev/stdout or /dev/stderr.
 *
 * Node cannot call pipe(2), so these are named pipes whose names are removed once both ends are open. A workload starts
 * a process for each operation, so one call of `mkfifo` creates several.
 */

import { execFileSync } from 'node:child_process';
import { closeSync, constants, mkdirSync, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';

const { O_NONBLOCK, O_RDONLY, O_WRONLY } = constants;
/** Unused pipes count towards the user's limit on pipe buffers, so there are few. */
const PROCESSES_PER_BATCH = 4;
/**
 * Gives each pipe in its arguments 256 KiB with F_SETPIPE_SZ, which Node cannot do. A Node client that prints and then
 * calls `process.exit` loses what does not fit, and a socket holds about that much.
 */
const ENLARGE_SCRIPT = 'for (@ARGV) { open my $pipe, "+<", $_; fcntl $pipe, 1031, 262144 }';

interface Pipe {
  readonly reader: Socket;
  /** The file descriptor to pass to the child. The caller must close it. */
  readonly writer: number;
}

export type OutputPair = readonly [stdout: Pipe, stderr: Pipe];

export class OutputPipes {
  /** The descriptors of their ends. */
  private readonly unused: (readonly [stdout: Ends, stderr: Ends])[] = [];
  private isUnavailable = false;

  /** @param directory is created when the first pipe is needed */
  constructor(private readonly directory: string) {}

  /** Undefined if the machine lacks `mkfifo`, or the directory's file system has no named pipes. Sockets must do then. */
  take(searchPath: string | undefined): OutputPair | undefined {
    if (this.unused.length === 0 && !this.isUnavailable) this.createBatch(searchPath);
    const ends = this.unused.pop();
    return ends && [toPipe(ends[0]), toPipe(ends[1])];
  }

  private createBatch(searchPath: string | undefined): void {
    const pathsOf = (stream: string) =>
      Array.from({ length: PROCESSES_PER_BATCH }, (_, at) =>
        join(this.directory, `${stream}-${at}`),
      );
    const [stdouts, stderrs] = [pathsOf('stdout'), pathsOf('stderr')];

    mkdirSync(this.directory, { recursive: true, mode: 0o700 });
    // A server that drops root must still be able to reopen its output. The directory keeps other users out.
    this.isUnavailable = !tryToRun(['mkfifo', '-m', '622', ...stdouts, ...stderrs], searchPath);
    if (this.isUnavailable) return;

    for (const [at, stdout] of stdouts.entries())
      this.unused.push([openEnds(stdout), openEnds(stderrs[at]!)]);
    if (process.platform === 'linux')
      tryToRun(['perl', '-e', ENLARGE_SCRIPT, ...stdouts, ...stderrs], searchPath);
    rmSync(this.directory, { recursive: true });
  }
}

type Ends = readonly [reader: number, writer: number];

/** In this order, no `open` has to wait for the other end. */
function openEnds(path: string): Ends {
  return [openSync(path, O_RDONLY | O_NONBLOCK), openSync(path, O_WRONLY)];
}

function toPipe([reader, writer]: Ends): Pipe {
  return { reader: new Socket({ fd: reader, writable: false }), writer };
}

export function closeWriters(pair: OutputPair): void {
  for (const { writer } of pair) closeSync(writer);
}

function tryToRun([program, ...args]: readonly string[], searchPath: string | undefined): boolean {
  try {
    execFileSync(program!, args, { env: toolEnvironment(searchPath), stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

/** @param searchPath the process's PATH, since the keeper has none */
export function toolEnvironment(searchPath = ''): NodeJS.ProcessEnv {
  return { PATH: `/usr/bin:/bin:${searchPath}` };
}
