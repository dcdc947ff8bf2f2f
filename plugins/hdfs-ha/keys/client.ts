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
    'failovers to another NameNode before a client gives up',
    { onChange: SEARCHING },
  ),
  'dfs.client.failover.sleep.base.millis': intMs(
    500,
    'first pause between two failovers; it doubles each time',
    { onChange: SEARCHING },
  ),
  'dfs.client.failover.sleep.max.millis': intMs(15_000, 'longest pause between two failovers', {
    onChange: SEARCHING,
  }),
  'dfs.client.failover.connection.retries': int(
    0,
    'retries at one NameNode after a refused connection',
  ),
  'dfs.client.failover.connection.retries.on.timeouts': int(
    0,
    'retries at one NameNode after a connection attempt that timed out',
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
    'age at which a client renews its state id before it reads from an observer; 0 is always, and -1 never. It needs the suffix',
    { suffixed: 'nameservice', onChange: rule.untried },
  ),
  'dfs.client.failover.observer.probe.retry.period': duration(
    600_000,
    'ms',
    'time for which a client that has found no observer reads from the active NameNode',
  ),
  'dfs.client.retry.max.attempts': int(10, 'retries at a NameNode that answers but is not ready'),

  'dfs.bytes-per-checksum': int(512, 'bytes that one checksum covers', {
    onChange: rule.mixed,
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'dfs.client-write-packet-size': int(65_536, 'size of a packet in bytes', {
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
  }),
  'dfs.client.write.max-packets-in-flight': int(80, 'packets that may wait for an acknowledgement'),
  'dfs.client.block.write.retries': int(3, 'retries of a new block on other DataNodes'),
  'dfs.client.block.write.locateFollowingBlock.retries': int(
    5,
    'checks whether the last block has enough replicas',
  ),
  'dfs.client.block.write.locateFollowingBlock.initial.delay.ms': intMs(
    400,
    'first pause between two of these checks; it doubles each time',
  ),
  'dfs.client.block.write.locateFollowingBlock.max.delay.ms': intMs(
    60_000,
    'longest pause between two of these checks',
  ),
  'dfs.client.block.write.replace-datanode-on-failure.enable': bool(
    true,
    'whether a pipeline that lost a DataNode may get a new one',
    { onChange: rule.lessProtection() },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.policy': choice(
    ['DEFAULT', 'ALWAYS', 'NEVER'],
    'DEFAULT',
    'when a pipeline gets a new DataNode',
    { onChange: rule.lessProtection(rule.becomes('NEVER')) },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.best-effort': bool(
    false,
    'whether writing goes on when no new DataNode is found',
    { safe: ANY },
  ),
  'dfs.client.block.write.replace-datanode-on-failure.min-replication': int(
    0,
    'DataNodes in the pipeline with which writing goes on in any case; 0 turns this off',
    { onChange: rule.lessProtection(rule.raised) },
  ),
  'dfs.client.write.exclude.nodes.cache.expiry.interval.millis': ms(
    600_000,
    'time for which a writer avoids a DataNode that failed',
  ),
  'dfs.client.datanode-restart.timeout': duration(
    30,
    's',
    'time for which a writer waits for its own or its only DataNode, if that stops for an upgrade',
    { onChange: rule.untried },
  ),
  'dfs.client.socket-timeout': intMs(60_000, 'time limit of a read from a DataNode', {
    floor: {
      value: 10_000,
      reason: 'A DataNode with busy disks can take seconds to acknowledge a packet.',
      source: `${HBASE_GUIDE}, which also lowers \`dfs.datanode.socket.write.timeout\` and \`hbase.lease.recovery.dfs.timeout\``,
      pauses: ['DataNode'],
    },
  }),
  'dfs.client.max.block.acquire.failures': int(3, 'failures after which a read is given up', {
    onChange: rule.untried,
  }),
  'dfs.client.retry.window.base': int(
    3_000,
    'base of the pause between these failures, in milliseconds',
    { onChange: rule.untried },
  ),
});
