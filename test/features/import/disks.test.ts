/** Imported disks fit the space that the keys keep free. */

import { expect, test } from 'vitest';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { imported, site } from './support.ts';

test.each([
  ['hdfs-site.xml', 'dfs.datanode.du.reserved', '500000000000', 4000],
  ['hdfs-site.xml', 'dfs.datanode.du.reserved', '1073741824', 100],
  ['hdfs-site.xml', 'dfs.namenode.resource.du.reserved', '200g', 1718],
  [
    'yarn-site.xml',
    'yarn.nodemanager.disk-health-checker.min-free-space-per-disk-mb',
    '102400',
    859,
  ],
])('%s: %s=%s gives disks of %d GB, which are listed as assumed', async (file, key, value, gb) => {
  const { plan, assumptions } = await imported({
    'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash' }),
    [file]: site({
      [key]: value,
      ...(file === 'yarn-site.xml' && { 'yarn.resourcemanager.hostname': 'ash' }),
    }),
    workers: 'w1\n',
  });
  expect((plan as ClusterModel).disk.capacityBytes).toBe(gb * 1e9);
  expect(assumptions.join()).toContain(`${gb} GB`);
});
