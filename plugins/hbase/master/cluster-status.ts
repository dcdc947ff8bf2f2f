/** Builds the `ClusterStatus` that the shell command `status` prints. */

import { HBASE_VERSION } from '../conf/places.ts';
import type { ClusterStatus, RegionStatesCount } from '../protocols/cluster-status.ts';
import type { TableName } from '../protocols/regions.ts';
import type { HMaster } from './master.ts';

const NO_REGIONS = { openRegions: 0, closedRegions: 0, regionsInTransition: 0, totalRegions: 0 };

export async function clusterStatus(master: HMaster): Promise<ClusterStatus> {
  const { server, servers, assignment, clusterId } = master;
  const backupMasters = await server.zk.children(server.zk.paths.backupMasters, false);

  const counts = new Map<TableName, RegionStatesCount>();
  for (const { info, state, procedure } of assignment.states.all()) {
    if (master.tables.states.get(info.tableName) === 'DISABLED') continue;
    const count = counts.get(info.tableName) ?? NO_REGIONS;
    counts.set(info.tableName, {
      openRegions: count.openRegions + Number(state === 'OPEN'),
      closedRegions: count.closedRegions + Number(state === 'CLOSED'),
      regionsInTransition: count.regionsInTransition + Number(procedure !== undefined),
      totalRegions: count.totalRegions + 1,
    });
  }

  return {
    hbaseVersion: `${HBASE_VERSION}-hadoop3`,
    clusterId,
    master: server.serverName,
    backupMasters: [...backupMasters].sort(),
    liveServers: servers.liveLoads(),
    deadServers: servers.dead,
    regionsInTransition: assignment.states.inTransition().map((node) => ({
      region: node.info,
      state: node.state,
      since: node.sinceMs,
      serverName: node.server ?? null,
    })),
    tableRegionStates: Object.fromEntries(counts),
  };
}
