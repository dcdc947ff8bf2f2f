/** `hbase`: masters, RegionServers, the shell and scripts of HBase on ZooKeeper and HDFS. */

import { definePlugin } from '../../core/plugin/index.ts';
import { type Events, rejectUnmodelledOptions, withQueries } from '../../core/plugin/internal.ts';
import { absentScriptCommands } from '../hadoop-common/api.ts';
import { ABSENT_OPTIONS, ABSENT_SCRIPTS } from './absent.ts';
import { advice } from './advice.ts';
import { hbaseFiles } from './conf/places.ts';
import { events } from './events.ts';
import { regions } from './expectations/regions.ts';
import { row } from './expectations/row.ts';
import { failureModes } from './failure-modes.ts';
import { slowListener } from './faults/slow-listener.ts';
import { behaviour } from './history/bugs.ts';
import { importing, missingConf, namedHosts } from './importing.ts';
import { archives, configured, running } from './install.ts';
import { invariants } from './invariants/index.ts';
import { watchStoreFiles } from './lost-store-files.ts';
import { master } from './master/role.ts';
import { regionClosed } from './measures/region-closed.ts';
import { procedures } from './procedures.ts';
import { QUERIES } from './queries.ts';
import { redundancy } from './redundancy.ts';
import { regionServer } from './regionserver/role.ts';
import { releases } from './releases.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { hbase } from './scripts/hbase.ts';
import { hbaseDaemon } from './scripts/hbase-daemon.ts';
import { masterCommand } from './scripts/master-command.ts';
import { gracefulStop, rollingRestart } from './scripts/rolling-restart.ts';
import { hbaseDaemons, startHBase, stopHBase } from './scripts/start-stop.ts';
import { service } from './service.ts';
import { storms } from './storms.ts';
import { tools } from './tools/index.ts';
import { wiring } from './wiring.ts';
import { rows } from './workloads/rows.ts';
import { attempt, target } from './write-attempt.ts';
import { writes } from './writes.ts';

const commands = rejectUnmodelledOptions(ABSENT_OPTIONS, {
  hbase,
  'hbase-daemon.sh': hbaseDaemon,
  'hbase-daemons.sh': hbaseDaemons,
  'start-hbase.sh': startHBase,
  'stop-hbase.sh': stopHBase,
  'graceful_stop.sh': gracefulStop,
  'rolling-restart.sh': rollingRestart,
  HMasterCommandLine: masterCommand,
  ...tools,
  ...absentScriptCommands(ABSENT_SCRIPTS),
});

export default definePlugin({
  name: 'hbase',
  summary: 'HBase: masters, RegionServers and the shell, on ZooKeeper and HDFS',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { zookeeper: '^1', 'hadoop-common': '^1', 'hdfs-ha': '^1' },
  releases,
  configuration: hbaseFiles,
  namedHosts,
  wiring,
  missingConf,
  importing,
  advice,
  // Widened, because the checks and faults are declared with the untyped world.
  events: events as Events,
  roles: rejectUnmodelledOptions(ABSENT_OPTIONS, { HMaster: master, HRegionServer: regionServer }),
  commands: withQueries(QUERIES, commands),
  faults: { 'hbase/behaviour': behaviour, 'hbase/slow-listener': slowListener },
  expectations: { regions, row },
  measures: { 'region-closed': regionClosed },
  invariants,
  watchCaveats: watchStoreFiles,
  service,
  writes: { ...writes, attempt, target },
  redundancy,
  storms,
  procedures,
  failureModes,
  workloads: { rows },
  archives,
  image: { configured },
  running,
});
