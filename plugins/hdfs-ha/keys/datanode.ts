/** Keys of the DataNode. */

import {
  ANY_RELEASE,
  bool,
  duration,
  type HadoopFacts,
  HBASE_SERVERS,
  HDFS_USERS,
  int,
  intMs,
  keysWith,
  list,
  localFolder,
  long,
  ms,
  NAMESYSTEM,
  NO_DAEMON,
  rule,
  seconds,
  size,
  text,
} from '../../hadoop-common/api.ts';
import { DEAD_AFTER } from './blocks.ts';

const USUAL_FACTS: HadoopFacts = { readBy: ['DataNode'], reloadedBy: NO_DAEMON };

export const datanodeKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.datanode.data.dir': list(
    'file://${hadoop.tmp.dir}/dfs/data',
    'directories where replicas are stored',
    {
      onChange: [rule.addedDirectories, rule.path],
      folder: localFolder('DataNode', 'volume-fails'),
      reloadedBy: { DataNode: ANY_RELEASE },
    },
  ),
  'dfs.datanode.data.dir.perm': text(
    '700',
    'permissions that a DataNode sets on its data directories at startup',
    {
      onChange: rule.rights,
    },
  ),
  'dfs.datanode.address': text('0.0.0.0:9866', 'address for data transfer', {
    readBy: [...NAMESYSTEM, 'DataNode', ...HBASE_SERVERS],
  }),
  'dfs.datanode.ipc.address': text('0.0.0.0:9867', 'RPC address', {
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.datanode.http.address': text('0.0.0.0:9864', 'HTTP address', {
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.datanode.hostname': text(
    undefined,
    "hostname that the DataNode registers with; defaults to its host's name",
  ),
  'dfs.heartbeat.interval': duration(3, 's', 'interval between heartbeats', {
    onChange: DEAD_AFTER,
    readBy: [...NAMESYSTEM, 'DataNode'],
    reloadedBy: { NameNode: { since: '2.9' } },
  }),
  'dfs.datanode.lifeline.interval.seconds': ms(
    undefined,
    'interval between lifeline messages, which Hadoop reads as milliseconds despite the name; default: three heartbeats',
  ),
  'dfs.blockreport.intervalMsec': ms(21_600_000, 'interval between full block reports', {
    reloadedBy: { DataNode: { since: '3.3.5' } },
  }),
  'dfs.blockreport.initialDelay': duration(
    0,
    's',
    'maximum random delay before the first full block report',
    { safe: [0, 600_000], reloadedBy: { DataNode: { since: '3.3.5' } } },
  ),
  'dfs.blockreport.incremental.intervalMsec': ms(
    0,
    'how long changes are batched before an incremental block report',
  ),
  'dfs.datanode.failed.volumes.tolerated': int(
    0,
    'number of data directories that may fail before the DataNode stops',
    { safe: [1, 4] },
  ),
  'dfs.datanode.handler.count': int(10, 'number of RPC handler threads', {
    onChange: [rule.allowsMore, rule.tighterLimit()],
    safe: [10, 64],
  }),
  'dfs.datanode.max.transfer.threads': int(4_096, 'maximum number of concurrent transfers', {
    onChange: [rule.allowsMore, rule.tighterLimit()],
    safe: [4_096, 32_768],
    reloadedBy: { DataNode: { since: '3.3.5' } },
  }),
  'dfs.datanode.socket.write.timeout': intMs(480_000, 'timeout for writing to a socket', {
    readBy: HDFS_USERS,
  }),
  'dfs.datanode.du.reserved': size(
    '0',
    'disk space per directory that is reserved for non-HDFS use',
    {
      onChange: rule.fullerDisks(rule.raised),
    },
  ),
  'dfs.datanode.round-robin-volume-choosing-policy.additional-available-space': long(
    1_073_741_824,
    'free bytes that a directory needs in addition to a new block, since Hadoop 3.4',
    { onChange: rule.fullerDisks(rule.raised) },
  ),
  'dfs.datanode.balance.bandwidthPerSec': size(
    '100m',
    'maximum bandwidth that a DataNode uses for balancing, in bytes per second',
    { onChange: rule.allowsMore, safe: [2 ** 20, 2 ** 27] },
  ),
  'dfs.datanode.balance.max.concurrent.moves': int(
    100,
    'maximum number of concurrent balancer moves per DataNode',
    { onChange: rule.allowsMore, reloadedBy: { DataNode: { since: '2.8' } } },
  ),
  'dfs.datanode.slow.io.warning.threshold.ms': int(
    300,
    'replica syncs that take longer than this are logged as warnings, in ms',
    { onChange: rule.onlyLogs, reloadedBy: { DataNode: { since: '3.4.0' } } },
  ),
  'dfs.datanode.restart.replica.expiration': seconds(
    50,
    'how soon a DataNode must be back from an upgrade restart for its writers to continue',
    { onChange: rule.untried },
  ),
  'dfs.datanode.synconclose': bool(false, 'whether a replica is synced to disk when it is closed', {
    onChange: rule.lessProtection(),
  }),
});
