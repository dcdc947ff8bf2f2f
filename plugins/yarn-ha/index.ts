/** `yarn-ha`: ResourceManagers, NodeManagers and their commands. */

import { definePlugin } from '../../core/plugin/index.ts';
import { type Events, rejectUnmodelledOptions, withQueries } from '../../core/plugin/internal.ts';
import { hadoopArchive, siteFile, textFile, underHadoopHome } from '../hadoop-common/api.ts';
import { ABSENT_OPTIONS } from './absent.ts';
import { advice } from './advice/index.ts';
import { applicationCli } from './commands/application/application-cli.ts';
import { clusterCli } from './commands/cluster-cli.ts';
import { logsCli } from './commands/logs-cli.ts';
import { nodeCli } from './commands/node-cli.ts';
import { queueCli } from './commands/queue-cli.ts';
import { rmAdminCli } from './commands/rm-admin/rm-admin-cli.ts';
import { events } from './events.ts';
import { application } from './expectations/application.ts';
import { failureModes } from './failure-modes.ts';
import { behaviour } from './history/bugs.ts';
import { importing } from './import/index.ts';
import { missingConf } from './import/missing-conf.ts';
import { configured, FILES, ONE_QUEUE, running } from './install.ts';
import { invariants } from './invariants/index.ts';
import { CAPACITY_SCHEDULER, YARN_SITE } from './keys/index.ts';
import { jobDuration } from './measures/job-duration.ts';
import { untilNodesAreBack } from './measures/until-nodes-are-back.ts';
import { withoutActive } from './measures/without-active.ts';
import { CONTAINER_EXECUTOR, containerExecutor } from './nodemanager/container-executor.ts';
import { nodeManager } from './nodemanager/role.ts';
import { procedures } from './procedures.ts';
import { QUERIES } from './queries.ts';
import { redundancy } from './redundancy.ts';
import { releases } from './releases.ts';
import { resourceManager } from './resourcemanager/role.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { YARN_HA_RULES } from './rules/index.ts';
import { formerScripts } from './scripts/former-scripts.ts';
import { startYarn, stopYarn } from './scripts/start-stop-yarn.ts';
import { yarn } from './scripts/yarn.ts';
import { service } from './service.ts';
import { storms } from './storms.ts';
import { wiring } from './wiring.ts';
import { attempt, target } from './write-attempt.ts';
import { writes } from './writes.ts';

const commands = rejectUnmodelledOptions(ABSENT_OPTIONS, {
  yarn,
  'start-yarn.sh': startYarn,
  'stop-yarn.sh': stopYarn,
  ...formerScripts,
  [CONTAINER_EXECUTOR]: containerExecutor,
  ApplicationCLI: applicationCli,
  ClusterCLI: clusterCli,
  LogsCLI: logsCli,
  NodeCLI: nodeCli,
  QueueCLI: queueCli,
  RMAdminCLI: rmAdminCli,
});

export default definePlugin({
  name: 'yarn-ha',
  summary: 'YARN with high availability: ResourceManagers and NodeManagers',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { zookeeper: '^1', 'hadoop-common': '^1', 'hdfs-ha': '^1' },
  releases,
  configuration: {
    'yarn-site.xml': siteFile(YARN_SITE, ['core-site.xml']),
    'capacity-scheduler.xml': { ...siteFile(CAPACITY_SCHEDULER), base: ONE_QUEUE },
    'yarn-env.sh': textFile('yarn-env.sh'),
  },
  wiring,
  missingConf,
  importing,
  advice,
  // Widened, because the checks and faults are declared with the untyped world.
  events: events as Events,
  roles: rejectUnmodelledOptions(ABSENT_OPTIONS, {
    ResourceManager: resourceManager,
    NodeManager: nodeManager,
  }),
  commands: withQueries(QUERIES, commands),
  archives: hadoopArchive(FILES),
  image: { bare: () => underHadoopHome(FILES), configured },
  running,
  strictRules: YARN_HA_RULES,
  expectations: { application },
  faults: { 'yarn-ha/behaviour': behaviour },
  invariants,
  service,
  writes: { ...writes, target, attempt },
  redundancy,
  storms,
  procedures,
  failureModes,
  measures: {
    'job-duration': jobDuration,
    'without-active': withoutActive,
    'until-nodes-are-back': untilNodesAreBack,
  },
  routineErrors: ['resyncing'],
});
