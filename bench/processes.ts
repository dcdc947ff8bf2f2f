/** Measures the CPU time of child processes. */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** `sysconf(_SC_CLK_TCK)` of Linux. */
const TICK_MS = 10;

/** @throws Error with the end of its output, if the command fails or is missing */
export function run(command: string, words: readonly string[], folder?: string): number {
  const before = childrenMs();
  const { status, error, stdout, stderr } = spawnSync(command, words, {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  if (error) throw error;
  if (status === 0) return childrenMs() - before;
  const told = (stderr || stdout).trim().split('\n').slice(-3).join(' ');
  throw new Error(`${command} ${words[0]} ended with ${status}: ${told}`);
}

/** `cutime` and `cstime` of `proc(5)`. */
function childrenMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[13]) + Number(fields[14])) * TICK_MS;
}
