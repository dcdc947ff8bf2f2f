/** Checks of `dfs.datanode.failed.volumes.tolerated`: how many directories a DataNode may lose. */

import { hadoopIllegalArgument } from '../../../core/java/index.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { DISK_ERROR } from './exceptions.ts';
import type { DataNodeSettings } from './settings.ts';

const ALL_BUT_ONE = -1;

/** @throws JavaException if the key would let a DataNode run without a directory */
export function checkToleratedFailures({ dirs, toleratedFailures }: DataNodeSettings): void {
  const invalid = `Invalid value configured for dfs.datanode.failed.volumes.tolerated - ${toleratedFailures}`;
  if (toleratedFailures < ALL_BUT_ONE) {
    throw hadoopIllegalArgument(`${invalid} should be greater than or equal to -1`);
  }
  if (toleratedFailures < dirs.length) return;
  throw hadoopIllegalArgument(
    `${invalid}. Value configured is >= to the number of configured volumes (${dirs.length}).`,
  );
}

export function hasEnoughVolumes(
  { dirs, toleratedFailures }: DataNodeSettings,
  good: number,
): boolean {
  return good >= (toleratedFailures === ALL_BUT_ONE ? 1 : dirs.length - toleratedFailures);
}

/** @throws JavaException DiskErrorException */
export function checkVolumeCount(settings: DataNodeSettings, good: number): void {
  if (hasEnoughVolumes(settings, good)) return;
  const { dirs, toleratedFailures } = settings;
  throw new JavaException(
    DISK_ERROR,
    `Too many failed volumes - current valid volumes: ${good}, volumes configured: ${dirs.length}, volumes failed: ${dirs.length - good}, volume failures tolerated: ${toleratedFailures}`,
  );
}
