/** The server side of `cluster: serving`: each ensemble has a leader with a quorum. */

import type { CheckWorld, ProcessView, WritesDefinition } from '../../core/plugin/index.ts';
import { concat, msg, type Text, withRemark } from '../../core/plugin/internal.ts';
import { CAN_WRITE, cannotWrite, daemonsInReach } from '../basics/api.ts';
import { describeShortfall } from './quorum.ts';
import { ROLE } from './zoo-cfg.ts';

const SERVING_STATES: readonly unknown[] = ['leader', 'follower', 'observer', 'standalone'];

export const writes: WritesDefinition = {
  check(world, client) {
    const [why] = world.groupsOf(ROLE).flatMap(({ hosts }) => obstacle(hosts, client, world) ?? []);
    return why === undefined ? CAN_WRITE : cannotWrite(why);
  },
};

function obstacle(hosts: readonly string[], client: string, world: CheckWorld): Text | undefined {
  const serves = ({ host, state }: ProcessView) =>
    hosts.includes(host) && SERVING_STATES.includes(state);
  // A server that still looks for the leader counts for `led`, but acknowledges nothing.
  const processes = (role?: string) => world.processes(role).filter(serves);
  const synced: CheckWorld = Object.create(world, { processes: { value: processes } });
  if (!synced.processes(ROLE).some((server) => synced.leads(server))) {
    const ensemble = world.processes(ROLE).filter(({ host }) => hosts.includes(host));
    const shortfall = describeShortfall(ensemble, world);
    const what = msg`[zookeeper-no-quorum] ZooKeeper on ${hosts.join(', ')} has no leader with a quorum`;
    return shortfall ? withRemark(what, concat`: ${shortfall}`) : what;
  }
  if (daemonsInReach(world, client, ROLE).some(serves)) return undefined;
  return msg`[zookeeper-out-of-reach] ${client} cannot reach any ZooKeeper server that has a leader`;
}
