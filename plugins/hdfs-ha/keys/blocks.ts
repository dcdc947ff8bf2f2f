/** Keys of files, blocks, leases and the NameNode's DataNode management. */

import {
  ANY,
  bool,
  className,
  duration,
  float,
  type HadoopFacts,
  HDFS_USERS,
  int,
  intMs,
  intSeconds,
  JSON_HOSTS_PROVIDER,
  keysWith,
  ms,
  NAMESYSTEM,
  NO_DAEMON,
  OWN_ESTIMATE,
  rule,
  seconds,
  size,
  text,
  WITHOUT_BACKPORTS,
} from '../../hadoop-common/api.ts';

const TEXT_HOSTS_PROVIDER = 'org.apache.hadoop.hdfs.server.blockmanagement.HostFileManager';

/** A DataNode is dead after this long without a heartbeat. */
export function deadAfterMs(recheckMs: number, heartbeatMs: number): number {
  return 2 * recheckMs + 10 * heartbeatMs;
}

export const DEAD_AFTER = rule.combinedLimit({
  what: 'the time after which an unresponsive DataNode is declared dead',
  of: (amount) =>
    deadAfterMs(
      amount('dfs.namenode.heartbeat.recheck-interval'),
      amount('dfs.heartbeat.interval'),
    ),
  floor: {
    value: 70_000,
    reason: 'A DataNode must be able to restart within this time.',
    source: OWN_ESTIMATE,
  },
});

const RELOADS_REPLICATION = { since: '3.1.3', except: [{ since: '3.2', before: '3.2.1' }] };
const USUAL_FACTS: HadoopFacts = { readBy: NAMESYSTEM, reloadedBy: NO_DAEMON };

/** Unlike a real one, a simulated job client reads the limits too, to decide whether it must ask the NameNode. */
const LIMIT_READERS = [...NAMESYSTEM, 'clients'] as const;

