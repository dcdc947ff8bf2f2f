/** The server side of `cluster: serving`: each region is open on a working RegionServer. That needs no master. */

import type { CheckWorld, ProcessView, WritesDefinition } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import { CAN_WRITE, cannotWrite, daemonsInReach, isDaemonInReach } from '../zookeeper/api.ts';
import { OpenRegions } from './measures/open-regions.ts';

const META = 'hbase:meta';
/** A RegionServer needs these for its log and its session, if the cluster has them. */
const NEEDED_ROLES = ['QuorumPeerMain', 'NameNode', 'DataNode'];

export const writes: WritesDefinition = {
  kinds: OpenRegions.kinds,
  check(world, client) {
    const stores = NEEDED_ROLES.map((role) => world.processes(role));
    const servers = daemonsInReach(world, client, 'HRegionServer').filter(
      (server) => server.state === 'online' && reachesItsStores(server, stores, world),
    );
    const regions = OpenRegions.of(world);
    const unserved = regions.tablesNotServedBy(servers);
    const table = regions.countOpen(META) === 0 || unserved.includes(META) ? META : unserved[0];
    if (table === undefined) return CAN_WRITE;

    const why = msg`[hbase-region-unserved] a region of ${table} is not open on a working RegionServer that ${client} reaches`;
    return { ...cannotWrite(why), isRoutine: regions.isMoving('all', world) };
  },
};

function reachesItsStores(
  { host }: ProcessView,
  stores: readonly (readonly ProcessView[])[],
  world: CheckWorld,
): boolean {
  const works = ({ program, state }: ProcessView) =>
    state !== 'looking' && (program !== 'NameNode' || state === 'active');
  const isUsable = (daemon: ProcessView) => works(daemon) && isDaemonInReach(world, host, daemon);
  return stores.every((daemons) => daemons.length === 0 || daemons.some(isUsable));
}
