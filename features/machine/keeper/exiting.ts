/** Tells that a command is exiting before its parent can know. Its peers may already have seen its sockets close. */

import { readProc } from './process-tree.ts';

/** In the flags of /proc/PID/stat. See include/linux/sched.h. */
const PF_EXITING = 0x4;
const SHELLS = ['sh', 'dash', 'bash', 'ash'];

/** A shell usually ends with its child, so it counts as exiting with that child, and in the moment after it. */
export function isExiting(pid: number): boolean {
  const [, name = '', fields = ''] = /\((.*)\) (.*)/s.exec(readProc(pid, 'stat')) ?? [];
  const [state, , , , , , flags] = fields.split(' ');
  if (Number(flags) & PF_EXITING) return true;
  if (!SHELLS.includes(name) || state === 'T') return false;

  const children = readProc(pid, `task/${pid}/children`).match(/\d+/g) ?? [];
  return children.length === 0 ? state === 'R' : children.map(Number).some(isExiting);
}
