/** Files of MapReduce, and the start of its JobHistoryServer. */

import type { ClusterPlan, FileTree, HostPlan } from '../../core/plugin/index.ts';
import {
  daemonUserOf,
  EMPTY_SITE_XML,
  expandVariables,
  HADOOP_CONF_DIR,
  hostsOf,
  plannedKeys,
  runOnEach,
  type Steps,
  scriptFile,
  scriptFiles,
  userLines,
  userOfPrincipal,
  usersProfile,
} from '../hadoop-common/api.ts';
import { asSuperuser, isSecured, sharedDirectorySteps, superuserOf } from '../hdfs-ha/api.ts';
import { MAPREDUCE_JARS } from './client/jars.ts';
import { HISTORY_SERVER_FILES, mapredKeys } from './keys.ts';

const MAPRED_ENV = '# mapred-env.sh: read by bin/mapred after hadoop-env.sh.\n';
const USER_VARIABLE = 'MAPRED_HISTORYSERVER_USER';
/** The defaults. The first job would create them for its own user only. */
const STAGING_DIRECTORIES = [
  '/tmp/hadoop-yarn/staging',
  '/tmp/hadoop-yarn/staging/history/done_intermediate',
];

export const FILES: FileTree = {
  ...scriptFiles('mapred'),
  'sbin/mr-jobhistory-daemon.sh': scriptFile('mr-jobhistory-daemon.sh'),
  'etc/hadoop/mapred-site.xml': EMPTY_SITE_XML,
  'etc/hadoop/mapred-env.sh': MAPRED_ENV,
  ...MAPREDUCE_JARS,
};

export function configured(host: HostPlan): FileTree {
  if (!host.hasServiceAccounts) return {};
  return {
    [`${HADOOP_CONF_DIR}/mapred-env.sh`]: MAPRED_ENV + userLines(host, [USER_VARIABLE]),
    ...usersProfile(host, 'mapred', [USER_VARIABLE]),
  };
}

export function historyServerStartSteps(cluster: ClusterPlan): Steps {
  if (hostsOf(cluster, 'ResourceManager').length === 0) return [];
  const hosts = hostsOf(cluster, 'JobHistoryServer');
  return [
    ...sharedDirectorySteps(cluster, STAGING_DIRECTORIES),
    ...historyFolders(cluster),
    ...runOnEach(hosts, 'mapred --daemon start historyserver'),
  ];
}

/** Steps that create the history directories as the HDFS superuser, needed if that is not the server's user. */
function historyFolders(cluster: ClusterPlan): Steps {
  const server =
    cluster.hosts.find(({ roles }) => roles.includes('JobHistoryServer')) ??
    // A step may start the server later, and its account cannot create the directories.
    cluster.hosts.find((host) => host.hasServiceAccounts && host.roles.includes('NameNode'));
  const superuser = superuserOf(cluster);
  if (!server) return [];

  const dfs = `HADOOP_USER_NAME=${superuser} hdfs dfs`;
  const keys = plannedKeys(server, HISTORY_SERVER_FILES);
  const principal = keys.get('mapreduce.jobhistory.principal');
  const user = daemonUserOf(server, USER_VARIABLE);
  if (isSecured(cluster) ? !principal : user === superuser) return [];

  const property = (name: string) =>
    keys.get(name) ?? mapredKeys[name as keyof typeof mapredKeys]?.default;

  return ['done-dir', 'intermediate-done-dir'].flatMap((key) => {
    const folder = expandVariables(`\${mapreduce.jobhistory.${key}}`, {
      property,
      env: () => undefined,
    }).trim();
    if (!/^[\w:/.-]+$/.test(folder)) return [];

    // The jobs of all users write to the intermediate folder.
    const shared = key === 'done-dir' ? [] : ['-chmod 1777'];
    if (principal && isSecured(cluster)) {
      const verbs = [
        '-mkdir -p',
        `-chown ${userOfPrincipal(server, principal, HISTORY_SERVER_FILES)}`,
        ...shared,
      ];

      return {
        host: server.name,
        run: asSuperuser(
          server,
          verbs.map((verb) => `hdfs dfs ${verb} ${folder}`),
        ),
      };
    }

    // The files of a job inherit the group of the folder, through which the server reads them.
    const handOver = [user === 'root' ? '-chown root' : `-chown ${user}:${user}`, ...shared];
    const lines = ['-mkdir -p', ...handOver].map((verb) => `${dfs} ${verb} ${folder}`);
    return { host: server.name, run: lines.join(' && ') };
  });
}
