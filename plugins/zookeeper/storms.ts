/** The workloads and settings that `quorate explore` uses for ZooKeeper. */

import type { ClusterPlan, StormsDefinition } from '../../core/plugin/index.ts';

/** Whether ZooKeeper is the cluster's only system. Otherwise other daemons are its clients, replacing a workload. */
function isAlone({ hosts }: ClusterPlan): boolean {
  return hosts.every(({ roles }) => roles.every((role) => role === 'QuorumPeerMain'));
}

export const storms: StormsDefinition = {
  workloads: (cluster) =>
    isAlone(cluster)
      ? {
          counters: { workload: 'zookeeper/counters', clients: 3, every: '2s' },
          sessions: { workload: 'zookeeper/sessions', every: '1500ms' },
        }
      : {},
  prepare: (cluster) => (isAlone(cluster) ? [{ fault: 'tell-contents' }] : []),
  keys: () => [
    { 'zoo.cfg': { snapCount: 50 } },
    { 'zoo.cfg': { syncLimit: 2, initLimit: 5 } },
    { 'zoo.cfg': { extendedTypesEnabled: true, enforceQuota: true } },
  ],
};
