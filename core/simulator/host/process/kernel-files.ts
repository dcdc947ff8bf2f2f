/**
 * The files that a real kernel provides. Hosts have only the directory `/proc/PID`, by which scripts test whether a
 * process lives. Any other such file is missing, and a command that looks for one reports a gap.
 */

import type { Host } from '../host.ts';
import type { FileStat } from '../system.ts';
import type { Process } from './process.ts';

const KERNEL_PATH = /^\/(proc|sys|dev)(\/|$)/;
/** The shell and many tools handle these by name, so it says nothing that the disk lacks them. */
const HANDLED_BY_NAME = /^\/dev(\/(null|zero|u?random|std(in|out|err)|fd(\/\d+)?))?$/;
const INIT_PID = 1;

/** Undefined unless the path is the directory of a living process. */
export function statProcessDirectory({ table, disk }: Host, path: string): FileStat | undefined {
  const process =
    path.startsWith('/proc/') && table.living.get(Number(path.slice('/proc/'.length)));
  if (!process) return undefined;

  return { ...disk.stat('/'), size: 0, mode: 0o555, owner: process.user, group: process.user };
}

/** For a test of existence. */
export function noteKernelLookup(machine: Host, process: Process, path: string): void {
  if (!KERNEL_PATH.test(path) || HANDLED_BY_NAME.test(path)) return;
  if (!statProcessDirectory(machine, path)) noteKernelAccess(machine, process, path);
}

/** For a read or write. */
export function noteKernelAccess(machine: Host, process: Process, path: string): void {
  if (process.program.kind !== 'command' || !KERNEL_PATH.test(path) || machine.disk.exists(path))
    return;

  const pid = Number(/^\/proc\/(\d+)/.exec(path)?.[1] ?? INIT_PID);
  if (pid === INIT_PID || machine.table.living.has(pid))
    machine.control.recordGap(process, {
      kind: 'simplified',
      name: path.replace(/^\/proc\/\d+/, '/proc/PID'),
    });
}
