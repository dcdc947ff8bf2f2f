/** Options and routes of HBase 2.5.13 that are refused as not modelled. docs/evidence/fidelity/hbase.md lists them. */

import type { UnmodelledOptions } from '../../core/plugin/internal.ts';
import {
  type AbsentRoutes,
  type AbsentScripts,
  COMMON_ABSENT_ROUTES,
} from '../hadoop-common/api.ts';

/** Commands of `hbase` that are refused, in addition to those that its help marks as not modelled. */
export const ABSENT_TOOLS = `backup, cellcounter, completebulkload, copytable, credential, export, hbtop
  import, jshell, ltt, mapredcp, pe, pre-upgrade, regionsplitter, restore, sft`;

export const ABSENT_SCRIPTS: AbsentScripts = {
  'bin/chaos-daemon.sh': '',
  'bin/considerAsDead.sh': "delete the server's znode below /hbase/rs with `hbase zkcli`",
  'bin/draining_servers.rb': '',
  'bin/get-active-master.rb': "`status 'detailed'` in the shell names the master",
  'bin/hbase-cleanup.sh': 'use `hbase zkcli deleteall` and `hdfs dfs -rm -r`',
  'bin/hbase-common.sh': '',
  'bin/hbase-config.sh': '',
  'bin/hbase-jruby': '',
  'bin/hirb.rb': 'use `hbase shell`',
  'bin/local-master-backup.sh': '',
  'bin/local-regionservers.sh': '',
  'bin/master-backup.sh': 'use `hbase-daemons.sh start master-backup`',
  'bin/region_mover.rb': 'use `hbase org.apache.hadoop.hbase.util.RegionMover`',
  'bin/region_status.rb': '',
  'bin/regionservers.sh': 'use `hbase-daemons.sh`, or a loop with `ssh`',
  'bin/replication/copy_tables_desc.rb': '',
  'bin/shutdown_regionserver.rb': 'use `hbase-daemon.sh stop regionserver`',
  'bin/test/process_based_cluster.sh': '',
  'bin/zookeepers.sh': 'use `zkServer.sh`',
};

const AUTOSTART = '--autostart, --autostart-window-size, --autostart-window-retry-limit';

export const ABSENT_OPTIONS: readonly UnmodelledOptions[] = [
  {
    program: 'HBaseFsck',
    tool: 'hbase hbck',
    options: `-boundaries, -checkCorruptHFiles, -cleanReplicationBarrier, -exclusive, -fixHFileLinks
      -fixReferenceFiles, -fixReplication, -fixVersionFile, -ignorePreCheckPermission, -j, -metaonly
      -noHdfsChecking, -sidelineCorruptHFiles, -sidelineDir, -sleepBeforeRerun, -timelag`,
    exitCode: 254,
  },
  {
    program: 'CanaryTool',
    tool: 'hbase canary',
    options: `-permittedZookeeperFailures, -readTableTimeouts, -treatFailureAsError, -writeSniffing
      -writeTable, -writeTableTimeout`,
  },
  { program: 'RowCounter', tool: 'hbase rowcounter', options: '--countDeleteMarkers' },
  {
    program: 'ExportSnapshot',
    tool: 'hbase snapshot export',
    options: '--chgroup, --chmod, --chuser',
  },
  {
    program: 'RegionMover',
    tool: 'RegionMover',
    options: 'isolate_regions, unload_from_rack, -i, --isolateRegionIds',
  },
  {
    program: 'HMaster',
    tool: 'hbase master',
    options: '--localRegionServers, --masters, --minRegionServers',
  },
  {
    program: 'hbase-daemon.sh',
    tool: 'hbase-daemon.sh',
    options: `autorestart, autostart, ${AUTOSTART}`,
  },
  { program: 'graceful_stop.sh', tool: 'graceful_stop.sh', options: '--rest, --thrift' },
  { program: 'rolling-restart.sh', tool: 'rolling-restart.sh', options: AUTOSTART },
];

const INFO_SERVER = `${COMMON_ABSENT_ROUTES}, GET /dump, GET /prof, GET /stacks, GET /*.jsp`;

export const ABSENT_ROUTES = {
  HMaster: { refused: `${INFO_SERVER}, GET /api/v1/**, GET /hbck/**` },
  HRegionServer: { refused: INFO_SERVER },
} as const satisfies Record<string, AbsentRoutes>;
