/** How HDFS in other Hadoop releases differs from the modelled release. */

import type { ReleaseTable } from '../../core/plugin/internal.ts';
import { bugDifferences, HADOOP } from '../hadoop-common/api.ts';
import { BUGS } from './history/bugs.ts';

export const releases: ReleaseTable = {
  product: HADOOP,
  differences: [
    { since: '3.4.0', key: 'dfs.client.failover.random.order', default: 'true' },
    { before: '2.10', key: 'dfs.client.failover.random.order', default: 'false', isMissing: true },
    { before: '2.10', key: 'dfs.namenode.lease-hard-limit-sec', default: '3600', isMissing: true },
    { before: '2.10', key: 'dfs.namenode.edit.log.autoroll.multiplier.threshold', default: '2.0' },
    {
      before: '3.3',
      key: 'dfs.ha.nn.not-become-active-in-safemode',
      default: 'false',
      isMissing: true,
    },
    { before: '3.3', key: 'dfs.namenode.acls.enabled', default: 'false' },
    { before: '3.3', key: 'dfs.image.transfer.bandwidthPerSec', default: '0' },
    ...bugDifferences(BUGS),
  ],
};
