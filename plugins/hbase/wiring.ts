/** The keys and host lists that connect the daemons of HBase, from the hosts that run them. */

import type { ClusterPlan, HostPlan, MissingRole, Wiring } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import {
  agreedKey,
  hostList,
  hostsOf,
  hostsRunning,
  type Placed,
  plannedKeys,
  quorumOf,
} from '../hadoop-common/api.ts';
import { HBASE_FILES } from './conf/places.ts';

/** The keys of `hbase-site.xml` for a cluster on `fileSystem`, such as `hdfs://main`. */
export function clusterKeys(cluster: Placed, fileSystem: string) {
  return {
    'hbase.zookeeper.quorum': quorumOf(cluster),
    'hbase.rootdir': `${fileSystem}/hbase`,
    'hbase.cluster.distributed': 'true',
  };
}

export function wiring(cluster: ClusterPlan): Wiring | undefined {
  const servers = hostsRunning(cluster, 'HRegionServer');
  const [first] = servers;
  if (!first) return undefined;

  const keys = plannedKeys(first, HBASE_FILES);
  const site = clusterKeys(cluster, keys.get('fs.defaultFS')?.trim().replace(/\/$/, '') ?? '');
  const isSet = (key: string) => keys.get(key) !== undefined;
  const listsServers = ({ conf }: HostPlan) => conf.regionservers !== undefined;
  const isPlaced = cluster.hosts.some(listsServers) && Object.keys(site).some(isSet);
  const masters = hostsRunning(cluster, 'HMaster');
  const backups = masters.slice(1);
  const shared = { 'hbase-site.xml': agreedKey(masters, 'hbase.rootdir', HBASE_FILES) };

  const conf = {
    'hbase-site.xml': site,
    regionservers: hostList(servers),
    ...(backups.length > 0 && { 'backup-masters': hostList(backups) }),
  };

  const needed = {
    HMaster: msg`[needs-master] HBase cannot run without one`,
    QuorumPeerMain: msg`[needs-hbase-zookeeper] HBase servers discover each other through ZooKeeper`,
    NameNode: msg`[needs-hbase-files] HBase stores its tables in HDFS`,
  };
  const missing = Object.entries(needed).flatMap(([role, why]): MissingRole[] =>
    hostsOf(cluster, role).length > 0 ? [] : [{ role, neededBy: 'HRegionServer', why }],
  );
  const essential = missing.length === 0 ? Object.keys(site) : [];
  return { conf, shared, missing, essential, placedIn: isPlaced ? ['hbase-site.xml'] : [] };
}
