/** The `disk` section of a cluster. */

import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode } from '../../plugin/values/source.ts';
import type { Values } from '../../plugin/values/type.ts';
import type { ClusterModel } from '../cluster-model.ts';
import type { DISK_OPTIONS } from './sections.ts';
import { entryOf } from './shape.ts';

const SERVICE_DISK_OPTIONS = ['file-system', 'relies-on-syncfs'];
/** These act without a fault, but reach a real process only on an isolated disk. */
const LASTING_OPTIONS = ['capacity', 'fsync'];

export function diskModelOf(
  disk: Values<typeof DISK_OPTIONS>,
  cluster: MapNode,
  { hasRealProgram }: { readonly hasRealProgram: boolean },
): ClusterModel['disk'] {
  return {
    fsync: disk.fsync,
    capacityBytes: disk.capacity,
    ...(disk['write-back'] !== undefined && { writeBack: disk['write-back'] }),
    ...(disk.isolated && { isolated: true }),
    ...(hasRealProgram && defaultIsolation(cluster)),
    ...(!hasRealProgram && declinesIsolation(disk, cluster) && { isIsolationDeclined: true }),
    ...(disk['file-system'] && { fileSystem: disk['file-system'] }),
    ...(disk['relies-on-syncfs'] && { reliesOnSyncfs: true }),
  };
}

/** The isolation of a cluster with real programs, unless its file says. */
function defaultIsolation(cluster: MapNode): Pick<ClusterModel['disk'], 'isolated' | 'isOnDemand'> {
  const keys = diskEntries(cluster).map(({ key }) => key);
  if (keys.includes('isolated')) return {};

  const hasLastingOption = keys.some((key) => LASTING_OPTIONS.includes(key));
  return hasLastingOption ? { isolated: true } : { isolated: true, isOnDemand: true };
}

function declinesIsolation(disk: Values<typeof DISK_OPTIONS>, cluster: MapNode): boolean {
  return !disk.isolated && diskEntries(cluster).some(({ key }) => key === 'isolated');
}

/** Call for a cluster without the isolated disks of a real service, which would pass under other rules than its file asks for. */
export function rejectServiceDiskOptions(cluster: MapNode, reporter: ProblemSink): void {
  for (const { key, keyAt } of diskEntries(cluster)) {
    if (SERVICE_DISK_OPTIONS.includes(key))
      report(reporter, 'cluster/service-disk-option', { key }, keyAt);
  }
}

function diskEntries(cluster: MapNode): readonly MapEntry[] {
  const disk = entryOf(cluster, 'disk')?.value;
  return disk?.kind === 'map' ? disk.entries : [];
}
