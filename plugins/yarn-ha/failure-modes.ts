/** Known failure modes of the real YARN. clusters/explored has a scenario for the one that `explore` finds. */

import type { ClusterPlan, FailureMode, KeyChange } from '../../core/plugin/index.ts';
import { delayedBy, faultIs, hostsOf, KeyChanges, lowerLimits } from '../hadoop-common/api.ts';
import { ZK_STORE } from './import/missing-conf.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from './keys/index.ts';

const NODE_EXPIRY = yarnKeys['yarn.nm.liveness-monitor.expiry-interval-ms'];
const MASTER_EXPIRY = yarnKeys['yarn.am.liveness-monitor.expiry-interval-ms'];

export const failureModes: Readonly<Record<string, FailureMode>> = {
  'lock-kept': {
    matches: ({ leaderless }) => leaderless.includes('ResourceManager'),
    needs: faultIs('yarn-failover'),
    why: 'A ResourceManager that is forced to standby keeps the election lock, so no other one takes over (YARN-11870).',
    fix: 'To fail over manually, restart the active ResourceManager.',
  },
  'silent-node': {
    matches: delayedBy(NODE_EXPIRY.name, MASTER_EXPIRY.name),
    why: 'Work on an unresponsive node is rerun only after the node expires.',
    fix: 'Shorten the node expiry interval.',
    cost: 'A node that is unresponsive for that long loses its work.',
    change: lowerLimits(RESOURCEMANAGER_FILES, NODE_EXPIRY),
  },
  // No change is proposed: this limit also runs before an ApplicationMaster registers, so no floor is safe for all jobs.
  'silent-application-master': {
    matches: (facts) =>
      delayedBy(MASTER_EXPIRY.name)(facts) &&
      facts.faults.some(({ role }) => role === 'MRAppMaster'),
    why: 'A job with an unresponsive ApplicationMaster is rerun only after the ApplicationMaster expires.',
    fix: `Lower \`${MASTER_EXPIRY.name}\`, but not below the time your slowest job needs to download its files and register, or that job will fail.`,
  },
  'slow-retries': {
    matches: ({ service, isOverLimit, untimedMs }) =>
      service === 'YARN' && isOverLimit && untimedMs >= 1_000,
    why: 'While no ResourceManager is active, clients and nodes wait between retries.',
    fix: 'Shorten the retry interval.',
    cost: 'Clients and nodes retry more often while no ResourceManager is active.',
    change: lowerLimits(
      RESOURCEMANAGER_FILES,
      yarnKeys['yarn.resourcemanager.connect.retry-interval.ms'],
    ),
  },
  'long-session': {
    matches: delayedBy('hadoop.zk.timeout-ms'),
    why: "The standby takes over only after the old ResourceManager's ZooKeeper session expires.",
    fix: 'Shorten the session timeout.',
    cost: 'YARN fails over if the ResourceManager pauses for that long.',
    change: lowerLimits(RESOURCEMANAGER_FILES, yarnKeys['hadoop.zk.timeout-ms']),
  },
  'no-recovery': {
    matches: ({ service, harms }) => service === 'YARN' && harms.length > 0,
    why: 'A ResourceManager without a state store loses all applications when it stops.',
    fix: 'Store the applications in ZooKeeper.',
    cost: 'The ResourceManager needs ZooKeeper to accept new applications.',
    change: storeInZooKeeper,
  },
};

function storeInZooKeeper(cluster: ClusterPlan): KeyChange[] {
  const changes = new KeyChanges(cluster, RESOURCEMANAGER_FILES);
  const servers = hostsOf(cluster, 'QuorumPeerMain');
  const address = yarnKeys['hadoop.zk.address'];
  const recovery = changes.to(yarnKeys['yarn.resourcemanager.recovery.enabled'], 'true');
  if (recovery.length === 0 || servers.length === 0) return [];
  return [
    ...recovery,
    ...changes.to(yarnKeys['yarn.resourcemanager.store.class'], ZK_STORE),
    ...(changes.valueOf(address) ? [] : changes.to(address, servers.join(','))),
  ];
}
