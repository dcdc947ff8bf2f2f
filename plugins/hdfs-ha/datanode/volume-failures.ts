/** `StorageLocationChecker`: which directories a DataNode can use, and how many it may lose. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { hadoopIllegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  checkFolder,
  DISK_ERROR,
  folderProblem,
  type HadoopProcess,
  ioException,
  JAVA,
  JavaException,
  tryMakeFolder,
} from '../../hadoop-common/api.ts';
import { hdfsKeys } from '../keys/index.ts';
import type { DataNodeSettings } from './settings.ts';
import { locationText, type StorageLocation } from './storage-location.ts';

const ALL_BUT_ONE = -1;

/** Creates the directories, and returns the usable ones. @throws JavaException if they are too few */
export function checkLocations(
  process: HadoopProcess,
  settings: DataNodeSettings,
  locations: readonly StorageLocation[],
): readonly StorageLocation[] {
  checkToleratedFailures(settings);
  const mode = modeOfDirectories(process);
  const good = locations.filter((location) => {
    try {
      prepareDirectory(process.sys, location.dir, mode);
      return true;
    } catch (error) {
      const text = `Exception checking StorageLocation ${locationText(location)}`;
      process.log.warn('checker.StorageLocationChecker', text, ioException(error));
      return false;
    }
  });
  checkVolumeCount(settings, good.length);
  return good;
}

function modeOfDirectories({ conf, sys }: HadoopProcess): number {
  const key = hdfsKeys['dfs.datanode.data.dir.perm'];
  const text = conf.read(key);
  if (/^[01]?[0-7]{3}$/.test(text)) return Number.parseInt(text, 8);
  sys.caveat({
    notModelled: `${key.name} that is not octal`,
    what: msg`[default-used] the default is used`,
    isProperty: true,
  });
  return Number.parseInt(key.default!, 8);
}

/** Only the owner can set the mode. So a directory of another user fails even if all may write to it. */
function prepareDirectory(sys: System, dir: string, wantedMode: number): void {
  if (!tryMakeFolder(sys, dir))
    throw new JavaException(JAVA.fileNotFound, `File file:${dir} does not exist`);
  const { mode, owner } = sys.disk.stat(dir);
  if (mode !== wantedMode) {
    // A `NativeIOException` prints its errno in place of its class.
    if (sys.user !== owner && sys.user !== 'root')
      throw new JavaException('EPERM', 'Operation not permitted');
    sys.disk.chmod(dir, wantedMode);
  }
  checkFolder(sys, dir);
}

/** @throws JavaException if the key would let a DataNode run without a directory */
function checkToleratedFailures({ dirs, toleratedFailures }: DataNodeSettings): void {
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

/** After an I/O error, a real DataNode tests the volume again (`checkDiskErrorAsync`), and drops it if that fails. */
export function noteUnusableVolumes(sys: System, volumes: readonly StorageLocation[]): void {
  for (const { dir } of volumes) {
    if (sys.disk.exists(dir) && folderProblem(sys, dir) === undefined) continue;

    sys.caveat({
      notModelled: msg`[volume-failure] The failure of the volume ${dir}`,
      what: msg`[volume-kept] it is missing or inaccessible, so a real DataNode drops it after an I/O error, and may exit`,
    });
  }
}
