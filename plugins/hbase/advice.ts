/** Advice about clusters in which HBase would not start. */

import type { Advice, AdviceDefinition } from '../../core/plugin/index.ts';
import { hostsOf } from '../hadoop-common/door.ts';

const noMaster: AdviceDefinition = {
  summary: 'there are RegionServers and no master, so `start: running` does not start HBase',
  *check(cluster): Iterable<Advice> {
    const [host] = hostsOf(cluster, 'HRegionServer');
    if (host === undefined || hostsOf(cluster, 'HMaster').length > 0) return;
    yield {
      reason: 'no host runs an HMaster, so `start: running` does not start HBase',
      cure: 'No file of HBase names the first master. Write `roles: [HMaster]` at its host.',
      at: { host, file: 'regionservers' },
    };
  },
};

const noRegionServer: AdviceDefinition = {
  summary: 'there is a master and no RegionServer',
  *check(cluster): Iterable<Advice> {
    const [host] = hostsOf(cluster, 'HMaster');
    if (host === undefined || hostsOf(cluster, 'HRegionServer').length > 0) return;
    yield {
      reason: 'no host runs an HRegionServer, so the master waits for one',
      cure: 'List their hosts in the file `regionservers`.',
      at: { host, file: 'regionservers' },
    };
  },
};

export const advice = { 'no-master': noMaster, 'no-region-server': noRegionServer };
