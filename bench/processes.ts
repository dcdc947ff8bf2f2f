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

/** The CPU time of a process, and of its descendants, whether they are running or have ended. */
export function treeCpuMs(pid: number): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
  const { ownMs, endedChildrenMs } = cpuTimesOf(pid);
  return children.reduce((ms, child) => ms + treeCpuMs(Number(child)), ownMs + endedChildrenMs);
}

function childrenMs(): number {
  return cpuTimesOf(process.pid).endedChildrenMs;
}

/** `utime` and `stime`, and `cutime` and `cstime`, of `proc(5)`. */
function cpuTimesOf(pid: number): { ownMs: number; endedChildrenMs: number } {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  const pairMs = (at: number) => (Number(fields[at]) + Number(fields[at + 1])) * TICK_MS;
  return { ownMs: pairMs(11), endedChildrenMs: pairMs(13) };
}
