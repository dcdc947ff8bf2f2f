/** Keys of `hbase-site.xml`. Defaults are those of HBase 2.5. */

import {
  ANY_RELEASE,
  bool,
  className,
  float,
  type HadoopFacts,
  HBASE_GUIDE,
  HBASE_SERVERS,
  hadoopClasses,
  hdfsFolder,
  int,
  intMs,
  keysWith,
  long,
  ms,
  NO_DAEMON,
  OWN_ESTIMATE,
  rule,
  text,
} from '../../hadoop-common/api.ts';
import { capOfSession } from '../../zookeeper/api.ts';

const RETRYING = rule.product(
  'the time for which a client retries',
  'hbase.client.pause',
  'hbase.client.retries.number',
);

const OTHER_LOG_WRITERS = [
  'multiwal',
  ...hadoopClasses('hbase.wal', 'RegionGroupingProvider', 'FSHLogProvider', 'DisabledWALProvider'),
];

const USUAL_FACTS: HadoopFacts = { readBy: [...HBASE_SERVERS, 'clients'], reloadedBy: NO_DAEMON };

export const hbaseKeys = keysWith(USUAL_FACTS, 'hbase-site.xml', {
  'hbase.master.keytab.file': text(undefined, 'Kerberos keytab for masters', {
    onChange: rule.login,
    readBy: ['HMaster'],
  }),
  'hbase.master.kerberos.principal': text(
    undefined,
    'Kerberos principal for masters, such as `hbase/_HOST@LAB`',
    { onChange: rule.login },
  ),
  'hbase.regionserver.keytab.file': text(undefined, 'Kerberos keytab for RegionServers', {
    onChange: rule.login,
    readBy: HBASE_SERVERS,
  }),
  'hbase.regionserver.kerberos.principal': text(undefined, 'Kerberos principal for RegionServers', {
    onChange: rule.login,
  }),
  'hbase.cluster.distributed': bool(
    false,
    'whether masters and RegionServers run as separate processes; only `true` is modelled',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.rootdir': text(
    undefined,
    'HBase root directory in HDFS, such as `hdfs://mycluster/hbase`',
    {
      folder: hdfsFolder('HMaster', 'ends'),
    },
  ),

  'hbase.zookeeper.quorum': text('localhost', 'comma-separated list of ZooKeeper servers'),
  'hbase.zookeeper.property.clientPort': int(2_181, 'ZooKeeper client port'),
  'hbase.zookeeper.property.client.secure': bool(false, 'whether to connect to ZooKeeper over TLS'),
  'hbase.zookeeper.property.clientCnxnSocket': text(
    undefined,
    'client socket class; TLS requires `org.apache.zookeeper.ClientCnxnSocketNetty`',
  ),
  'hbase.zookeeper.property.ssl.keyStore.location': text(undefined, 'key store for TLS', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.keyStore.password': text(undefined, 'its password', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.keyStore.type': text(
    undefined,
    "the store's type, if it cannot be inferred from the file name",
    {
      onChange: rule.login,
    },
  ),
  'hbase.zookeeper.property.ssl.trustStore.location': text(undefined, 'trust store for TLS', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.trustStore.password': text(undefined, 'its password', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.trustStore.type': text(
    undefined,
    "the store's type, if it cannot be inferred from the file name",
    { onChange: rule.login },
  ),
  'zookeeper.znode.parent': text('/hbase', 'root znode for this cluster'),
  'zookeeper.session.timeout': intMs(
    90_000,
    'requested session timeout; ZooKeeper grants at most 20 ticks',
    {
      cappedBy: capOfSession,
      floor: {
        value: 20_000,
        reason: 'A server aborts if a garbage collection pause is longer than its session timeout.',
        source: "HBase's reference guide, which names 20 to 30 s",
        pauses: ['HMaster', 'HRegionServer'],
      },
    },
  ),
  'zookeeper.recovery.retry': int(
    3,
    'number of times to retry a ZooKeeper request after a connection loss; clients use 30',
  ),
  'zookeeper.recovery.retry.intervalmill': intMs(
    1_000,
    'delay before the first retry of a ZooKeeper request',
  ),
  'zookeeper.recovery.retry.maxsleeptime': intMs(
    60_000,
    'maximum delay between retries of a ZooKeeper request',
    {
      readBy: HBASE_SERVERS,
    },
  ),
  'zookeeper.registry.async.get.timeout': intMs(
    10_000,
    "timeout for a client's ZooKeeper request, including retries",
    { ignoredBy: HBASE_SERVERS },
  ),

  'hbase.master.hostname': text(undefined, "the master's hostname, which must be resolvable", {
    onChange: rule.mixed,
    readBy: ['HMaster'],
  }),
  'hbase.unsafe.regionserver.hostname': text(
    undefined,
    'hostname that a RegionServer registers with, which must be resolvable',
    { onChange: rule.mixed, readBy: ['HRegionServer'] },
  ),
  'hbase.unsafe.regionserver.hostname.disable.master.reversedns': bool(
    false,
    "whether a RegionServer registers with its own host's name; cannot be combined with an explicit hostname",
    { onChange: rule.mixed, readBy: ['HRegionServer'] },
  ),
  'hbase.master.port': int(16_000, 'RPC port of a master'),
  'hbase.master.info.port': int(16_010, 'web port of a master', { readBy: HBASE_SERVERS }),
  'hbase.regionserver.port': int(16_020, 'RPC port of a RegionServer'),
  'hbase.regionserver.info.port': int(16_030, 'web port of a RegionServer', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.regionserver.info.port.auto': bool(
    false,
    'whether a server whose web port is taken tries the next one instead of exiting',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.handler.count': int(
    30,
    'number of calls that a server handles concurrently',
    {
      onChange: [rule.allowsMore, rule.tighterLimit()],
      safe: [30, 256],
      readBy: HBASE_SERVERS,
    },
  ),

  'hbase.master.wait.on.regionservers.mintostart': int(
    1,
    'minimum number of RegionServers that a new active master waits for',
    { onChange: rule.lessProtection(rule.raised), readBy: ['HMaster'] },
  ),
  'hbase.master.wait.on.regionservers.timeout': ms(
    4_500,
    'how long a new active master waits for RegionServers',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.wait.on.regionservers.interval': ms(
    1_500,
    'how long the RegionServer count must be stable before the master stops waiting',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.initializationmonitor.timeout': ms(
    900_000,
    'time after which a master that is still starting logs an error',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.initializationmonitor.haltontimeout': bool(
    false,
    'whether a master exits if its initialization times out',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.master.rs.remote.proc.fail.fast.limit': int(
    5,
    'number of failed attempts to send a task after which a connection error makes the master declare the RegionServer dead',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.regionserver.rpc.retry.interval': ms(
    100,
    'delay before the master sends a task again; multiplied by the square of the attempts, up to 10 s',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.master.maxclockskew': ms(
    30_000,
    'maximum clock skew between a RegionServer and the master',
    { onChange: rule.clockSkew(), readBy: ['HMaster'] },
  ),
  'hbase.regionserver.msginterval': intMs(3_000, 'interval between reports to the master', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.master.warmup.before.move': bool(
    true,
    "whether the destination reads a region's files before the region moves",
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.balancer.period': intMs(
    300_000,
    'interval between balancer runs, and the time limit of each run',
    {
      readBy: ['HMaster'],
    },
  ),
  'hbase.regions.slop': float(
    0.2,
    'deviation from the mean region count that the balancer tolerates',
    {
      onChange: rule.untried,
      readBy: ['HMaster'],
      reloadedBy: { HMaster: ANY_RELEASE },
    },
  ),
  'hbase.master.balancer.stochastic.minCostNeedBalance': float(
    0.025,
    'weighted imbalance from which the balancer runs although all servers are within the slop',
    {
      onChange: rule.untried,
      readBy: ['HMaster'],
      reloadedBy: { HMaster: ANY_RELEASE },
    },
  ),
  'hbase.split.wal.zk.coordinated': bool(
    false,
    'whether write-ahead log splitting is coordinated through `/hbase/splitWAL` instead of procedures',
    { onChange: rule.mixed, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.wal.max.splitters': int(
    2,
    'number of logs that a RegionServer splits concurrently',
    {
      readBy: HBASE_SERVERS,
    },
  ),
  'hbase.splitlog.manager.timeout': intMs(
    120_000,
    'how long a RegionServer may go without reporting progress on a ZooKeeper-coordinated log split',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.splitlog.report.period': intMs(
    undefined,
    'interval between progress reports on a log split; defaults to a third of the split timeout',
    { onChange: rule.untried, readBy: ['HRegionServer'] },
  ),
  'hbase.splitlog.max.resubmit': long(
    3,
    'how many times a log split is reassigned from an unresponsive RegionServer',
    {
      onChange: rule.untried,
      readBy: ['HMaster'],
    },
  ),
  'hbase.splitlog.manager.timeoutmonitor.period': intMs(
    1_000,
    'interval between checks of the tasks in `/hbase/splitWAL`',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.splitlog.manager.unassigned.timeout': intMs(
    180_000,
    'time after which RegionServers are reminded of unclaimed tasks',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'replication.sleep.before.failover': ms(
    30_000,
    "a RegionServer waits between one and two times this long before it takes over a dead server's replication queues",
    { onChange: rule.untried, readBy: ['HRegionServer'] },
  ),
  'hbase.hlog.split.skip.errors': bool(
    false,
    'whether to skip an unreadable log, which loses its edits',
    { onChange: rule.untried, readBy: ['HRegionServer'] },
  ),
  'hbase.master.logcleaner.ttl': ms(600_000, 'age at which logs in `oldWALs` are deleted', {
    readBy: ['HMaster'],
    onChange: [rule.allowsMore, rule.shorterHistory()],
  }),
  'hbase.master.cleaner.interval': intMs(600_000, 'interval between scans for old logs', {
    readBy: ['HMaster'],
  }),

  'hbase.master.hfilecleaner.ttl': ms(
    300_000,
    'age at which store files in `archive` are deleted, unless a snapshot or clone references them',
    { onChange: [rule.allowsMore, rule.shorterHistory()], readBy: HBASE_SERVERS },
  ),
  'hbase.snapshot.enabled': bool(true, 'whether the master takes, clones and restores snapshots', {
    readBy: ['HMaster'],
  }),
  'hbase.snapshot.master.timeout.millis': ms(
    300_000,
    "how long a snapshot waits for all of its table's RegionServers, including dead ones",
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.snapshot.restore.take.failsafe.snapshot': bool(
    true,
    'whether the shell takes a failsafe snapshot before a restore',
    { onChange: rule.untried },
  ),
  'hbase.snapshot.restore.failsafe.name': text(
    'hbase-failsafe-{snapshot.name}-{restore.timestamp}',
    'name of the failsafe snapshot',
    { onChange: rule.untried },
  ),
  'hbase.master.snapshot.ttl': int(
    0,
    'default snapshot TTL in seconds; 0 keeps snapshots forever',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.master.cleaner.snapshot.interval': intMs(
    1_800_000,
    'interval between scans for expired snapshots',
    { readBy: ['HMaster'] },
  ),

  'hbase.quota.enabled': bool(
    false,
    'whether to enforce request quotas and namespace table quotas',
    {
      readBy: HBASE_SERVERS,
    },
  ),
  'hbase.quota.refresh.period': intMs(300_000, 'interval at which RegionServers reload quotas', {
    onChange: rule.untried,
    readBy: HBASE_SERVERS,
  }),

  'hfile.block.cache.size': float(
    0.4,
    'fraction of the heap for the block cache; together with the memstores, it must not exceed 0.8',
    { onChange: rule.tighterLimit() },
  ),
  'hbase.regionserver.global.memstore.size': float(0.4, 'fraction of the heap for all memstores', {
    onChange: rule.tighterLimit(),
    readBy: HBASE_SERVERS,
  }),
  'hbase.table.sanity.checks': bool(
    true,
    'whether the master rejects tables with extreme attribute values',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.hregion.memstore.flush.size': long(
    134_217_728,
    'memstore size in bytes that triggers a flush',
    {
      onChange: rule.tighterLimit(),
      readBy: HBASE_SERVERS,
    },
  ),
  'hbase.hregion.memstore.block.multiplier': int(
    4,
    'multiple of the flush size above which a region rejects writes',
    { onChange: rule.tighterLimit(), readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.optionalcacheflushinterval': intMs(
    3_600_000,
    'age at which unflushed edits trigger a flush',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.wal.provider': className(
    'asyncfs',
    'write-ahead log implementation; `filesystem` never excludes DataNodes',
    {
      classes: [
        'asyncfs',
        'defaultProvider',
        'filesystem',
        ...hadoopClasses('hbase.wal', 'AsyncFSWALProvider'),
        ...OTHER_LOG_WRITERS,
      ],
      unmodelledClasses: OTHER_LOG_WRITERS,
      onChange: rule.mixed,
      readBy: HBASE_SERVERS,
    },
  ),
  'hbase.regionserver.async.wal.max.exclude.datanode.count': int(
    3,
    "maximum number of failed DataNodes that a server's logs exclude",
    { readBy: ['HMaster', 'HRegionServer'], safe: [0, 3] },
  ),
  'hbase.regionserver.async.wal.exclude.datanode.info.ttl.hour': long(
    6,
    'how many hours the logs exclude a failed DataNode',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.wal.hsync': bool(false, 'whether an edit is synced to disk before it is acknowledged', {
    onChange: rule.lessProtection(),
    readBy: ['HMaster', 'HRegionServer'],
  }),
  'hbase.regionserver.wal.slowsync.ms': intMs(
    100,
    'write-ahead log syncs that take longer than this are logged',
    {
      onChange: rule.onlyLogs,
      readBy: HBASE_SERVERS,
    },
  ),
  'hbase.regionserver.logroll.period': ms(3_600_000, 'age at which a write-ahead log is rolled', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.master.store.region.walroll.period.ms': ms(
    900_000,
    "age at which the master store's log is rolled",
    { readBy: ['HMaster'] },
  ),
  'hbase.regionserver.hlog.check.lowreplication.interval': ms(
    30_000,
    'interval between checks for an idle log that has lost a DataNode',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.walroll.archive.retries': int(
    0,
    'number of times to retry archiving a log before the server aborts',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.hfile.compaction.discharger.interval': intMs(
    120_000,
    'interval between attempts to archive compacted files',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.compaction.enabled': bool(
    true,
    'whether a RegionServer compacts store files',
    { onChange: rule.slowEffect(), readBy: HBASE_SERVERS },
  ),
  'hbase.hstore.compactionThreshold': int(
    3,
    'number of store files in a column family that triggers a compaction',
    {
      onChange: rule.untried,
      readBy: HBASE_SERVERS,
      reloadedBy: { HRegionServer: ANY_RELEASE },
    },
  ),
  'hbase.server.thread.wakefrequency': intMs(
    10_000,
    'interval at which background threads check for work',
    {
      readBy: HBASE_SERVERS,
    },
  ),

  'hbase.client.pause': ms(100, 'base delay between client retries', {
    ignoredBy: HBASE_SERVERS,
    onChange: RETRYING,
  }),
  'hbase.client.retries.number': int(15, 'maximum number of client retries', {
    ignoredBy: HBASE_SERVERS,
    onChange: RETRYING,
  }),
  'hbase.client.operation.timeout': intMs(
    1_200_000,
    'timeout for an operation, including retries',
    { ignoredBy: HBASE_SERVERS },
  ),
  'hbase.client.scanner.timeout.period': intMs(
    60_000,
    'timeout for an idle scanner, and for the retries of a scan',
    {
      onChange: rule.tighterLimit(),
    },
  ),
  'hbase.ipc.client.connection.minIdleTimeBeforeClose': intMs(
    120_000,
    'time after which a client closes an idle connection',
  ),
  'hbase.ipc.client.socket.timeout.connect': intMs(10_000, 'timeout for connecting to a server', {
    floor: {
      value: 3_000,
      reason: 'Linux retransmits a lost SYN after one second, and again after three.',
      source: `${HBASE_GUIDE}, for the same limit of Hadoop`,
    },
  }),
  'hbase.rpc.shortoperation.timeout': intMs(10_000, 'timeout for a report to the master', {
    readBy: ['HRegionServer'],
    onChange: rule.tighterLimit(),
  }),
  'hbase.rpc.timeout': intMs(60_000, 'timeout for each call', {
    floor: {
      value: 20_000,
      reason:
        'A write waits for the log, which needs over ten seconds to give up on an unresponsive DataNode.',
      source: OWN_ESTIMATE,
    },
  }),
});
