/** Keys of clients: failover, writing and reading. */

import {
  ANY,
  bool,
  choice,
  duration,
  type HadoopFacts,
  HBASE_GUIDE,
  HDFS_USERS,
  int,
  intMs,
  keysWith,
  ms,
  NO_DAEMON,
  rule,
} from '../../hadoop-common/api.ts';

const SEARCHING = rule.combinedLimit({
  what: 'how long a client searches for the active NameNode',
  of(amount) {
    const [attempts, baseMs, maxMs] = ['max.attempts', 'sleep.base.millis', 'sleep.max.millis'].map(
      (name) => amount(`dfs.client.failover.${name}`),
    ) as [number, number, number];
    const doublings = Math.min(attempts, Math.max(1, Math.ceil(Math.log2(maxMs / baseMs))));
    return baseMs * (2 ** doublings - 2) + (attempts - doublings) * maxMs;
  },
});

const USUAL_FACTS: HadoopFacts = { readBy: HDFS_USERS, reloadedBy: NO_DAEMON };

export const clientKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.client.failover.max.attempts': int(
    15,
    'number of NameNode failovers before a client gives up',
    { onChange: SEARCHING },
  ),
  'dfs.client.failover.sleep.base.millis': intMs(
    500,
    'initial delay between failovers; it doubles each time',
    { onChange: SEARCHING },
  ),
  'dfs.client.failover.sleep.max.millis': intMs(15_000, 'maximum delay between failovers', {
    onChange: SEARCHING,
  }),
  'dfs.client.failover.connection.retries': int(
    0,
    'number of retries on the same NameNode after a refused connection',
  ),
  'dfs.client.failover.connection.retries.on.timeouts': int(
    0,
    'number of retries on the same NameNode after a connection timeout',
  ),
  'dfs.client.failover.random.order': bool(
    false,
    'whether a client starts with a random NameNode instead of the first',
    {
      suffixed: 'nameservice',
      releases: [
        {
          before: '3.1',
          except: [{ since: '2.9', before: '3.0' }],
          default: 'false',
          isMissing: true,
        },
      ],
      safe: ANY,
    },
  ),
  'dfs.client.failover.observer.auto-msync-period': duration(
    -1,
    'ms',
    'age at which a client refreshes its state ID before reading from an observer; 0 means always, and -1 never. Requires the nameservice suffix',
    { suffixed: 'nameservice', onChange: rule.untried },
  ),
  'dfs.client.failover.observer.probe.retry.period': duration(
    600_000,
    'ms',
    'how long a client reads from the active NameNode after finding no observer',
  ),
  'dfs.client.retry.max.attempts': int(
    10,
    'number of retries on a NameNode that responds but is not ready',
  ),

  'dfs.bytes-per-checksum': int(512, 'number of bytes per checksum', {
    onChange: rule.mixed,
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'dfs.client-write-packet-size': int(65_536, 'packet size in bytes', {
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'dfs.client.write.max-packets-in-flight': int(80, 'maximum number of unacknowledged packets'),
  'dfs.client.block.write.retries': int(
    3,
    'number of times to retry a new block on other DataNodes',
  ),
  'dfs.client.block.write.locateFollowingBlock.retries': int(
    5,
    'number of times to check whether the last block has enough replicas',
  ),
  'dfs.client.block.write.locateFollowingBlock.initial.delay.ms': intMs(
    400,
    "initial delay between checks of the last block's replicas",
  ),
  'dfs.client.block.write.locateFollowingBlock.max.delay.ms': intMs(
    60_000,
    "maximum delay between checks of the last block's replicas",
  ),
  'dfs.client.block.write.replace-datanode-on-failure.enable': bool(
    true,
    'whether a failed DataNode in a write pipeline may be replaced',
    { onChange: rule.lessProtection() },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.policy': choice(
    ['DEFAULT', 'ALWAYS', 'NEVER'],
    'DEFAULT',
    'when to replace a failed DataNode in a write pipeline',
    { onChange: rule.lessProtection(rule.becomes('NEVER')) },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.best-effort': bool(
    false,
    'whether to keep writing if no replacement DataNode is found',
    { safe: ANY },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.min-replication': int(
    0,
    'writing always continues if the pipeline has at least this many DataNodes; 0 disables this',
    { onChange: rule.lessProtection(rule.raised) },
  ),
  'dfs.client.write.exclude.nodes.cache.expiry.interval.millis': ms(
    600_000,
    'how long a writer avoids a failed DataNode',
  ),
  'dfs.client.datanode-restart.timeout': duration(
    30,
    's',
    'how long a writer waits for its local or only DataNode to restart for an upgrade',
    { onChange: rule.untried },
  ),
  'dfs.client.socket-timeout': intMs(60_000, 'timeout for reading from a DataNode', {
    floor: {
      value: 10_000,
      reason: 'A DataNode with busy disks can take seconds to acknowledge a packet.',
      source: `${HBASE_GUIDE}, which also lowers \`dfs.datanode.socket.write.timeout\` and \`hbase.lease.recovery.dfs.timeout\``,
      pauses: ['DataNode'],
    },
  }),
  'dfs.client.max.block.acquire.failures': int(3, 'number of failures before a read gives up', {
    onChange: rule.untried,
  }),
  'dfs.client.retry.window.base': int(3_000, 'base delay between read attempts, in milliseconds', {
    onChange: rule.untried,
  }),
});