export const blockKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.replication': int(
    3,
    'default number of replicas per block; individual files can override it',
    {
      readBy: [...HDFS_USERS, 'SecondaryNameNode'],
      onChange: [rule.lessProtection(), rule.fullerDisks(({ is }) => is > 3)],
    },
  ),
  'dfs.replication.max': int(512, 'maximum replication factor that a client may request', {
    readBy: LIMIT_READERS,
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.replication.min': int(1, 'number of replicas required to complete a block', {
    readBy: LIMIT_READERS,
    onChange: rule.lessProtection(rule.raised),
  }),
  'dfs.blocksize': size('134217728', 'block size for new files', {
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.fs-limits.min-block-size': size(
    '1048576',
    'minimum block size that a client may request',
    { onChange: rule.tighterLimit(rule.raised) },
  ),
  'dfs.namenode.fs-limits.max-component-length': size(
    '255',
    'maximum length of a path component, in bytes',
    {
      isInt: true,
      onChange: rule.tighterLimit(),
    },
  ),
  'dfs.namenode.fs-limits.max-directory-items': int(
    1_048_576,
    'maximum number of entries in a directory',
    {
      onChange: rule.tighterLimit(),
      reloadedBy: { NameNode: { since: '3.5.0' } },
    },
  ),
  'dfs.namenode.fs-limits.max-blocks-per-file': int(10_000, 'maximum number of blocks per file', {
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.accesstime.precision': ms(3_600_000, 'precision of access times; 0 disables them'),
  'dfs.permissions.enabled': bool(true, 'whether permissions are checked', {
    onChange: rule.rights,
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.namenode.xattrs.enabled': bool(true, 'whether files can have extended attributes'),
  'dfs.namenode.fs-limits.max-xattrs-per-inode': int(
    32,
    'maximum number of extended attributes per file',
    {
      onChange: rule.tighterLimit(),
    },
  ),
  'dfs.namenode.fs-limits.max-xattr-size': size(
    '16384',
    "maximum combined size of an extended attribute's name and value, in bytes",
    { isInt: true, onChange: rule.tighterLimit() },
  ),
  'dfs.namenode.acls.enabled': bool(true, 'whether files can have ACLs', {
    onChange: rule.rights,
  }),
  'dfs.namenode.posix.acl.inheritance.enabled': bool(
    true,
    'whether a default ACL replaces the umask for new files and directories',
    { onChange: rule.rights, releases: [{ before: '3.0', default: 'false', isMissing: true }] },
  ),
  'dfs.permissions.superusergroup': text('supergroup', 'name of the superuser group', {
    onChange: rule.rights,
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.ls.limit': int(1_000, 'maximum number of entries per batch of a directory listing'),

  'dfs.namenode.safemode.threshold-pct': float(
    '0.999f',
    'fraction of blocks that must be reported before safe mode ends',
    { onChange: rule.lessProtection() },
  ),
  'dfs.namenode.safemode.min.datanodes': int(
    0,
    'number of live DataNodes required before safe mode ends',
    { onChange: rule.lessProtection(rule.raised) },
  ),
  'dfs.namenode.safemode.extension': duration(
    30_000,
    'ms',
    'how long safe mode continues after its thresholds are reached',
  ),

  'dfs.namenode.heartbeat.recheck-interval': intMs(
    300_000,
    'interval between checks for dead DataNodes; a DataNode is declared dead after twice this interval plus ten heartbeats',
    {
      floor: {
        value: 30_000,
        reason:
          'A DataNode is declared dead after twice this time plus 30 s. It must be able to restart within that period, or all its blocks are re-replicated.',
        source: OWN_ESTIMATE,
      },
      onChange: DEAD_AFTER,
      reloadedBy: { NameNode: { since: '2.9' } },
    },
  ),
  'dfs.namenode.stale.datanode.interval': ms(
    30_000,
    'time without a heartbeat after which a DataNode is stale',
  ),
  'dfs.namenode.avoid.read.stale.datanode': bool(
    false,
    'whether stale DataNodes are listed last for readers',
  ),
  'dfs.namenode.avoid.write.stale.datanode': bool(
    false,
    'whether to avoid stale DataNodes for writes',
  ),
  'dfs.namenode.redundancy.considerLoad': bool(
    true,
    'whether to avoid placing new replicas on DataNodes with more than twice the average load',
    {
      safe: ANY,
    },
  ),
  'dfs.namenode.max.full.block.report.leases': int(
    6,
    'number of DataNodes that may send a full block report concurrently',
  ),
  'dfs.namenode.full.block.report.lease.length.ms': ms(
    300_000,
    "how long a DataNode's lease for a full block report lasts",
  ),
  'dfs.hosts': text(
    undefined,
    'file that lists the DataNodes allowed to register; if unset, all are allowed',
  ),
  'dfs.hosts.exclude': text(undefined, 'file that lists the DataNodes to decommission'),
  'dfs.namenode.hosts.provider.classname': className(
    TEXT_HOSTS_PROVIDER,
    'format of the DataNode lists; with `CombinedHostFileManager`, `dfs.hosts` is JSON and includes admin states',
    { classes: [TEXT_HOSTS_PROVIDER, JSON_HOSTS_PROVIDER], loadedAtStartBy: ['NameNode'] },
  ),
  'dfs.namenode.maintenance.replication.min': int(
    1,
    'number of live replicas that each block needs elsewhere, before and while a DataNode is in maintenance',
    { onChange: rule.untried },
  ),
  'dfs.namenode.decommission.interval': duration(
    30,
    's',
    'interval between checks on DataNodes that are decommissioning or in maintenance',
    { onChange: rule.untried },
  ),
  'dfs.namenode.datanode.registration.ip-hostname-check': bool(
    true,
    'whether a DataNode may register only if the NameNode can resolve its address to a hostname',
    { safe: ANY },
  ),

  'dfs.namenode.corrupt.block.delete.immediately.enabled': bool(
    true,
    'whether to delete a corrupt replica even if some DataNodes have not sent a block report since the last failover',
    { onChange: rule.untried, releases: [{ before: '3.2.3', default: 'false', isMissing: true }] },
  ),
  'dfs.namenode.redundancy.interval.seconds': duration(
    3,
    's',
    'interval between rounds of scheduling re-replication',
  ),
  'dfs.namenode.reconstruction.pending.timeout-sec': intSeconds(
    300,
    'time after which a pending replication is rescheduled',
    { reloadedBy: { NameNode: { since: '3.4.0' } } },
  ),
  'dfs.namenode.replication.max-streams': int(
    2,
    'maximum number of concurrent replication streams per DataNode',
    { safe: [2, 20], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.replication.max-streams-hard-limit': int(
    4,
    'maximum number of concurrent replication streams per DataNode for the most urgent blocks',
    { safe: [4, 40], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.replication.work.multiplier.per.iteration': int(
    2,
    'number of replications scheduled per round for each live DataNode',
    { safe: [2, 10], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.invalidate.work.pct.per.iteration': float(
    '0.32f',
    'fraction of DataNodes that are sent deletions in each round',
  ),
  'dfs.block.invalidate.limit': int(
    1_000,
    'maximum number of deletions sent to a DataNode per round',
    {
      reloadedBy: { NameNode: { since: '3.3.5' } },
    },
  ),

  'dfs.namenode.lease-hard-limit-sec': seconds(
    1_200,
    'time after which an unresponsive writer loses its lease',
    {
      releases: [{ ...WITHOUT_BACKPORTS, default: '3600', isMissing: true }],
      floor: {
        value: 60_000,
        reason: 'A healthy writer renews its lease only every 30 s.',
        source: '`LeaseRenewer` of 3.3.6',
      },
      readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    },
  ),
  'dfs.namenode.lease-recheck-interval-ms': ms(2_000, 'interval between lease checks'),
});
