/** `hdfs datanode`: the role, and the main program `DataNode.secureMain`. */

import type { HostPlan, System } from '../../../core/plugin/index.ts';
import { daemon, isWorker, plannedKeys, plannedPort } from '../../hadoop-common/api.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';
import { MUTANTS } from '../mutants.ts';
import { hasOwnNameNode, plannedHostMatcher } from '../nameservices.ts';
import { publishDataNodeConditions } from './conditions.ts';
import { DataNode } from './datanode.ts';
import { startDataNode } from './datanode-servers.ts';
import { replicaHolders } from './holders.ts';
import { DATANODE_LOG } from './log.ts';
import { membership } from './membership.ts';
import { exposeReplicas } from './replicas-view.ts';
import { checkSecureDataNode } from './secure-config.ts';
import { DATANODE_NUMBER_RULES } from './settings.ts';
import { checkLocations } from './volume-failures.ts';

const USAGE = `Usage: hdfs datanode [-regular | -rollback | -rollingupgrade rollback ]
  Starts a DataNode. Rollbacks are not modelled.
`;

export const dataNode = daemon({
  name: 'DataNode',
  command: 'hdfs datanode',
  logger: DATANODE_LOG,
  sites: HDFS_FILES,
  membership,
  joins: { master: 'NameNode' },
  holders: replicaHolders,
  numbers: DATANODE_NUMBER_RULES,
  logsPauses: true,
  summary: 'Stores block replicas, and executes commands from the active NameNode',
  states: ['registered', 'serving'],
  standing: { registered: 'seeks' },
  hooks: {
    'mutant:obey-standby': MUTANTS['obey-standby'],
    'mutant:ignore-claim-txid': MUTANTS['ignore-claim-txid'],
  },
  startup: { minMs: 700, maxMs: 1_200 },
  runsOn,
  decidedBy: 'the `workers` file',
  port: (host) => plannedPort(host, hdfsKeys['dfs.datanode.address'], HDFS_FILES) ?? 9866,
  webPort: (host) => plannedPort(host, hdfsKeys['dfs.datanode.http.address'], HDFS_FILES),
  answer: refuseOptions,
  login: ({ conf }) => [
    conf.read(hdfsKeys['dfs.datanode.keytab.file']),
    conf.read(hdfsKeys['dfs.datanode.kerberos.principal']),
  ],
  async start(process) {
    checkSecureDataNode(process);
    const { sys, conf, log } = process;
    const datanode = new DataNode(sys, conf, log);
    datanode.storage.usable = checkLocations(process, datanode.settings, datanode.storage.dirs);
    startDataNode(datanode);
    exposeReplicas(datanode);
    publishDataNodeConditions(datanode);
    await datanode.join();
    datanode.storage.unlock();
    log.warn(DATANODE_LOG, 'Exiting Datanode');
    log.info('util.ExitUtil', 'Exiting with status 0: ExitException');
    return 0;
  },
  failed: ({ log }, why) => log.error(DATANODE_LOG, 'Exception in secureMain', why),
});

/** Whether a host runs a DataNode: it is in `workers` or, without that file, has a nameservice or a NameNode. */
function runsOn(host: Omit<HostPlan, 'roles'>): boolean {
  const hasOnlyYarn = host.conf['yarn-site.xml'] && !host.conf['hdfs-site.xml'];
  if (hasOnlyYarn) return false;
  const conf = plannedKeys(host, HDFS_FILES);
  // The stock `workers` file lists `localhost`, so a single NameNode's host also runs a DataNode.
  const hasUsual = () =>
    conf.get('dfs.nameservices') !== undefined || hasOwnNameNode(conf, plannedHostMatcher(host));
  return isWorker(host) ?? hasUsual();
}

function refuseOptions(sys: System, args: readonly string[]): number | undefined {
  if (args.every((word) => word === '-regular')) return undefined;
  sys.stderr.write(`${USAGE}\n`);
  return 1;
}
