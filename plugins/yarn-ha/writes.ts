/** The server side of `cluster: serving`: an active ResourceManager with a working node. */

import type { WritesDefinition } from '../../core/plugin/index.ts';
import { findNamed, msg } from '../../core/plugin/internal.ts';
import { CAN_WRITE, cannotWrite, daemonsInReach } from '../zookeeper/api.ts';

const MANAGER = 'ResourceManager';

export const writes: WritesDefinition = {
  asks: { role: MANAGER, view: 'running-nodes' },
  check(world, client, answerOf) {
    const leaders = world.processes(MANAGER).filter((manager) => world.leads(manager));
    const [active] = leaders.toSorted((a, b) => b.rank - a.rank);
    if (!active) return cannotWrite(msg`[no-leader] no ${MANAGER} is ${'active'}`);

    const { host } = active;
    if (!daemonsInReach(world, client, MANAGER).some((other) => other.host === host))
      return cannotWrite(
        msg`[cannot-reach-daemon] ${client} cannot reach the ${MANAGER} on ${host}`,
      );

    const view = (answerOf(active) ?? []) as readonly string[];
    const listed = new Set(view.map((name) => findNamed(world.cluster.hosts, name)?.name));
    const hasNode = daemonsInReach(world, host, 'NodeManager').some(
      (node) => node.state === 'registered' && listed.has(node.host),
    );
    if (hasNode) return CAN_WRITE;

    return cannotWrite(
      msg`[yarn-no-node] the ResourceManager on ${host} has no working NodeManager`,
    );
  },
};
