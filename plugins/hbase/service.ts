/** How `quorate assess` tests HBase: its masters, workers and client workload. */

import type { ClusterPlan, HostPlan, ServiceDefinition } from '../../core/plugin/index.ts';
import { hostsOf } from '../hadoop-common/api.ts';

const SERVER = 'HRegionServer';

export const service: ServiceDefinition = {
  name: 'HBase',
  sessionKey: 'zookeeper.session.timeout',
  masters: { HMaster: 'one' },
  workers: [SERVER],
  arrange: moveMeta,
  workload(cluster) {
    if (hostsOf(cluster, 'HMaster').length === 0) return undefined;
    // The master assigns the regions of a new table round-robin, so each server gets one.
    const regions = Math.max(1, hostsOf(cluster, 'HRegionServer').length);
    return {
      workload: 'hbase/rows',
      table: 'assess',
      regions,
      master: true,
      bulk: true,
      every: '4s',
    };
  },
};

/** Steps that move `hbase:meta` to this host by stopping the other servers, so that losing it is the worst case. */
function moveMeta({ name, roles }: HostPlan, cluster: ClusterPlan): readonly unknown[] {
  const others = hostsOf(cluster, SERVER).filter((host) => host !== name);
  if (!roles.includes(SERVER) || others.length === 0) return [];
  return [
    { fault: 'stop', process: `each ${SERVER}`, host: others },
    {
      expect: [
        { process: SERVER, host: others, is: 'gone' },
        { event: 'hbase/region-opened', table: 'hbase:meta', host: name },
      ],
      within: '5m',
    },
    { host: others, 'at once': true, run: 'hbase-daemon.sh start regionserver' },
  ];
}
