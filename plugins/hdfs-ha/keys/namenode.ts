/** Keys of the NameNode: storage, edits, checkpoints, high availability. */

import {
  ANY,
  bool,
  duration,
  float,
  type HadoopFacts,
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
  size,
  text,
  WITHOUT_BACKPORTS,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = { readBy: NAMESYSTEM, reloadedBy: NO_DAEMON };

const NAMENODE_FOLDER = { ...localFolder('NameNode', 'ends'), mustExist: true };

export const namenodeKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.namenode.name.dir': list(
    'file://${hadoop.tmp.dir}/dfs/name',
    'directories where namespace images are stored',
    {
      suffixed: 'namenode',
      onChange: rule.path,
      folder: NAMENODE_FOLDER,
    },
  ),
  'dfs.namenode.name.dir.restore': bool(
    false,
    'whether to try a failed directory again at the next checkpoint or edit log segment',
  ),
  'dfs.namenode.edits.dir': list('${dfs.namenode.name.dir}', 'directories where edits are stored', {
    suffixed: 'namenode',
    onChange: rule.path,
    folder: NAMENODE_FOLDER,
  }),
  'dfs.namenode.edits.dir.required': list(
    '',
    'edits directories that must be available; the shared edits directory is always required',
    { onChange: rule.path },
  ),
  'dfs.namenode.edits.dir.minimum': int(1, 'minimum number of working edits directories', {
    onChange: rule.lessProtection(rule.raised),
  }),
  'dfs.namenode.handler.count': int(10, 'number of threads that serve clients', {
    readBy: ['NameNode'],
    onChange: [rule.allowsMore, rule.tighterLimit()],
    safe: [30, 256],
  }),
  'dfs.namenode.service.handler.count': int(
    10,
    'number of threads that serve DataNodes and failover controllers on the service RPC address',
    { readBy: ['NameNode'], onChange: [rule.allowsMore, rule.tighterLimit()], safe: [30, 256] },
  ),
  'dfs.namenode.lifeline.handler.count': int(
    undefined,
    'number of threads that serve the lifeline address; if unset, it is derived from the ratio',
    { readBy: ['NameNode'], onChange: [rule.allowsMore, rule.tighterLimit()] },
  ),
  'dfs.namenode.lifeline.handler.ratio': float(
    '0.10',
    'number of lifeline threads, as a fraction of `dfs.namenode.handler.count`',
    { readBy: ['NameNode'], onChange: [rule.allowsMore, rule.tighterLimit()] },
  ),
  'dfs.namenode.checkpoint.dir': list(
    'file://${hadoop.tmp.dir}/dfs/namesecondary',
    'directories where a SecondaryNameNode stores images',
    { onChange: rule.path, folder: localFolder('SecondaryNameNode', 'ends') },
  ),
  'dfs.namenode.checkpoint.edits.dir': list(
    '${dfs.namenode.checkpoint.dir}',
    'directories where a SecondaryNameNode stores edits',
    { onChange: rule.path, folder: localFolder('SecondaryNameNode', 'ends') },
  ),
  'dfs.namenode.secondary.http-address': text(
    '0.0.0.0:9868',
    "address of the SecondaryNameNode's web UI",
    { suffixed: 'nameservice', readBy: [...NAMESYSTEM, 'JournalNode'] },
  ),
  'dfs.namenode.checkpoint.period': duration(3_600, 's', 'maximum time between checkpoints'),
  'dfs.namenode.checkpoint.max-retries': int(
    3,
    'number of consecutive failed merges that a SecondaryNameNode tolerates',
    { readBy: ['NameNode', 'SecondaryNameNode'], onChange: rule.untried },
  ),
  'dfs.namenode.checkpoint.txns': long(
    1_000_000,
    'number of transactions that triggers a checkpoint',
  ),
  'dfs.namenode.checkpoint.check.period': duration(
    60,
    's',
    'how often to check whether a checkpoint is due',
  ),
  'dfs.namenode.checkpoint.check.quiet-multiplier': float(
    1.5,
    'number of checkpoint periods that a NameNode waits to upload again after the active one rejects its image',
    { readBy: ['NameNode', 'SecondaryNameNode'], onChange: rule.untried },
  ),
  'dfs.namenode.num.checkpoints.retained': int(2, 'number of images to retain', {
    onChange: rule.lessProtection(),
  }),
  'dfs.namenode.num.extra.edits.retained': long(
    1_000_000,
    'number of extra transactions to retain from before the oldest image',
    { onChange: rule.lessProtection() },
  ),
  'dfs.namenode.edit.log.autoroll.multiplier.threshold': float(
    0.5,
    'fraction of `dfs.namenode.checkpoint.txns` at which the active NameNode rolls its own edit log',
    { releases: [{ ...WITHOUT_BACKPORTS, default: '2.0' }] },
  ),
  'dfs.namenode.edit.log.autoroll.check.interval.ms': intMs(
    300_000,
    'how often the active NameNode checks whether to roll its own edit log',
  ),
  'dfs.namenode.resource.check.interval': ms(5_000, 'interval between checks of free disk space'),
  'dfs.namenode.resource.du.reserved': size(
    '104857600',
    'free disk space below which the NameNode enters safe mode',
    { onChange: rule.lessProtection() },
  ),
  'dfs.namenode.resource.checked.volumes.minimum': int(
    1,
    'minimum number of volumes that must have the reserved space free',
    {
      onChange: rule.lessProtection(rule.raised),
    },
  ),
  'dfs.ha.log-roll.period': duration(
    120,
    's',
    'interval at which a standby asks the active NameNode to roll its edit log',
    { readBy: ['NameNode'] },
  ),
  'dfs.ha.log-roll.rpc.timeout': intMs(20_000, 'timeout for the request to roll the edit log', {
    readBy: ['NameNode'],
  }),
  'dfs.namenode.observer.enabled': bool(
    false,
    'whether this NameNode starts as an observer; before Hadoop 3.4, only the `running` stage reads it',
    { readBy: ['NameNode'], onChange: rule.untried },
  ),
  'dfs.namenode.state.context.enabled': bool(
    false,
    'whether responses carry a state ID, which an observer must reach before it serves that client',
    { onChange: rule.lessProtection() },
  ),
  'dfs.ha.tail-edits.period': duration(
    60,
    's',
    'interval at which a standby reads the shared edits',
    { readBy: ['NameNode'] },
  ),
  'dfs.ha.tail-edits.period.backoff-max': duration(
    0,
    's',
    'maximum tailing interval, which grows while there is nothing to read; 0 disables the backoff',
    { readBy: ['NameNode'] },
  ),
  'dfs.ha.tail-edits.rolledits.timeout': duration(
    60,
    's',
    'how long a standby waits for the edit log to roll',
    { readBy: ['NameNode'] },
  ),
  'dfs.ha.tail-edits.namenode-retries': int(
    3,
    'number of passes over the other NameNodes when looking for the active one',
    { readBy: ['NameNode'] },
  ),
  'dfs.ha.standby.checkpoints': bool(true, 'whether a standby writes checkpoints', {
    onChange: rule.slowEffect(),
  }),
  'dfs.ha.allow.stale.reads': bool(false, 'whether a standby serves reads', {
    onChange: rule.lessProtection(rule.raised),
    safe: ANY,
  }),
  'dfs.ha.nn.not-become-active-in-safemode': bool(
    false,
    'whether a NameNode in safe mode refuses to become active',
    { readBy: ['NameNode'] },
  ),
  'dfs.namenode.retrycache.expirytime.millis': ms(
    600_000,
    'how long a response is cached for retried calls',
  ),
});
