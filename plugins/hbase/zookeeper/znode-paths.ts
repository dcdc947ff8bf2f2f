/** `ZNodePaths`: the znodes of a cluster, all below `zookeeper.znode.parent`. */

import type { ServerName, TableName } from '../protocols/regions.ts';

const BASE_NODES = ['rs', 'draining', 'table', 'splitWAL', 'backup-masters', 'master-maintenance'];

/** The prefix of the znodes in `splitWAL` that are no tasks, and only wake the workers. */
export const RESCAN = 'RESCAN';

export type ZNodePaths = Readonly<ReturnType<typeof znodePathsBelow>>;

export function znodePathsBelow(base: string) {
  const path = (name: string): string => `${base}/${name}`;
  const names = base.split('/');
  const ancestors = names.map((_, depth) => names.slice(0, depth).join('/')).slice(2);

  return {
    base,
    /** The znodes that the first process creates when it connects. */
    baseNodes: [...ancestors, base, ...BASE_NODES.map(path)],
    master: path('master'),
    backupMasters: path('backup-masters'),
    servers: path('rs'),
    running: path('running'),
    clusterId: path('hbaseid'),
    metaServer: path('meta-region-server'),
    splitWal: path('splitWAL'),
    namespaces: path('namespace'),
    draining: path('draining'),
    rpcThrottle: path('rpc-throttle'),
    replication: path('replication'),
    peers: path('replication/peers'),
    queues: path('replication/rs'),
    in: path,
    server: (name: ServerName) => path(`rs/${name}`),
    backupMaster: (name: ServerName) => path(`backup-masters/${name}`),
    table: (name: TableName) => path(`table/${name}`),
  };
}
