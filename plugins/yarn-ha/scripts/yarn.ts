/** `bin/yarn` and the table of its subcommands. */

import {
  COMMON_SUBCOMMANDS,
  hadoopScript,
  type Subcommands,
  subcommand,
} from '../../hadoop-common/api.ts';

const { admin, client, daemon } = subcommand;
const YARN = 'org.apache.hadoop.yarn';
const CLI = `${YARN}.client.cli`;
const SERVER = `${YARN}.server`;
const applicationCli = {
  ...client(`${CLI}.ApplicationCLI`, 'list, show or end them'),
  passesName: true,
} as const;

export const SUBCOMMANDS: Subcommands = {
  ...COMMON_SUBCOMMANDS,
  'app|application': applicationCli,
  applicationattempt: applicationCli,
  cluster: client(`${CLI}.ClusterCLI`, 'list node labels'),
  container: applicationCli,
  daemonlog: admin('org.apache.hadoop.log.LogLevel'),
  fs2cs: client(
    `${SERVER}.resourcemanager.scheduler.fair.converter.FSConfigToCSConfigConverterMain`,
  ),
  'jar <jar>': client('org.apache.hadoop.util.RunJar', 'run a program of a jar'),
  logs: client(`${CLI}.LogsCLI`, 'show the logs of an application'),
  node: admin(`${CLI}.NodeCLI`, 'list or show nodes'),
  nodeattributes: client(`${CLI}.NodeAttributesCLI`),
  nodemanager: daemon(`${SERVER}.nodemanager.NodeManager`, 'run containers'),
  proxyserver: daemon(`${SERVER}.webproxy.WebAppProxyServer`),
  queue: client(`${CLI}.QueueCLI`, 'show a queue'),
  registrydns: daemon('org.apache.hadoop.registry.server.dns.RegistryDNSServer'),
  resourcemanager: daemon(`${SERVER}.resourcemanager.ResourceManager`, 'schedule applications'),
  rmadmin: admin(`${CLI}.RMAdminCLI`, 'administer YARN'),
  router: daemon(`${SERVER}.router.Router`),
  schedulerconf: client(`${CLI}.SchedConfCLI`),
  scmadmin: admin(`${YARN}.client.SCMAdmin`),
  sharedcachemanager: daemon(`${SERVER}.sharedcachemanager.SharedCacheManager`),
  timelinereader: {
    ...client(`${SERVER}.timelineservice.reader.TimelineReaderServer`),
    daemon: true,
  },
  timelineserver: daemon(`${SERVER}.applicationhistoryservice.ApplicationHistoryServer`),
  top: client(`${CLI}.TopCLI`),
};

export const yarn = hadoopScript({
  name: 'yarn',
  summary: 'Runs YARN daemons and tools',
  subcommands: SUBCOMMANDS,
  hasDaemons: true,
  takesClass: true,
  variables: ({ home }) => ({
    HADOOP_YARN_HOME: home,
    YARN_DIR: 'share/hadoop/yarn',
    YARN_LIB_JARS_DIR: 'share/hadoop/yarn/lib',
  }),
});
