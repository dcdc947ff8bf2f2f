/** The role `HRegionServer`, and its command line. */

import type { System } from '../../../core/plugin/index.ts';
import { JVM_EXIT_DELAY } from '../../../core/stdlib/java/index.ts';
import { daemon, isListedIn, plannedPort } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { HBASE_FILES } from '../conf/places.ts';
import { MUTANTS } from '../mutants.ts';
import { logStartup } from '../server/hbase-server.ts';
import { stopOnSignal } from '../server/shutdown-hooks.ts';
import { publishRegionServerConditions } from './conditions.ts';
import { regionHolders } from './holders.ts';
import { membership } from './membership.ts';
import { HRegionServer, LOGGER } from './region-server.ts';

const COMMAND_LINE = 'regionserver.HRegionServerCommandLine';

export const regionServer = daemon({
  name: 'HRegionServer',
  command: 'hbase regionserver',
  logger: LOGGER,
  sites: HBASE_FILES,
  membership,
  joins: { master: 'HMaster' },
  holders: regionHolders,
  // Excludes the flush interval, which is parsed only when a region opens.
  numbers: {
    keys: /^(zookeeper|hfile|hbase\.(regionserver|hregion|hstore|server))\.(?!optionalcacheflush)/,
  },
  logsPauses: true,
  // Its shutdown hook is simulated, and takes the rest of the time.
  exitDelay: JVM_EXIT_DELAY,
  summary: 'Serves table regions, and keeps their logs and store files in HDFS',
  states: ['starting', 'online', 'stopping'],
  next: { starting: ['online', 'stopping'], online: ['stopping'] },
  standing: { starting: 'seeks', stopping: 'seeks' },
  hooks: {
    'slow-listener': 'Makes each listener on the ZooKeeper watcher take five seconds',
    'mutant:acknowledge-early': MUTANTS['acknowledge-early'],
  },
  webPort: (host) => plannedPort(host, hbaseKeys['hbase.regionserver.info.port'], HBASE_FILES),
  startedWith: 'hbase-daemon.sh start regionserver',
  account: 'hbase',
  runsOn: (host) => isListedIn(host.conf.regionservers?.text ?? '', host),
  decidedBy: 'the `regionservers` file',
  ports: (host) => [plannedPort(host, hbaseKeys['hbase.regionserver.port'], HBASE_FILES)],
  begin: (process) => logStartup(process, LOGGER, 'HRegionServer'),
  login: ({ conf }) => [
    conf.read(hbaseKeys['hbase.regionserver.keytab.file']),
    conf.read(hbaseKeys['hbase.regionserver.kerberos.principal']),
  ],
  answer: refuseArguments,
  failed: ({ log }, why) => log.error(COMMAND_LINE, 'Region server exiting', why),
  start: (process) => {
    if (!process.conf.read(hbaseKeys['hbase.cluster.distributed'])) {
      const text =
        'Not starting a distinct region server because hbase.cluster.distributed is false';
      process.log.warn(COMMAND_LINE, text);
      return 0;
    }
    process.sys.state('starting');
    const host = new HRegionServer(process);
    stopOnSignal(host.server);
    publishRegionServerConditions(host);
    return host.run();
  },
});

function refuseArguments(sys: System, args: readonly string[]): number | undefined {
  if (args.length === 0 || args[0] === 'start') return undefined;
  return sys.fail(1, 'Usage: HRegionServer [-D conf.param=value] start|stop');
}
