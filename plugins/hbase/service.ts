/** How `quorate assess` tests HBase: its masters, workers and client workload. */

import type { ClusterPlan, HostPlan, ServiceDefinition } from '../../core/plugin/index.ts';
import { asAccount } from '../../core/plugin/internal.ts';
import { hostsOf } from '../hadoop-common/api.ts';

const SERVER = 'HRegionServer';

/**
 * A client first asks whether the master runs. If the master goes silent after that answer, the call times out
 * before the questions of the next attempt do.
 */
const UNTIL_CALL_TO_MASTER = [{ wait: { event: 'workload/begun', what: 'list' }, within: '20s' }];

export const service: ServiceDefinition = {
  name: 'HBase',
  sessionKey: 'zookeeper.session.timeout',
  masters: { HMaster: 'one' },
  workers: [SERVER],
  arrange: moveMeta,
  worstMoment(lost, leads, cluster) {
    const flush = untilFlush(lost, leads, cluster);
    return flush.length === 0 && leads.includes('HMaster') ? UNTIL_CALL_TO_MASTER : flush;
  },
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
    { expect: { event: 'hbase/region-opened', table: 'hbase:meta', host: name }, within: '5m' },
    {
      host: others,
      'at once': true,
      run: asAccount(cluster, 'hbase', 'hbase-daemon.sh start regionserver'),
    },
  ];
}

/**
 * Steps that end when another server has closed a store file. Its call to rename the file then hangs, and so do its
 * later calls, which share the connection. Every other write of the bulk client causes a flush.
 */
function untilFlush(
  { name }: HostPlan,
  leads: readonly string[],
  cluster: ClusterPlan,
): readonly unknown[] {
  const others = hostsOf(cluster, SERVER).filter((host) => host !== name);
  if (!leads.includes('NameNode') || others.length === 0) return [];

  const write = { wait: { event: 'workload/begun', what: 'put bulk' }, within: '10s' };
  return [
    { wait: { event: 'hbase/flushed', host: others }, within: '20s' },
    write,
    write,
    { wait: { event: 'hdfs-ha/mutation-acknowledged', method: 'complete' }, within: '1s' },
  ];
}
