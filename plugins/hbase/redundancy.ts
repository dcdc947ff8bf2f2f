/** HBase's part of `cluster: redundant`: no region is in transition, and a second RegionServer can take regions. */

import type { RedundancyDefinition } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import { lastWorker, redundantUnless } from '../zookeeper/api.ts';
import { OpenRegions } from './measures/open-regions.ts';

export const redundancy: RedundancyDefinition = {
  kinds: OpenRegions.kinds,
  check(world) {
    const regions = OpenRegions.of(world);
    const [table] = regions.tablesNotServedBy(world.processes('HRegionServer'));
    if (!table) return redundantUnless(lastWorker('HRegionServer', world));

    const why = msg`[hbase-region-in-transition] a region of ${table} is in transition`;
    return { ...redundantUnless(why), isRoutine: regions.isMoving('all', world) };
  },
};
