/** `mapreduce`: jobs on YARN, their history server and their commands. */

import { definePlugin } from '../../core/plugin/index.ts';
import {
  NO_REPLICAS,
  NO_WRITES,
  rejectUnmodelledOptions,
  withQueries,
} from '../../core/plugin/internal.ts';
import { hadoopArchive, siteFile, textFile, underHadoopHome } from '../hadoop-common/api.ts';
import { ABSENT_OPTIONS } from './absent.ts';
import { mapredHome, noShuffle, noWebAddress, submitReplication } from './advice.ts';
import { hadoopStreaming, runJar } from './client/run-jar.ts';
import { jobCli } from './commands/job/job-cli.ts';
import { failureModes } from './failure-modes.ts';
import { jobHistoryServer } from './historyserver/role.ts';
import { importing, missingConf } from './import.ts';
import { configured, FILES, historyServerStartSteps } from './install.ts';
import { MAPRED_SITE } from './keys.ts';
import { mrAppMaster } from './master/mr-app-master.ts';
import { procedures } from './procedures.ts';
import { QUERIES } from './queries.ts';
import { releases } from './releases.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { historyDaemon, mapred } from './scripts/mapred.ts';
import { yarnChild } from './task/yarn-child.ts';
import { jobs } from './workloads/jobs.ts';

const commands = rejectUnmodelledOptions(ABSENT_OPTIONS, {
  mapred,
  'mr-jobhistory-daemon.sh': historyDaemon,
  RunJar: runJar,
  HadoopStreaming: hadoopStreaming,
  JobClient: jobCli,
});

export default definePlugin({
  name: 'mapreduce',
  summary: 'MapReduce jobs on YARN, and the JobHistoryServer. Loaded by `yarn-ha`',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { 'hadoop-common': '^1', 'hdfs-ha': '^1', 'yarn-ha': '^1' },
  releases,
  configuration: {
    'mapred-site.xml': siteFile(MAPRED_SITE, ['core-site.xml', 'yarn-site.xml']),
    'mapred-env.sh': textFile('mapred-env.sh'),
  },
  missingConf,
  importing,
  advice: {
    'no-shuffle': noShuffle,
    'submit-replication': submitReplication,
    'mapred-home': mapredHome,
    'web-address': noWebAddress,
  },
  roles: { JobHistoryServer: jobHistoryServer, MRAppMaster: mrAppMaster, YarnChild: yarnChild },
  commands: withQueries(QUERIES, commands),
  archives: hadoopArchive(FILES),
  image: { bare: () => underHadoopHome(FILES), configured },
  running: historyServerStartSteps,
  // MapReduce has no column in `assess`, since its jobs are YARN's workload. The empty values turn off the defaults.
  writes: NO_WRITES,
  redundancy: NO_REPLICAS,
  service: { name: 'YARN', masters: {}, workload: () => undefined },
  failureModes,
  procedures,
  workloads: { jobs },
});
