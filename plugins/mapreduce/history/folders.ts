/** `JobHistoryUtils`: where the history of jobs is in HDFS. */

import { formatTime } from '../../../core/plugin/index.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { mapredKeys } from '../keys.ts';

const JOBS_OF_A_FOLDER = 1_000;
export const PERMISSION = { done: 0o770, intermediate: 0o1777, file: 0o770 } as const;

/** Where the JobHistoryServer keeps finished jobs. */
export const doneFolder = (conf: Configuration): string =>
  conf.read(mapredKeys['mapreduce.jobhistory.done-dir']);

/** Where ApplicationMasters write the history of finished jobs, in a subfolder for each user. */
export const intermediateFolder = (conf: Configuration): string =>
  conf.read(mapredKeys['mapreduce.jobhistory.intermediate-done-dir']);

/** `2026/12/23/000000` */
export function dateFolder(jobId: string, finishedAt: number): string {
  const number = Number(jobId.slice(jobId.lastIndexOf('_') + 1));
  const serial = String(Math.floor(number / JOBS_OF_A_FOLDER)).padStart(6, '0');
  return `${formatTime(finishedAt, '%Y/%m/%d')}/${serial}`;
}

const STICKY = 0o1000;

/** Creates a folder with this permission, whatever the umask. The parents of a sticky folder get 755. */
export async function createFolder(
  fs: DistributedFileSystem,
  path: string,
  permission: number,
): Promise<void> {
  if (await fs.status(path)) return;
  const isSticky = permission >= STICKY;
  const initial = isSticky ? 0o755 : permission;
  await fs.client.namenode.mkdirs({ src: path, permission: initial, createParent: true });
  if (isSticky) await fs.setPermission(path, permission);
}
