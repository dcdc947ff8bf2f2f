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
  'hbase.master.keytab.file': text(undefined, 'key table with which masters log in to Kerberos', {
    onChange: rule.login,
    readBy: ['HMaster'],
  }),
  'hbase.master.kerberos.principal': text(
    undefined,
    'principal of the masters: `hbase/_HOST@LAB`',
    { onChange: rule.login },
  ),
  'hbase.regionserver.keytab.file': text(
    undefined,
    'key table with which RegionServers log in to Kerberos',
    { onChange: rule.login, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.kerberos.principal': text(undefined, 'principal of the RegionServers', {
    onChange: rule.login,
  }),
  'hbase.cluster.distributed': bool(
    false,
    'whether masters and RegionServers are processes of their own; only `true` is modelled',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.rootdir': text(undefined, 'folder of HBase in HDFS: `hdfs://mycluster/hbase`', {
    folder: hdfsFolder('HMaster', 'ends'),
  }),

  'hbase.zookeeper.quorum': text('localhost', 'ZooKeeper servers, separated by commas'),
  'hbase.zookeeper.property.clientPort': int(2_181, 'port of the ZooKeeper servers'),
  'hbase.zookeeper.property.client.secure': bool(false, 'connect to ZooKeeper with TLS'),
  'hbase.zookeeper.property.clientCnxnSocket': text(
    undefined,
    'for TLS: `org.apache.zookeeper.ClientCnxnSocketNetty`',
  ),
  'hbase.zookeeper.property.ssl.keyStore.location': text(undefined, 'key store for TLS', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.keyStore.password': text(undefined, 'its password', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.keyStore.type': text(undefined, 'its type, unless the name says', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.trustStore.location': text(undefined, 'trust store for TLS', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.trustStore.password': text(undefined, 'its password', {
    onChange: rule.login,
  }),
  'hbase.zookeeper.property.ssl.trustStore.type': text(
    undefined,
    'its type, unless the name says',
    { onChange: rule.login },
  ),
  'zookeeper.znode.parent': text('/hbase', 'znode below which this cluster keeps all others'),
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
    'retries of a ZooKeeper request after a lost connection; 30 in clients',
  ),
  'zookeeper.recovery.retry.intervalmill': intMs(1_000, 'pause before the first of these retries'),
  'zookeeper.recovery.retry.maxsleeptime': intMs(60_000, 'longest pause between these retries', {
    readBy: HBASE_SERVERS,
  }),
  'zookeeper.registry.async.get.timeout': intMs(
    10_000,
    "time limit of a client's request to ZooKeeper, with its retries",
    { ignoredBy: HBASE_SERVERS },
  ),

  'hbase.master.hostname': text(undefined, 'name of a master; it must resolve', {
    onChange: rule.mixed,
    readBy: ['HMaster'],
  }),
  'hbase.unsafe.regionserver.hostname': text(
    undefined,
    'name under which a RegionServer registers; it must resolve',
    { onChange: rule.mixed, readBy: ['HRegionServer'] },
  ),
  'hbase.unsafe.regionserver.hostname.disable.master.reversedns': bool(
    false,
    'whether a RegionServer registers under the name of its host; not allowed together with a name of its own',
    { onChange: rule.mixed, readBy: ['HRegionServer'] },
  ),
  'hbase.master.port': int(16_000, 'RPC port of a master'),
  'hbase.master.info.port': int(16_010, 'web port of a master', { readBy: HBASE_SERVERS }),
  'hbase.regionserver.port': int(16_020, 'RPC port of a RegionServer'),
  'hbase.regionserver.info.port': int(16_030, 'web port of a RegionServer', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.regionserver.handler.count': int(30, 'calls that a server handles at the same time', {
    onChange: [rule.allowsMore, rule.tighterLimit()],
    safe: [30, 256],
    readBy: HBASE_SERVERS,
  }),

  'hbase.master.wait.on.regionservers.mintostart': int(
    1,
    'RegionServers that a new active master waits for',
    { onChange: rule.lessProtection(rule.raised), readBy: ['HMaster'] },
  ),
  'hbase.master.wait.on.regionservers.timeout': ms(
    4_500,
    'how long a new active master waits for RegionServers',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.wait.on.regionservers.interval': ms(
    1_500,
    'how long no RegionServer may have joined before this wait ends',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.initializationmonitor.timeout': ms(
    900_000,
    'time after which a master that is still starting logs an error',
    { readBy: ['HMaster'] },
  ),
  'hbase.master.initializationmonitor.haltontimeout': bool(
    false,
    'whether such a master also ends',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.master.maxclockskew': ms(
    30_000,
    'largest difference between the clocks of a RegionServer and the master',
    { onChange: rule.clockSkew(), readBy: ['HMaster'] },
  ),
  'hbase.regionserver.msginterval': intMs(3_000, 'time between two reports to the master', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.balancer.period': intMs(
    300_000,
    'time between two runs of the balancer, and the limit of one run',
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
    'whether write-ahead logs are split through `/hbase/splitWAL` and not by procedures',
    { onChange: rule.mixed, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.wal.max.splitters': int(2, 'logs that a RegionServer splits at a time', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.splitlog.manager.timeout': intMs(
    120_000,
    'how long a RegionServer may be silent about a log that it splits through ZooKeeper',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.splitlog.report.period': intMs(
    undefined,
    'time between two reports of such a server; by default a third of that timeout',
    { onChange: rule.untried, readBy: ['HRegionServer'] },
  ),
  'hbase.splitlog.max.resubmit': long(3, 'how often a log is taken from a silent RegionServer', {
    onChange: rule.untried,
    readBy: ['HMaster'],
  }),
  'hbase.splitlog.manager.timeoutmonitor.period': intMs(
    1_000,
    'time between two checks of the tasks in `/hbase/splitWAL`',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.splitlog.manager.unassigned.timeout': intMs(
    180_000,
    'time after which RegionServers are reminded of tasks that nobody has taken',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.hlog.split.skip.errors': bool(
    false,
    'whether a log that cannot be read is skipped, which loses its edits',
    { onChange: rule.untried, readBy: ['HRegionServer'] },
  ),
  'hbase.master.logcleaner.ttl': ms(600_000, 'age at which logs in `oldWALs` are deleted', {
    readBy: ['HMaster'],
    onChange: [rule.allowsMore, rule.shorterHistory()],
  }),
  'hbase.master.cleaner.interval': intMs(600_000, 'time between two searches for old logs', {
    readBy: ['HMaster'],
  }),

  'hbase.master.hfilecleaner.ttl': ms(
    300_000,
    'age at which store files in `archive` are deleted, if no snapshot and no clone needs them',
    { onChange: [rule.allowsMore, rule.shorterHistory()], readBy: HBASE_SERVERS },
  ),
  'hbase.snapshot.enabled': bool(true, 'whether the master takes, clones and restores snapshots', {
    readBy: ['HMaster'],
  }),
  'hbase.snapshot.master.timeout.millis': ms(
    300_000,
    'how long a snapshot waits for all RegionServers of its table, dead ones included',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.snapshot.restore.take.failsafe.snapshot': bool(
    true,
    'whether the shell takes a snapshot before it restores one',
    { onChange: rule.untried },
  ),
  'hbase.snapshot.restore.failsafe.name': text(
    'hbase-failsafe-{snapshot.name}-{restore.timestamp}',
    'name of that snapshot',
    { onChange: rule.untried },
  ),
  'hbase.master.snapshot.ttl': int(
    0,
    'seconds after which a snapshot without a TTL of its own is deleted; 0: never',
    { onChange: rule.untried, readBy: ['HMaster'] },
  ),
  'hbase.master.cleaner.snapshot.interval': intMs(
    1_800_000,
    'time between two searches for snapshots whose TTL is over',
    { readBy: ['HMaster'] },
  ),

  'hbase.quota.enabled': bool(false, 'whether quotas limit requests, and tables of namespaces', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.quota.refresh.period': intMs(
    300_000,
    'time after which RegionServers read the quotas again',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),

  'hfile.block.cache.size': float(
    0.4,
    'share of the heap for the block cache; with that of the memstores at most 0.8',
    { onChange: rule.tighterLimit() },
  ),
  'hbase.regionserver.global.memstore.size': float(0.4, 'share of the heap for all memstores', {
    onChange: rule.tighterLimit(),
    readBy: HBASE_SERVERS,
  }),
  'hbase.table.sanity.checks': bool(
    true,
    'whether the master refuses tables with extreme attributes',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.hregion.memstore.flush.size': long(134_217_728, 'bytes of a memstore that cause a flush', {
    onChange: rule.tighterLimit(),
    readBy: HBASE_SERVERS,
  }),
  'hbase.hregion.memstore.block.multiplier': int(
    4,
    'multiple of the flush size above which a region refuses writes',
    { onChange: rule.tighterLimit(), readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.optionalcacheflushinterval': intMs(
    3_600_000,
    'age of unflushed edits that causes a flush',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.wal.provider': className(
    'asyncfs',
    'writer of the logs; `filesystem` excludes no DataNodes',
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
    'failed DataNodes that the logs of a server avoid',
    { readBy: ['HMaster', 'HRegionServer'], safe: [0, 3] },
  ),
  'hbase.regionserver.async.wal.exclude.datanode.info.ttl.hour': long(
    6,
    'hours for which logs avoid a failed DataNode',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.wal.hsync': bool(false, 'whether an edit is on the disks before it is acknowledged', {
    onChange: rule.lessProtection(),
    readBy: ['HMaster', 'HRegionServer'],
  }),
  'hbase.regionserver.wal.slowsync.ms': intMs(100, 'a longer sync of a write-ahead log is logged', {
    onChange: rule.onlyLogs,
    readBy: HBASE_SERVERS,
  }),
  'hbase.regionserver.logroll.period': ms(3_600_000, 'age at which a write-ahead log is rolled', {
    readBy: HBASE_SERVERS,
  }),
  'hbase.master.store.region.walroll.period.ms': ms(
    900_000,
    "age at which the log of the master's store is rolled",
    { readBy: ['HMaster'] },
  ),
  'hbase.regionserver.hlog.check.lowreplication.interval': ms(
    30_000,
    'time between two checks whether an idle log has lost a DataNode',
    { readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.walroll.archive.retries': int(
    0,
    'further attempts to archive a log, before the server aborts',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.hfile.compaction.discharger.interval': intMs(
    120_000,
    'time between two attempts to archive compacted files',
    { onChange: rule.untried, readBy: HBASE_SERVERS },
  ),
  'hbase.regionserver.compaction.enabled': bool(
    true,
    'whether a RegionServer compacts store files',
    { onChange: rule.slowEffect(), readBy: HBASE_SERVERS },
  ),
  'hbase.hstore.compactionThreshold': int(3, 'store files of a family that cause a compaction', {
    onChange: rule.untried,
    readBy: HBASE_SERVERS,
    reloadedBy: { HRegionServer: ANY_RELEASE },
  }),
  'hbase.server.thread.wakefrequency': intMs(10_000, 'time between two searches for work', {
    readBy: HBASE_SERVERS,
  }),

  'hbase.client.pause': ms(100, 'unit of the pauses between the attempts of a client', {
    ignoredBy: HBASE_SERVERS,
    onChange: RETRYING,
  }),
  'hbase.client.retries.number': int(15, 'retries of a client', {
    ignoredBy: HBASE_SERVERS,
    onChange: RETRYING,
  }),
  'hbase.client.operation.timeout': intMs(
    1_200_000,
    'time limit of an operation with its retries',
    { ignoredBy: HBASE_SERVERS },
  ),
  'hbase.client.scanner.timeout.period': intMs(
    60_000,
    'time limit of a scanner that is not used, and of the retries of a scan',
    {
      onChange: rule.tighterLimit(),
    },
  ),
  'hbase.ipc.client.connection.minIdleTimeBeforeClose': intMs(
    120_000,
    'time after which a client closes an idle connection',
  ),
  'hbase.ipc.client.socket.timeout.connect': intMs(10_000, 'timeout for a connection to a server', {
    floor: {
      value: 3_000,
      reason: 'Linux retransmits a lost SYN after one second, and again after three.',
      source: `${HBASE_GUIDE}, for the same limit of Hadoop`,
    },
  }),
  'hbase.rpc.shortoperation.timeout': intMs(10_000, 'time limit of a report to the master', {
    readBy: ['HRegionServer'],
    onChange: rule.tighterLimit(),
  }),
  'hbase.rpc.timeout': intMs(60_000, 'time limit of one call', {
    floor: {
      value: 20_000,
      reason:
        'A write waits for the log, which needs over ten seconds to give up on an unresponsive DataNode.',
      source: OWN_ESTIMATE,
    },
  }),
});
