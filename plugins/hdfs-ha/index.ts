/** `hdfs-ha`: NameNodes, DataNodes, failover controllers and their commands. */

import { definePlugin } from '../../core/plugin/index.ts';
import { type Events, rejectUnmodelledOptions, withQueries } from '../../core/plugin/internal.ts';
import {
  behaviourFault,
  hadoopArchive,
  hadoopSite,
  siteFile,
  underHadoopHome,
} from '../hadoop-common/api.ts';
import { ABSENT_OPTIONS } from './absent.ts';
import { advice } from './advice/index.ts';
import { erasureCoding } from './commands/admin/erasure-coding.ts';
import { storagePolicies } from './commands/admin/storage-policies.ts';
import { balancer } from './commands/balancer/balancer.ts';
import { debugAdmin } from './commands/debug/debug-admin.ts';
import { tokenFetcher } from './commands/delegation-token-fetcher.ts';
import { dfsAdmin } from './commands/dfsadmin/dfs-admin.ts';
import { fsShell } from './commands/fs/fs-shell.ts';
import { dfsFsck } from './commands/fsck/dfs-fsck.ts';
import { getConf } from './commands/get-conf.ts';
import { getGroups } from './commands/get-groups.ts';
import { mover } from './commands/mover/mover.ts';
import { editsViewer } from './commands/offline/edits-viewer.ts';
import { imageViewer } from './commands/offline/image-viewer.ts';
import { lsSnapshottableDir } from './commands/snapshots/ls-snapshottable-dir.ts';
import { snapshotDiff } from './commands/snapshots/snapshot-diff.ts';
import { dataNode } from './datanode/datanode-role.ts';
import { dataNodeEvents } from './datanode/events.ts';
import { datanode } from './expectations/datanode.ts';
import { hdfs as hdfsPath } from './expectations/hdfs.ts';
import { dataModes } from './failure-modes/data.ts';
import { failoverModes } from './failure-modes/failover.ts';
import { journalModes } from './failure-modes/journal.ts';
import { observerModes } from './failure-modes/observers.ts';
import { BUGS } from './history/bugs.ts';
import { hdfsImportHints } from './import/index.ts';
import { missingConf } from './import/missing-conf.ts';
import { configured, FILES, formatted, running } from './install.ts';
import { invariants } from './invariants/index.ts';
import { HDFS_SITE } from './keys/index.ts';
import { staleReads } from './measures/stale-reads.ts';
import { withoutActive } from './measures/without-active.ts';
import { namesystemEvents } from './namenode/events.ts';
import { nameNodeEvents } from './namenode/process-events.ts';
import { nameNode } from './namenode/role.ts';
import { procedures } from './procedures/index.ts';
import { QUERIES } from './queries.ts';
import { redundancy } from './redundancy.ts';
import { releases } from './releases.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { HDFS_HA_RULES } from './rules/index.ts';
import { formerScripts } from './scripts/former-scripts.ts';
import { hdfs } from './scripts/hdfs.ts';
import { sbinScripts } from './scripts/sbin-scripts.ts';
import { startAll, stopAll } from './scripts/start-stop-all.ts';
import { startDfs, stopDfs } from './scripts/start-stop-dfs.ts';
import { secondaryNameNode } from './secondary/role.ts';
import { service } from './service.ts';
import { storms } from './storms.ts';
import { wiring } from './wiring.ts';
import { append } from './workloads/append.ts';
import { names } from './workloads/names.ts';
import { reads } from './workloads/reads.ts';
import { attempt, target } from './write-attempt.ts';
import { writes } from './writes.ts';
import { haAdmin } from './zkfc/dfs-ha-admin.ts';
import { zkfc } from './zkfc/zkfc.ts';

const commands = rejectUnmodelledOptions(ABSENT_OPTIONS, {
  hdfs,
  'start-dfs.sh': startDfs,
  'stop-dfs.sh': stopDfs,
  'start-all.sh': startAll,
  'stop-all.sh': stopAll,
  ...formerScripts,
  ...sbinScripts,
  DebugAdmin: debugAdmin,
  DelegationTokenFetcher: tokenFetcher,
  DFSAdmin: dfsAdmin,
  DFSHAAdmin: haAdmin,
  DFSck: dfsFsck,
  FsShell: fsShell,
  Balancer: balancer,
  StoragePolicyAdmin: storagePolicies,
  ECAdmin: erasureCoding,
  Mover: mover,
  GetConf: getConf,
  GetGroups: getGroups,
  LsSnapshottableDir: lsSnapshottableDir,
  OfflineEditsViewer: editsViewer,
  OfflineImageViewerPB: imageViewer,
  SnapshotDiff: snapshotDiff,
});

export default definePlugin({
  name: 'hdfs-ha',
  summary: 'HDFS with high availability: NameNodes, DataNodes, failover controllers and commands',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { zookeeper: '^1', 'hadoop-common': '^1', journalnode: '^1' },
  releases,
  configuration: {
    'core-site.xml': siteFile(hadoopSite('core-site.xml', {}), ['hdfs-site.xml']),
    'hdfs-site.xml': siteFile(HDFS_SITE, ['core-site.xml']),
  },
  wiring,
  missingConf,
  importing: hdfsImportHints,
  advice,
  // Widened, because the checks and faults are declared with the untyped world.
  events: { ...namesystemEvents, ...nameNodeEvents, ...dataNodeEvents } as Events,
  roles: rejectUnmodelledOptions(ABSENT_OPTIONS, {
    NameNode: nameNode,
    DataNode: dataNode,
    DFSZKFailoverController: zkfc,
    SecondaryNameNode: secondaryNameNode,
  }),
  commands: withQueries(QUERIES, commands),
  faults: { 'hdfs-ha/behaviour': behaviourFault('hdfs-ha', BUGS, 'HDFS-3561') },
  invariants,
  service,
  writes: { ...writes, attempt, target },
  redundancy,
  storms,
  procedures,
  // Order matters: a failed storm is attributed to the first failure mode that matches.
  failureModes: { ...observerModes, ...failoverModes, ...dataModes, ...journalModes },
  workloads: { append, names, reads },
  strictRules: HDFS_HA_RULES,
  expectations: { hdfs: hdfsPath, datanode },
  measures: { 'without-active': withoutActive, 'stale-reads': staleReads },
  archives: hadoopArchive(FILES),
  image: {
    bare: () => underHadoopHome(FILES),
    configured,
  },
  formatted,
  running,
  routineErrors: [
    'Premature EOF',
    'Only one image storage directory',
    'All existing blocks are COMPLETE',
  ],
});
