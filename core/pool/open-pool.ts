/** Creates the run pool of a command, with limits from the environment. */

import { RunPool } from './run-pool.ts';

const DEFAULT_WATCHDOG_SECONDS = 10;
/** From 2,048 on, V8 keeps its built-in functions near the compiled code, which makes calls cheaper. */
const DEFAULT_MEMORY_MB = 2_048;

/** `threads`: the number of concurrent runs. They load code while the caller reads files. */
export function openPool(threads: number, executor?: 'threads' | 'inline' | 'real'): RunPool {
  const pool = new RunPool({
    watchdogSeconds: setting('QUORATE_WATCHDOG_SECONDS', DEFAULT_WATCHDOG_SECONDS),
    memoryMb: setting('QUORATE_MEMORY_MB', DEFAULT_MEMORY_MB),
    threads,
    executor,
  });
  pool.warmUp();
  return pool;
}

/** Reads a number from the environment; for tests and unusual machines. */
function setting(name: string, otherwise: number): number {
  const value = Number(process.env[name]);
  return Number.isFinite(value) && value > 0 ? value : otherwise;
}
