/** `DiskChecker`: the test that daemons apply to a folder of their host before they use it. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { JavaException } from '../../../core/stdlib/java/index.ts';
import { hasPermission } from '../../linux/api.ts';

export const DISK_ERROR = 'org.apache.hadoop.util.DiskChecker$DiskErrorException';

/** `File.mkdirs`, which does not say why it fails. Returns whether something has the path afterwards. */
export function tryMakeFolder({ disk }: System, path: string): boolean {
  try {
    if (!disk.exists(path)) disk.mkdir(path, { parents: true });
    return true;
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    return false;
  }
}

/** Creates the folder if it is missing. Returns why the process cannot use it, if it cannot. */
export function folderProblem(sys: System, path: string): string | undefined {
  if (!tryMakeFolder(sys, path)) return `Cannot create directory: ${path}`;
  if (sys.disk.stat(path).kind !== 'directory') return `Not a directory: ${path}`;
  if (!hasPermission(sys, path, 'read')) return `Directory is not readable: ${path}`;
  if (!hasPermission(sys, path, 'write')) return `Directory is not writable: ${path}`;
  if (!hasPermission(sys, path, 'search')) return `Directory is not executable: ${path}`;
  return undefined;
}

/** Like {@link folderProblem}. @throws JavaException DiskErrorException */
export function checkFolder(sys: System, path: string): void {
  const problem = folderProblem(sys, path);
  if (problem !== undefined) throw new JavaException(DISK_ERROR, problem);
}
