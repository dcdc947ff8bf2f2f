/** `ExecuteProcedures`: the calls of the master to a RegionServer. */

import type { RpcImplementation } from '../../hadoop-common/api.ts';
import type { RemoteError } from '../protocols/client-service.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { ExecuteProcedures } from '../protocols/servers.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { BarrierWatches } from '../zookeeper/barrier-folders.ts';
import type { Regions } from './regions.ts';
import type { Replication } from './replication.ts';
import type { RpcQuotas } from './rpc-quotas.ts';
import type { SnapshotMember } from './snapshot-member.ts';
import type { WalSplitter } from './wal-splitter.ts';

interface Host {
  readonly server: HBaseServer;
  readonly regions: Regions;
  readonly splitter: WalSplitter;
  readonly snapshots: SnapshotMember;
  readonly replication: Replication;
  readonly barriers: BarrierWatches;
  readonly quotas: RpcQuotas | undefined;
  reportDone(procId: number, error?: RemoteError): Promise<void>;
}

export function procedureService(host: Host): RpcImplementation<ExecuteProcedures> {
  const { server, regions, splitter, snapshots, replication, barriers, quotas } = host;
  return {
    executeProcedures: ({ openRegions, closeRegions, splitWals }) => {
      if (server.isStopping) {
        throw hbaseException('serverStopped', `Server ${server.serverName} stopping`);
      }

      for (const region of openRegions) regions.open(region);
      for (const region of closeRegions) regions.close(region);

      for (const wal of splitWals) {
        splitter.submit(wal, (error) => host.reportDone(wal.procId, error));
      }
    },
    joinSnapshot: ({ name }) => {
      if (barriers.isWatching('online-snapshot')) void snapshots.join(name);
    },
    joinFlush: () => barriers.isWatching('flush-table-proc'),
    refreshRpcThrottle: () => quotas?.readSwitch(),
    setReplicationPeers: ({ id, isRemoved }) => replication.refreshPeer(id, isRemoved),
    claimReplicationQueues: ({ server: dead }) => replication.claim(dead),
    getSplitRow: ({ regionName }) => {
      const row = regions.online(regionName).region.middleRow();
      return row === undefined ? {} : { row };
    },
  };
}
