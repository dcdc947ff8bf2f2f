/** Keys of nameservices and NameNodes: ids, addresses and failover. */

import {
  ALL_READERS,
  bool,
  className,
  type HadoopFacts,
  HDFS_DAEMONS,
  HDFS_USERS,
  hadoopClasses,
  int,
  intMs,
  keysWith,
  list,
  NAMESYSTEM,
  NO_DAEMON,
  rule,
  text,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = { readBy: ALL_READERS, reloadedBy: NO_DAEMON };

export const nameserviceKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.nameservices': list('', 'list of nameservices'),
  'dfs.internal.nameservices': list(
    '',
    'the nameservices that belong to this cluster, if `dfs.nameservices` also lists others; default: all',
  ),
  'dfs.nameservice.id': text(
    undefined,
    "this host's nameservice, if it cannot be inferred from an address",
  ),
  'dfs.ha.namenodes': list(
    '',
    "`dfs.ha.namenodes.<nameservice>`: the IDs of the nameservice's NameNodes",
    {
      suffixed: 'nameservice',
    },
  ),
  'dfs.ha.namenode.id': text(
    undefined,
    "ID of this host's NameNode, if it cannot be inferred from an address",
    { readBy: HDFS_DAEMONS },
  ),
  'dfs.namenode.rpc-address': text(
    undefined,
    "a NameNode's client RPC address; the default port is 8020",
    { suffixed: 'namenode' },
  ),
  'dfs.namenode.rpc-bind-host': text(undefined, 'address that the RPC server binds to', {
    suffixed: 'namenode',
    readBy: [...NAMESYSTEM, 'DFSZKFailoverController'],
  }),
  'dfs.namenode.servicerpc-address': text(
    undefined,
    'separate RPC address for DataNodes and failover controllers',
    { suffixed: 'namenode' },
  ),
  'dfs.namenode.servicerpc-bind-host': text(undefined, 'address that the RPC server binds to', {
    suffixed: 'namenode',
    readBy: [...NAMESYSTEM, 'DFSZKFailoverController'],
  }),
  'dfs.namenode.lifeline.rpc-address': text(
    undefined,
    'separate RPC address for health checks and lifeline messages',
    { suffixed: 'namenode', readBy: HDFS_DAEMONS },
  ),
  'dfs.namenode.lifeline.rpc-bind-host': text(
    undefined,
    'address on which the lifeline server listens',
    {
      suffixed: 'namenode',
      readBy: NAMESYSTEM,
    },
  ),
  'dfs.namenode.http-address': text(
    '0.0.0.0:9870',
    'HTTP address from which images and edits are fetched',
    { suffixed: 'namenode' },
  ),
  'dfs.namenode.http-bind-host': text(undefined, 'address on which the HTTP server listens', {
    suffixed: 'namenode',
    readBy: NAMESYSTEM,
  }),
  'dfs.client.failover.proxy.provider': className(
    undefined,
    '`dfs.client.failover.proxy.provider.<nameservice>`: class that finds the active NameNode for clients',
    {
      classes: hadoopClasses(
        'hdfs.server.namenode.ha',
        'ConfiguredFailoverProxyProvider',
        'RequestHedgingProxyProvider',
        'IPFailoverProxyProvider',
        'ObserverReadProxyProvider',
        'ObserverReadProxyProviderWithIPFailover',
        'RouterObserverReadProxyProvider',
        'RouterObserverReadConfiguredFailoverProxyProvider',
        'InMemoryAliasMapFailoverProxyProvider',
      ),
      suffixed: 'nameservice',
      readBy: HDFS_USERS,
    },
  ),

  'dfs.ha.automatic-failover.enabled': bool(
    false,
    'whether failover controllers choose the active NameNode',
    { suffixed: 'namenode', readBy: [...NAMESYSTEM, 'DFSZKFailoverController'] },
  ),
  'dfs.ha.zkfc.port': int(8019, 'RPC port of a failover controller', {
    suffixed: 'namenode',
    readBy: ['DFSZKFailoverController'],
  }),
  'dfs.ha.zkfc.nn.http.timeout.ms': intMs(
    20_000,
    "timeout for fetching an unhealthy NameNode's thread dump; 0 skips the dump",
    { onChange: rule.untried, readBy: ['DFSZKFailoverController'] },
  ),
  'dfs.ha.fencing.methods': text(
    undefined,
    'how to fence the old active NameNode: `sshfence` or `shell(command)`, one per line, tried in order',
    {
      suffixed: 'namenode',
      readBy: ['DFSZKFailoverController'],
      onChange: [rule.fencingScript, rule.lessProtection(rule.losesItem(/\n/))],
    },
  ),
});
