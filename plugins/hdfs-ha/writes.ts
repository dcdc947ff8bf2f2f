/** The server side of `cluster: serving`: each nameservice has an active NameNode and enough DataNodes. */

import type { CheckWorld, ProcessView, WritesDefinition } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import { journalsInReach } from '../journalnode/api.ts';
import { CAN_WRITE, cannotWrite, daemonsInReach } from '../zookeeper/api.ts';
import { NAMENODE } from './expectations/namenodes.ts';
import type { WritesView } from './namenode/namesystem/writes-view.ts';

export const writes: WritesDefinition = {
  asks: { role: NAMENODE, view: 'writes' },
  check(world, client, answerOf) {
    const verdicts = world.groupsOf(NAMENODE).map(({ hosts }) => {
      const active = activeNameNode(hosts, world);
      const view = active && world.leads(active) && (answerOf(active) as WritesView | null);
      if (active && view) return checkNameNode(active, view, client, world);
      return cannotWrite(
        (active && journalsInReach.describeLag?.(active, world)) ??
          msg`[hdfs-no-active] no NameNode on ${hosts.join(', ')} is active and able to write its edits`,
      );
    });
    return verdicts.find(({ holds }) => !holds) ?? CAN_WRITE;
  },
};

/** Of two active NameNodes, the journal accepts only that with the later epoch. */
function activeNameNode(hosts: readonly string[], world: CheckWorld): ProcessView | undefined {
  const [latest] = world
    .processes(NAMENODE)
    .filter(({ host, state }) => hosts.includes(host) && state === 'active')
    .toSorted((a, b) => b.rank - a.rank);
  return latest;
}

function checkNameNode({ host }: ProcessView, view: WritesView, client: string, world: CheckWorld) {
  if (!daemonsInReach(world, client, NAMENODE).some((other) => other.host === host))
    return cannotWrite(
      msg`[cannot-reach-daemon] ${client} cannot reach the ${NAMENODE} on ${host}`,
    );
  if (view.isInSafeMode)
    return cannotWrite(msg`[hdfs-in-safe-mode] the NameNode on ${host} is in safe mode`);

  // A DataNode takes blocks once it has registered, even before a heartbeat tells it which NameNode is active.
  const started = world
    .processes('DataNode')
    .filter(({ state, stopped }) => state !== undefined && !stopped);

  const hostAt = new Map(started.map((node) => [world.addressOf(node.host), node.host]));
  const working = view.targets.filter(({ address, port }) => {
    const node = hostAt.get(address);
    return node !== undefined && world.reaches(client, node, port) && world.reaches(node, host);
  });
  if (working.length < view.minReplication)
    return cannotWrite(
      msg`[hdfs-too-few-datanodes] ${working.length} DataNodes are available for a new block, but the NameNode on ${host} needs ${view.minReplication}`,
    );
  return CAN_WRITE;
}
