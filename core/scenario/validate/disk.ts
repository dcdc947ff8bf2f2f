/** The `disk` section of a cluster. */

import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import type { Values } from '../../plugin/values/type.ts';
import type { ClusterModel } from '../cluster-model.ts';
import type { DISK_OPTIONS } from './sections.ts';
import { entryOf } from './shape.ts';

const SERVICE_DISK_OPTIONS = ['file-system', 'relies-on-syncfs'];

export function diskModelOf(disk: Values<typeof DISK_OPTIONS>): ClusterModel['disk'] {
  return {
    fsync: disk.fsync,
    capacityBytes: disk.capacity,
    ...(disk['write-back'] !== undefined && { writeBack: disk['write-back'] }),
    ...(disk.isolated && { isolated: true }),
    ...(disk['file-system'] && { fileSystem: disk['file-system'] }),
    ...(disk['relies-on-syncfs'] && { reliesOnSyncfs: true }),
  };
}

/** Call for a cluster without the isolated disks of a real service, which would pass under other rules than its file asks for. */
export function rejectServiceDiskOptions(cluster: MapNode, reporter: ProblemSink): void {
  const disk = entryOf(cluster, 'disk')?.value;
  for (const { key, keyAt } of disk?.kind === 'map' ? disk.entries : []) {
    if (SERVICE_DISK_OPTIONS.includes(key))
      report(reporter, 'cluster/service-disk-option', { key }, keyAt);
  }
}
