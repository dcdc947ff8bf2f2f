/** `hbase.region-closed`: the longest time for which any region was not open on any server. */

import { defineMeasure } from '../../../core/plugin/index.ts';
import { OpenRegions } from './open-regions.ts';

export const regionClosed = defineMeasure<OpenRegions>({
  about:
    'the longest time that a region of an enabled table was not open on any server, even a paused or partitioned one',
  unit: 'duration',
  start: () => new OpenRegions(),
  on: OpenRegions.on,
  value: (regions, periods, now) => regions.longestGap(periods, now),
});
