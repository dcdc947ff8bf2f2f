/** How `quorate assess` tests ZooKeeper: its quorum and client workload. */

import type { ClusterPlan, HandOver, ServiceDefinition } from '../../core/plugin/index.ts';
import { isObserver, ROLE, serverHosts } from './zoo-cfg.ts';

export const service: ServiceDefinition = {
  name: 'ZooKeeper',
  masters: { [ROLE]: 'majority' },
  workload(cluster) {
    const clients = serverHosts(cluster).length;
    return clients > 0 ? { workload: 'zookeeper/counters', clients, every: '4s' } : undefined;
  },
  handOver,
};

/**
 * Steps that make `to` the leader. Stops a minority so that the other servers move to a newer epoch, then lets
 * only `to` and that minority vote. `to` wins with the newest epoch. Requires an odd number of voters.
 */
function handOver({ from, to }: HandOver, cluster: ClusterPlan): readonly unknown[] {
  const voters = serverHosts(cluster).filter((host) => !isObserver(host));
  if (voters.length % 2 === 0 || isObserver(to)) return [];
  const others = [from, ...voters.filter((host) => host !== from && host !== to)];
  const names = others.map(({ name }) => name);
  const [behind, fresh] = [names.slice(0, names.length / 2), names.slice(names.length / 2)];
  const zkServer = (host: readonly string[], verb: string) => ({
    host,
    'at once': true,
    run: `zkServer.sh ${verb}`,
  });
  const waitFor = (check: object) => ({ expect: check, within: '1m' });
  return [
    zkServer(behind, 'stop'),
    waitFor({ count: `leader ${ROLE}`, is: 1 }),
    zkServer(fresh, 'stop'),
    zkServer(behind, 'start'),
    waitFor({ role: ROLE, host: to.name, is: 'leader' }),
    zkServer(fresh, 'start'),
  ];
}
