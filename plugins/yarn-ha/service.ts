/** YARN as `quorate assess` tries it. */

import type { ClusterPlan, Cure, HandOver, ServiceDefinition } from '../../core/plugin/index.ts';
import { Changes, hostsOf, rpcCures } from '../hadoop-common/door.ts';
import { yarnKeys } from './keys/index.ts';
import { resourceManager } from './resourcemanager/role.ts';

const ZK_STORE = 'org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore';

export const service: ServiceDefinition = {
  name: 'YARN',
  sessionKey: 'hadoop.zk.timeout-ms',
  masters: { ResourceManager: 'one' },
  workload: (cluster) =>
    hostsOf(cluster, 'ResourceManager').length > 0
      ? { workload: 'yarn-ha/jobs', path: '/assess-jobs', every: '10s' }
      : undefined,
  busy(lost) {
    const node = lost.find(({ roles }) => roles.includes('NodeManager'));
    return node
      ? { role: 'MRAppMaster', host: node.name, is: 'running' }
      : { count: 'running MRAppMaster', is: 'at least 1' };
  },
  handOver,
  cures,
};

/** With automatic failover, it is enough to stop the active ResourceManager. */
function handOver({ from, to }: HandOver, cluster: ClusterPlan): readonly unknown[] | undefined {
  if (
    new Changes(cluster).valueOf(yarnKeys['yarn.resourcemanager.ha.automatic-failover.enabled'])
  ) {
    return undefined;
  }
  return [
    { host: from.name, run: `yarn rmadmin -transitionToStandby ${resourceManager.id?.(from)}` },
    { host: to.name, run: `yarn rmadmin -transitionToActive ${resourceManager.id?.(to)}` },
  ];
}

function cures(cluster: ClusterPlan): readonly Cure[] {
  const changes = new Changes(cluster);
  const servers = hostsOf(cluster, 'QuorumPeerMain');
  const address = yarnKeys['hadoop.zk.address'];
  const recovery = changes.to(yarnKeys['yarn.resourcemanager.recovery.enabled'], 'true');
  return [
    ...rpcCures(changes),
    {
      when: /liveness-monitor/,
      set: [
        ...changes.atMost(yarnKeys['yarn.nm.liveness-monitor.expiry-interval-ms'], 20_000),
        ...changes.atMost(yarnKeys['yarn.am.liveness-monitor.expiry-interval-ms'], 20_000),
      ],
      price: 'A node or an ApplicationMaster that is silent for 20 s loses its work.',
    },
    {
      when: /^YARN: pauses between retries/,
      set: changes.atMost(yarnKeys['yarn.resourcemanager.connect.retry-interval.ms'], 2_000),
      price: 'Clients and nodes ask more often while no ResourceManager is active.',
    },
    {
      when: /hadoop\.zk\.timeout-ms/,
      set: changes.atMost(yarnKeys['hadoop.zk.timeout-ms'], 10_000),
      price: 'YARN fails over if the ResourceManager pauses for 10 s.',
    },
    {
      when: /^YARN: data lost/,
      set:
        recovery.length > 0 && servers.length > 0
          ? [
              ...recovery,
              ...changes.to(yarnKeys['yarn.resourcemanager.store.class'], ZK_STORE),
              ...(changes.valueOf(address) ? [] : changes.to(address, servers.join(','))),
            ]
          : [],
      price:
        'The ResourceManager stores each application in ZooKeeper, and needs it to accept new ones.',
    },
  ];
}
