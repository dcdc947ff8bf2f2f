/** The CPU time that this process has used. */

import { readFileSync } from 'node:fs';

/** Linux reports times in `/proc` in hundredths of a second on every architecture that Node supports. */
const MS_PER_TICK = 10;
/** Of `cutime` in `/proc/self/stat`, counted after the program's name. `cstime` follows it. */
const CHILDREN_FIELD = 13;

/** Includes all threads and, on Linux, the child processes that have ended. */
export function usedCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000 + (process.platform === 'linux' ? childrenMs() : 0);
}

function childrenMs(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fields = stat.slice(stat.lastIndexOf(') ') + 2).split(' ');
  return (Number(fields[CHILDREN_FIELD]) + Number(fields[CHILDREN_FIELD + 1])) * MS_PER_TICK;
}
