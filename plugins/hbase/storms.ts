/** The workloads, operator commands and settings that `quorate explore` uses for HBase. */

import type { StormsDefinition } from '../../core/plugin/index.ts';
import { asAccount } from '../../core/plugin/internal.ts';
import { hostsOf } from '../hadoop-common/api.ts';
import { service } from './service.ts';

export const storms: StormsDefinition = {
  workloads: (cluster) => ({ rows: { ...service.workload!(cluster), table: 'rows', every: '2s' } }),
  commands(cluster, client, workloads) {
    if (hostsOf(cluster, 'HMaster').length === 0) return [];

    const { table = 'rows' } = workloads.find(({ workload }) => workload === 'hbase/rows') ?? {};
    const inShell = (kind: string, line: string) => ({
      kind,
      step: { host: client, run: `echo "${line}" | hbase shell -n &` },
    });

    return [
      ...['r00-5', 'r01-5'].map((row) => inShell('hbase-split', `split '${table}', '${row}'`)),
      inShell('hbase-flush', `flush '${table}'`),
      inShell('hbase-balance', 'balancer'),
      ...hostsOf(cluster, 'HMaster').map((host) => ({
        kind: 'hbase-stop',
        step: { host, run: asAccount(cluster, 'hbase', 'timeout 60 stop-hbase.sh'), exit: 'any' },
        stops: true,
      })),
    ];
  },
  keys: () => [
    { 'hbase-site.xml': { 'hbase.regionserver.logroll.period': 20_000 } },
    { 'hbase-site.xml': { 'hbase.regionserver.optionalcacheflushinterval': 30_000 } },
    { 'hbase-site.xml': { 'zookeeper.session.timeout': 10_000 } },
  ],
};
