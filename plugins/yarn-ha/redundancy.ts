/** YARN's part of `cluster: redundant`: each NodeManager has registered with the ResourceManager that is active now. */

import type { RedundancyDefinition } from '../../core/plugin/index.ts';
import { findNamed, hostPlan, msg } from '../../core/plugin/internal.ts';
import { lastWorker, redundantUnless } from '../zookeeper/api.ts';

export const redundancy: RedundancyDefinition = {
  asks: { role: 'ResourceManager', view: 'running-nodes' },
  check(world, answerOf) {
    const { cluster } = world;
    const names = world
      .processes('ResourceManager')
      .filter((manager) => world.leads(manager))
      .flatMap((manager) => (answerOf(manager) ?? []) as readonly string[]);

    const usable = new Set(names.map((name) => findNamed(cluster.hosts, name)?.name));
    const missing = world
      .processes('NodeManager')
      .find(
        ({ host, program }) =>
          !usable.has(host) && world.daemonsOn(hostPlan(cluster, host)).includes(program),
      );

    return redundantUnless(
      missing
        ? msg`[yarn-node-not-running] the active ResourceManager does not list ${missing.host} as RUNNING`
        : lastWorker('NodeManager', world),
    );
  },
};
