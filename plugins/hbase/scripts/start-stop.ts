/** `start-hbase.sh`, `stop-hbase.sh` and `hbase-daemons.sh`, which reach other hosts over ssh. */

import { recordRefusal } from '../../../core/plugin/internal.ts';
import { hbaseKeys } from '../conf/keys.ts';
import {
  type HBaseScriptContext,
  hbaseScript,
  loadScriptConfiguration,
  runFileStem,
} from './environment.ts';
import { daemonScript, runOnBackupMasters, runOnRegionServers } from './hosts.ts';
import { noteEarlyReturn } from './script-bugs.ts';

const POLL_MS = 1_000;

export const startHBase = hbaseScript({
  summary: 'Starts a master on this host, and all RegionServers and backup masters',
  usage: 'start-hbase.sh',
  async run(script) {
    const { sys } = script;
    const refused = refusedSetup(script);
    if (refused !== undefined) return sys.fail(2, refused);
    const env = script.variables.environment();
    await sys.spawn([...daemonScript(script), 'start', 'master'], { env }).exited;
    await runOnRegionServers(script, ['start', 'regionserver']);
    await runOnBackupMasters(script, 'start');
    return 0;
  },
});

export const stopHBase = hbaseScript({
  summary: 'Stops all masters and RegionServers',
  usage: 'stop-hbase.sh',
  async run(script) {
    const { sys, home, variables, args } = script;
    if (args[0] === '--help' || args[0] === '-h') {
      sys.print('Usage: stop-hbase.sh (stops the whole cluster)');
      return 0;
    }

    const pidFile = `${runFileStem(script, 'master')}.pid`;
    if (!sys.disk.exists(pidFile)) {
      sys.print('no hbase master found');
      return 0;
    }

    noteEarlyReturn(sys);
    sys.stdout.write('stopping hbase');

    const child = sys.spawn([`${home}/bin/hbase`, 'master', 'stop', '--shutDownCluster'], {
      env: variables.environment(),
      stdout: 'null',
      stderr: 'null',
    });

    let isOver = false;
    void child.exited.then(() => {
      isOver = true;
    });

    while (!isOver) {
      sys.stdout.write('.');
      await sys.sleep(POLL_MS);
    }

    sys.print('');
    if (sys.disk.exists(pidFile)) sys.disk.remove(pidFile);
    return 0;
  },
});

export const hbaseDaemons = hbaseScript({
  summary: 'Runs `hbase-daemon.sh` on every host listed in `regionservers`',
  usage: 'hbase-daemons.sh [--config DIR] [--hosts FILE] start|stop COMMAND [ARG]...',
  async run(script) {
    const { sys, args } = script;
    const [action, what, ...more] = args;
    if (action === undefined || what === undefined) {
      const usage =
        'Usage: hbase-daemons.sh [--config <hbase-confdir>]  [--hosts regionserversfile]';
      sys.print(`${usage} [start|stop] command args...`);
      return 1;
    }
    if (what === 'master-backup') await runOnBackupMasters(script, action, more);
    else await runOnRegionServers(script, args);
    return 0;
  },
});

/** @returns the refusal message if HBase is configured in a way that is not modelled */
function refusedSetup(script: HBaseScriptContext): string | undefined {
  const refused = (feature: string, hint: string) =>
    recordRefusal(script.sys, 'start-hbase.sh', feature, hint);
  if (!loadScriptConfiguration(script).read(hbaseKeys['hbase.cluster.distributed'])) {
    return refused('all of HBase in one process', 'set hbase.cluster.distributed to true');
  }
  if (script.variables.get('HBASE_MANAGES_ZK') === 'false') return undefined;
  return refused('a ZooKeeper that HBase starts', 'set HBASE_MANAGES_ZK=false in hbase-env.sh');
}
