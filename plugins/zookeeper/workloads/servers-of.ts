/** The default ZooKeeper servers for the clients of a workload. */

import type { ClusterPlan } from '../../../core/plugin/index.ts';
import { clientPort } from '../zoo-cfg.ts';

/** `m1:2181`, for every host that runs a server. */
export function serversOf({ hosts }: ClusterPlan): string[] {
  return hosts
    .filter(({ roles }) => roles.includes('QuorumPeerMain'))
    .map((host) => `${host.name}:${clientPort(host)}`);
}
