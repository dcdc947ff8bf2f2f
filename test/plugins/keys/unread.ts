/**
 * The declared readers that no run of key-readers.long.test.ts shows to read their key, and that need no note.
 * The reasons are model-labelled. A reader whose simulation differs for lack of the key belongs into the key's `ignoredBy`.
 */

import {
  HBASE_SERVERS,
  HDFS_USERS,
  NAMESYSTEM,
  WEB_SERVERS,
} from '../../../plugins/hadoop-common/api.ts';

interface Unread {
  readonly why: string;
  /** Names, in which `*` stands for any text. */
  readonly keys: string;
  /** Default: all readers. */
  readonly by?: readonly string[];
}

const CONTROLLER = 'DFSZKFailoverController';
const OUTSIDE_HDFS = HDFS_USERS.filter((role) => role !== 'NameNode' && role !== 'DataNode');

/** The simulated program reads the key, but only at an event that these runs lack. */
export const READ_LATER: readonly Unread[] = [
  { why: 'a ticket ends', keys: 'hadoop.kerberos.min.seconds.before.relogin' },
  { why: 'a connection without failover', keys: 'ipc.client.connect.max.retries' },
  {
    why: 'a write, a read or a lease fails',
    keys: '*.replace-datanode-on-failure.* dfs.client.max.block.acquire.failures dfs.client.retry.window.base dfs.namenode.lease-hard-limit-sec',
    by: HDFS_USERS,
  },
  {
    why: 'a request of WebHDFS with a ticket',
    keys: 'hadoop.http.authentication.kerberos.principal',
    by: ['NameNode'],
  },
  {
    why: 'a command of an administrator',
    keys: 'dfs.permissions.enabled dfs.permissions.superusergroup',
    by: ['DataNode'],
  },
  { why: 'a command has a `webhdfs://` path', keys: 'dfs.webhdfs.socket.* dfs.http.client.*' },
  { why: 'a client has the provider for observers', keys: 'dfs.client.failover.observer.*' },
  { why: 'a request of another user', keys: 'dfs.cluster.administrators' },
  {
    why: 'a checkpoint fails or is refused',
    keys: 'dfs.namenode.checkpoint.max-retries dfs.namenode.checkpoint.check.quiet-multiplier',
  },
  {
    why: 'a DataNode stops for an upgrade',
    keys: 'dfs.client.datanode-restart.timeout dfs.datanode.restart.replica.expiration',
  },
  { why: 'blocks are moved', keys: 'dfs.balancer.* dfs.mover.*' },
  {
    why: 'the store of a single ResourceManager fails',
    keys: 'yarn.fail-fast yarn.resourcemanager.fail-fast',
  },
  {
    why: '`yarn logs`, or a page of logs',
    keys: 'yarn.log-aggregation-enable yarn.nodemanager.remote-app-log-dir*',
    by: ['clients'],
  },
  { why: 'a node has a health script', keys: 'yarn.nodemanager.health-checker.*' },
  { why: 'a reduce task fails', keys: 'mapreduce.reduce.maxattempts' },
  {
    why: 'a master does not finish its start',
    keys: 'hbase.master.initializationmonitor.haltontimeout',
  },
  { why: 'a region moves to a new server', keys: 'hbase.master.warmup.before.move' },
  { why: 'a cleaner runs', keys: 'hbase.master.logcleaner.ttl hbase.master.hfilecleaner.ttl' },
  { why: 'a log is split through ZooKeeper', keys: 'hbase.splitlog.*' },
  {
    why: "the master hands over a dead server's queues",
    keys: 'replication.sleep.before.failover',
  },
  { why: 'a log cannot be read', keys: 'hbase.hlog.split.skip.errors' },
  {
    why: 'archiving fails',
    keys: 'hbase.regionserver.walroll.archive.retries hbase.hfile.compaction.discharger.interval',
  },
  { why: 'a table has extreme attributes', keys: 'hbase.table.sanity.checks' },
  {
    why: 'a client logs in',
    keys: 'superUser SASLAuthenticationProvider.superPassword allowSaslFailedClients fips-mode kerberos.remove* ensembleAuthName',
  },
  {
    why: 'the key that overrides it is not set',
    keys: 'ssl.quorum.*.password enforce.auth.schemes dfs.namenode.lifeline.handler.ratio hadoop.tmp.dir',
  },
  {
    why: 'the parser walks over them, which is not observed',
    keys: 'server.* group.* weight.* electionAlg',
  },
];

