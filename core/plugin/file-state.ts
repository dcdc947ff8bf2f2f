/** The time stamps and locks of files, which the built-in tools need and the public `Disk` lacks. Paths are absolute. */

import { DiskAccess } from '../simulator/host/disk/access.ts';
import type { ProcessSystem } from '../simulator/host/process/process-system.ts';
import type { System } from '../simulator/host/system.ts';

/** `utimes`. @throws SystemError ENOENT, EPERM */
export function setModifiedTime(sys: System, path: string, modifiedMs: number): void {
  const { machine, process } = sys as ProcessSystem;
  process.held.beforeRead(path);
  new DiskAccess(machine.disk, process.user).checkOwner(path);
  machine.audit.changesDisk(process, 'utimes');
  machine.disk.setTimes(path, modifiedMs, modifiedMs);
}

/** `st_ctime`: when the content, name, owner or mode last changed. @throws SystemError ENOENT */
export function changeTimeOf(sys: System, path: string): number {
  return (sys as ProcessSystem).machine.disk.changeTimeOf(path);
}

/**
 * `flock(2)` without waiting. As with an open descriptor, children inherit the lock, and it lasts until the last of
 * them has ended.
 * @returns undefined if the caller now has the lock, or else the PID of a process that is in its way
 */
export function tryFileLock(sys: System, inode: number, isShared: boolean): number | undefined {
  const { machine, process } = sys as ProcessSystem;
  for (const [pid, { launchContext }] of machine.table.living) {
    const held = launchContext.fileLocks?.find((lock) => lock.inode === inode);
    if (held && !(held.isShared && isShared)) return pid;
  }

  const fileLocks = [...(process.launchContext.fileLocks ?? []), { inode, isShared }];
  process.launchContext = { ...process.launchContext, fileLocks };
  return undefined;
}

/** The number that identifies a file, whatever its name. The file must exist. */
export function inodeNumberOf(sys: System, path: string): number {
  return (sys as ProcessSystem).machine.disk.inodeOf(path)!.number;
}

/** Resolves when a living process of this host ends, even if it is not the caller's child. */
export function endOfProcess(sys: System, pid: number): Promise<void> {
  const { machine, process } = sys as ProcessSystem;
  return sys.promise((resolve) => {
    machine.table.living.get(pid)!.onExit.push(() => machine.post(process, () => resolve()));
  });
}
