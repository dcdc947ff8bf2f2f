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

export const blockKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.replication': int(3, 'replicas of a block, unless the file has a number of its own', {
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    onChange: [rule.lessProtection(), rule.fullerDisks(({ is }) => is > 3)],
  }),
  'dfs.replication.max': int(512, 'most replicas that a client may ask for', {
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.replication.min': int(1, 'replicas that make a block complete', {
    onChange: rule.lessProtection(rule.raised),
  }),
  'dfs.blocksize': size('134217728', 'block size of new files', {
    readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.fs-limits.min-block-size': size(
    '1048576',
    'smallest block size that a client may ask for',
    { onChange: rule.tighterLimit(rule.raised) },
  ),
  'dfs.namenode.fs-limits.max-component-length': size('255', 'longest name in a path, in bytes', {
    isInt: true,
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.fs-limits.max-directory-items': int(1_048_576, 'most entries of a directory', {
    onChange: rule.tighterLimit(),
    reloadedBy: { NameNode: { since: '3.5.0' } },
  }),
  'dfs.namenode.fs-limits.max-blocks-per-file': int(10_000, 'most blocks of a file', {
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.accesstime.precision': ms(3_600_000, 'precision of access times; 0 keeps none'),
  'dfs.permissions.enabled': bool(true, 'whether permissions are checked', {
    onChange: rule.rights,
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.namenode.xattrs.enabled': bool(true, 'whether files can have extended attributes'),
  'dfs.namenode.fs-limits.max-xattrs-per-inode': int(32, 'most extended attributes of a file', {
    onChange: rule.tighterLimit(),
  }),
  'dfs.namenode.fs-limits.max-xattr-size': size(
    '16384',
    'most bytes of the name and the value of an extended attribute',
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
  'dfs.permissions.superusergroup': text('supergroup', 'group of the superusers', {
    onChange: rule.rights,
    readBy: [...NAMESYSTEM, 'DataNode'],
  }),
  'dfs.ls.limit': int(1_000, 'entries in one part of a listing'),

  'dfs.namenode.safemode.threshold-pct': float(
    '0.999f',
    'part of the blocks that must be reported before safe mode ends',
    { onChange: rule.lessProtection() },
  ),
  'dfs.namenode.safemode.min.datanodes': int(
    0,
    'DataNodes that must be alive before safe mode ends',
    { onChange: rule.lessProtection(rule.raised) },
  ),
  'dfs.namenode.safemode.extension': duration(
    30_000,
    'ms',
    'time for which safe mode goes on after that',
  ),

  'dfs.namenode.heartbeat.recheck-interval': intMs(
    300_000,
    'time between two searches for dead DataNodes; a DataNode is dead after twice this time and ten heartbeats',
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
    'whether stale DataNodes come last in the list for readers',
  ),
  'dfs.namenode.avoid.write.stale.datanode': bool(false, 'whether writers get no stale DataNodes'),
  'dfs.namenode.redundancy.considerLoad': bool(
    true,
    'whether a DataNode with more than twice the average load gets no new replicas',
    {
      safe: ANY,
    },
  ),
  'dfs.namenode.max.full.block.report.leases': int(
    6,
    'DataNodes that may send a full block report at the same time',
  ),
  'dfs.namenode.full.block.report.lease.length.ms': ms(
    300_000,
    'time that such a DataNode has for it',
  ),
  'dfs.hosts': text(undefined, 'file that lists the DataNodes that may join; without it, all may'),
  'dfs.hosts.exclude': text(undefined, 'file that lists the DataNodes that must leave'),
  'dfs.namenode.hosts.provider.classname': className(
    TEXT_HOSTS_PROVIDER,
    'format of the lists of DataNodes; with `CombinedHostFileManager`, `dfs.hosts` is in JSON and also has their states',
    { classes: [TEXT_HOSTS_PROVIDER, JSON_HOSTS_PROVIDER], loadedAtStartBy: ['NameNode'] },
  ),
  'dfs.namenode.maintenance.replication.min': int(
    1,
    'live replicas that each block needs elsewhere, before and while a DataNode is in maintenance',
    { onChange: rule.untried },
  ),
  'dfs.namenode.decommission.interval': duration(
    30,
    's',
    'time between two checks of the DataNodes that are decommissioning or in maintenance',
    { onChange: rule.untried },
  ),
  'dfs.namenode.datanode.registration.ip-hostname-check': bool(
    true,
    'whether a DataNode may join only if the NameNode finds a name for its address',
    { safe: ANY },
  ),

  'dfs.namenode.corrupt.block.delete.immediately.enabled': bool(
    true,
    'whether a corrupt replica is deleted even if DataNodes have sent no block report since a failover',
    { onChange: rule.untried, releases: [{ before: '3.2.3', default: 'false', isMissing: true }] },
  ),
  'dfs.namenode.redundancy.interval.seconds': duration(
    3,
    's',
    'time between two rounds in which missing replicas are ordered',
  ),
  'dfs.namenode.reconstruction.pending.timeout-sec': intSeconds(
    300,
    'time after which an ordered replica is ordered again',
    { reloadedBy: { NameNode: { since: '3.4.0' } } },
  ),
  'dfs.namenode.replication.max-streams': int(
    2,
    'copies that one DataNode makes at the same time',
    { safe: [2, 20], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.replication.max-streams-hard-limit': int(
    4,
    'the same limit for the most urgent copies',
    { safe: [4, 40], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.replication.work.multiplier.per.iteration': int(
    2,
    'copies ordered in one round, for each live DataNode',
    { safe: [2, 10], reloadedBy: { NameNode: RELOADS_REPLICATION } },
  ),
  'dfs.namenode.invalidate.work.pct.per.iteration': float(
    '0.32f',
    'part of the DataNodes that get deletions in one round',
  ),
  'dfs.block.invalidate.limit': int(1_000, 'deletions that one DataNode gets in one round', {
    reloadedBy: { NameNode: { since: '3.3.5' } },
  }),

  'dfs.namenode.lease-hard-limit-sec': seconds(
    1_200,
    'time after which a silent writer loses its lease',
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
  'dfs.namenode.lease-recheck-interval-ms': ms(2_000, 'time between two checks of the leases'),
});