/** The real program loads the key, but nothing that it does in a run depends on it. */
export const NOT_USED: readonly Unread[] = [
  {
    why: 'it checks no groups, or only in ACLs that are not simulated',
    keys: 'hadoop.security.groups.*',
  },
  { why: 'it changes only speed', keys: 'preAllocSize' },
  {
    why: 'its paths name their file system',
    keys: 'fs.defaultFS',
    by: [...HBASE_SERVERS, 'JournalNode', CONTROLLER],
  },
  {
    why: 'it creates no files of its own in HDFS',
    keys: 'fs.permissions.umask-mode',
    by: ['SecondaryNameNode', 'DataNode', 'JournalNode', CONTROLLER],
  },
  {
    why: 'it only lists, moves and reads files',
    keys: 'dfs.client.block.write.* dfs.client.write.* dfs.client-write-packet-size dfs.bytes-per-checksum dfs.replication dfs.blocksize dfs.datanode.socket.write.timeout dfs.client.socket-timeout',
    by: ['NameNode', 'JobHistoryServer'],
  },
  {
    why: 'it is a client only of itself',
    keys: 'dfs.client.failover.* dfs.client.retry.max.attempts',
    by: ['NameNode'],
  },
  {
    why: 'each of its calls has a limit of its own',
    keys: 'ipc.client.rpc-timeout.ms',
    by: [CONTROLLER],
  },
  {
    why: 'it is for the users of web pages, who are not checked',
    keys: 'hadoop.http.staticuser.user hadoop.http.authentication.* hadoop.http.filter.initializers dfs.web.authentication.*',
    by: [...WEB_SERVERS, CONTROLLER, 'clients'],
  },
  {
    why: 'it only prefers near hosts',
    keys: 'net.topology.*',
    by: ['DataNode', 'NodeManager', 'JobHistoryServer', ...HBASE_SERVERS, 'clients'],
  },
  {
    why: 'it loads the namespace, and serves nobody',
    keys: 'fs.trash.interval net.topology.table.file.name dfs.namenode.edit.log.autoroll.* dfs.namenode.resource.* dfs.ha.standby.checkpoints dfs.block.access.token.enable dfs.namenode.keytab.file dfs.journalnode.kerberos.principal',
    by: ['SecondaryNameNode'],
  },
  {
    why: 'it is meant for the SecondaryNameNode',
    keys: 'dfs.namenode.checkpoint.dir dfs.namenode.checkpoint.edits.dir dfs.secondary.namenode.keytab.file',
    by: ['NameNode'],
  },
  {
    why: 'it needs only the addresses that it calls',
    keys: 'dfs.nameservices dfs.nameservice.id dfs.ha.namenode.id dfs.namenode.servicerpc-address dfs.namenode.http-address',
    by: [...OUTSIDE_HDFS, 'DataNode', 'JournalNode'],
  },
  { why: 'it says where DataNodes register', keys: 'dfs.internal.nameservices' },
  {
    why: 'it is for the check of who fetches edits, which daemons with the same files pass',
    keys: 'dfs.namenode.*-address dfs.*namenode.kerberos.principal',
    by: ['JournalNode'],
  },
  {
    why: 'it is the name of a peer, which agrees if both have the same files',
    keys: 'dfs.datanode.kerberos.principal yarn.nodemanager.principal mapreduce.jobhistory.principal',
  },
  {
    why: 'the run has the note of another reader',
    keys: 'dfs.http.policy dfs.data.transfer.protection',
  },
  {
    why: 'servers tell their ports when they register',
    keys: 'dfs.datanode.*address hbase.master.*port hbase.regionserver.*port',
    by: [...NAMESYSTEM, ...HBASE_SERVERS, 'clients'],
  },
  {
    why: 'it is for links on its pages, and for deleting old logs',
    keys: 'yarn.*',
    by: ['JobHistoryServer'],
  },
  {
    why: 'it is for the redirects of web pages',
    keys: 'ha.failover-controller.cli-check.rpc-timeout.ms',
    by: ['ResourceManager', 'NodeManager', 'JobHistoryServer'],
  },
  {
    why: 'it is for federation, the timeline service, and the ages of caches',
    keys: 'yarn.resourcemanager.*address yarn.resourcemanager.ha.id yarn.resourcemanager.cluster-id *.expiry-interval-ms yarn.rpc.nm-command-timeout',
    by: ['NodeManager'],
  },
  {
    why: 'it calls no other ResourceManager, and only reports on logs',
    keys: 'yarn.resourcemanager.connect.* yarn.client.failover-* yarn.nodemanager.remote-app-log-dir*',
    by: ['ResourceManager'],
  },
  {
    why: 'it is for tools, counters and options that runs do not have',
    keys: 'yarn.resourcemanager.ha.id yarn.resourcemanager.cluster-id yarn.scheduler.minimum-allocation-mb yarn.nodemanager.aux-services mapreduce.jobhistory.done-dir hbase.rootdir hfile.block.cache.size',
    by: ['clients'],
  },
  {
    why: 'it tunes its own small region and its threads, or is meant for RegionServers',
    keys: 'hbase.regionserver.* hbase.hregion.* hbase.hstore.* hbase.quota.refresh.period hbase.client.scanner.timeout.period',
    by: ['HMaster'],
  },
  {
    why: 'clients restore snapshots, and the master times them',
    keys: 'hbase.snapshot.restore.* hbase.snapshot.master.timeout.millis',
    by: HBASE_SERVERS,
  },
];

export function covers({ keys, by }: Unread, key: string, reader: string): boolean {
  const pattern = keys.replaceAll('.', '\\.').replaceAll('*', '.*').replaceAll(' ', '|');
  return (by?.includes(reader) ?? true) && new RegExp(`^(${pattern})$`).test(key);
}
