/** The console of a thread that Quorate owns. It writes to stderr, since stdout may carry a report. */

import { writeSync } from 'node:fs';
import { isatty } from 'node:tty';
import { type InspectOptions, inspect } from 'node:util';
import { redirectConsole } from './host-console.ts';

const STDERR = 2;
const ERASE_PROGRESS_LINE = '\r\x1b[K';
const FULL_PIPE_PAUSE_MS = 5;

export function useThreadConsole(): void {
  redirectConsole(writeLine);
  // Unlike `table` and `count`, these two write to stdout without calling `log`.
  const { log } = console;
  const dir = (value: unknown, options?: InspectOptions) => log(inspect(value, options));
  Object.assign(console, { dir, dirxml: log });
}

/** A worker's `process.stderr` is asynchronous, and loses its last lines when the thread is terminated. */
function writeLine(line: string): void {
  let unwritten = Buffer.from(`${isatty(STDERR) ? ERASE_PROGRESS_LINE : ''}${line}\n`);
  while (unwritten.length > 0) {
    try {
      unwritten = unwritten.subarray(writeSync(STDERR, unwritten));
    } catch (error) {
      // A closed stderr must not fail the simulated program.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FULL_PIPE_PAUSE_MS);
    }
  }
}
