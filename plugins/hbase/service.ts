/** HBase as `quorate assess` tries it. */

import type { ServiceDefinition } from '../../core/plugin/index.ts';
import { Changes, hostsOf } from '../hadoop-common/door.ts';
import { hbaseKeys } from './conf/keys.ts';

export const service: ServiceDefinition = {
  name: 'HBase',
  sessionKey: 'zookeeper.session.timeout',
  masters: { HMaster: 'one' },
  workload(cluster) {
    if (hostsOf(cluster, 'HMaster').length === 0) return undefined;
    // The master deals out the regions of a new table in turn, so each server gets one.
    const regions = Math.max(1, hostsOf(cluster, 'HRegionServer').length);
    return { workload: 'hbase/rows', table: 'assess', regions, master: true, every: '4s' };
  },
  cures(cluster) {
    const changes = new Changes(cluster);
    return [
      {
        when: /zookeeper\.session\.timeout/,
        set: changes.atMost(hbaseKeys['zookeeper.session.timeout'], 20_000),
        price:
          'A RegionServer or master that pauses for 20 s, as in a long garbage collection, ends.',
      },
      {
        when: /socket\.timeout\.connect/,
        set: changes.atMost(hbaseKeys['hbase.ipc.client.socket.timeout.connect'], 3_000),
        price: 'Clients give up sooner on a RegionServer that is slow to accept connections.',
      },
      {
        when: /hbase\.rpc\.timeout/,
        set: changes.atMost(hbaseKeys['hbase.rpc.timeout'], 15_000),
        price: 'A call that takes longer than 15 s, such as a large scan, fails and is sent again.',
      },
    ];
  },
};
