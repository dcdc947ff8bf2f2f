/** Installs Hadoop on hosts. Stage `bare` has a JDK and the unpacked archive; `configured` adds default settings. */

import {
  type ClusterPlan,
  type FileTree,
  type HostPlan,
  programHeader,
} from '../../core/plugin/index.ts';
import {
  baseImage,
  formatPrivateKey,
  formatPublicKey,
  INSTALLED_KEY,
  isPlainPath,
  resolvePath,
} from '../linux/api.ts';
import {
  assignmentsOf,
  dirname,
  homeFolderAliases,
  serviceUsersInScripts,
} from '../zookeeper/api.ts';
import { ABSENT_SCRIPTS } from './absent.ts';
import { jarFile, SOURCED_SCRIPT, scriptFiles, underHadoopHome } from './archive.ts';
import { HADOOP_CONF_DIR, HADOOP_HOME } from './conf/places.ts';
import { readList } from './conf/values.ts';
import { JAVA_HOME } from './daemon/version.ts';
import { daemonUserOf, userLines } from './daemon-users.ts';
import { absentScriptFiles } from './scripts/absent-scripts.ts';
import { EMPTY_SITE_XML, HADOOP_ENV, LOG4J } from './shipped-conf.ts';

const PROFILE = `export JAVA_HOME=${JAVA_HOME}
export HADOOP_HOME=${HADOOP_HOME}
export PATH=$PATH:$JAVA_HOME/bin:$HADOOP_HOME/bin:$HADOOP_HOME/sbin
`;

const FOLDER_KEYS = /\.((local|log)-dirs|dirs?)$/;
const STORAGE_TYPE_AND_SCHEME = /^(\[\w+\])?(file:(\/\/)?)?/;
const FROM_FIRST_VARIABLE = /\/?[^/]*[$`].*/;

export const FILES: FileTree = {
  'LICENSE.txt': 'Apache License, Version 2.0: http://www.apache.org/licenses/LICENSE-2.0\n',
  'NOTICE.txt': 'Apache Hadoop is a project of The Apache Software Foundation.\n',
  'README.txt': 'The files of this installation are modelled by Quorate.\n',
  ...scriptFiles('hadoop'),
  ...absentScriptFiles(ABSENT_SCRIPTS),
  'libexec/hadoop-functions.sh': SOURCED_SCRIPT,
  'etc/hadoop/core-site.xml': EMPTY_SITE_XML,
  'etc/hadoop/hadoop-env.sh': HADOOP_ENV,
  'etc/hadoop/log4j.properties': LOG4J,
  'etc/hadoop/workers': 'localhost\n',
  [jarFile('common/hadoop-common')]: '',
};

export function bareImage(): FileTree {
  return {
    ...underHadoopHome(FILES),
    [`${JAVA_HOME}/bin/java`]: { text: `${programHeader('java')}\n`, executable: true },
    '/etc/environment': `JAVA_HOME=${JAVA_HOME}\n`,
    '/etc/profile.d/hadoop.sh': PROFILE,
  };
}

/**
 * Default `workers` and `hadoop-env.sh`.
 * @param workerRole the role whose hosts `workers` lists. If no host has the role, all hosts are listed
 * @param users `HDFS_NAMENODE_USER` and similar variables
 */
export function defaultConfFiles(
  host: HostPlan,
  cluster: ClusterPlan,
  workerRole: string,
  users: readonly string[],
): FileTree {
  const workers = hostsOf(cluster, workerRole);
  const names = workers.length > 0 ? workers : cluster.hosts.map(({ name }) => name);
  return {
    [`${HADOOP_CONF_DIR}/hadoop-env.sh`]: `${HADOOP_ENV}\nexport JAVA_HOME=${JAVA_HOME}\n${userLines(host, users)}`,
    [`${HADOOP_CONF_DIR}/workers`]: `${names.join('\n')}\n`,
  };
}

/**
 * The folders that an administrator creates if daemons do not run as root: the log and pid folders,
 * and the parents of the storage folders in the site files.
 */
function serviceFolders(host: HostPlan, installations: readonly string[]): FileTree {
  const namesOnlyRoot = serviceUsersInScripts(host).every((user) => user === 'root');
  if (namesOnlyRoot && !host.hasServiceAccounts) return {};

  // A DataNode sets the mode of its folders. So it must own them, and others can create nothing in them.
  const volumes = foldersInKeys(host, /^dfs\.datanode\.data\.dir$/);
  const owner = daemonUserOf(host, 'HDFS_DATANODE_USER');

  const paths = [
    `${HADOOP_HOME}/logs`,
    ...foldersInKeys(host, FOLDER_KEYS).flatMap((path) => foldersToPrepare(path, volumes)),
    // The daemons of all users keep their default folders here, unless the path has the user's name.
    ...foldersInKeys(host, /^hadoop\.tmp\.dir$/).filter(isPlainPath),
    ...logAndPidFolders(host),
  ].map((path) => inSimulatedInstallation(path, installations));

  const shared = { directory: true, shared: true } as const;
  return Object.fromEntries(
    paths.map((path) => [path, volumes.includes(path) ? { ...shared, owner } : shared]),
  );
}

function foldersInKeys({ conf }: HostPlan, keyPattern: RegExp): string[] {
  return Object.values(conf)
    .flatMap(({ keys }) => Object.entries(keys))
    .filter(([key]) => keyPattern.test(key))
    .flatMap(([, value]) => readList(value))
    .map((location) => location.replace(STORAGE_TYPE_AND_SCHEME, ''));
}

/** A daemon creates a storage folder itself, wherever it can be allowed to write to the parent. */
function foldersToPrepare(path: string, volumes: readonly string[]): string[] {
  if (!path.startsWith('/')) return [];

  const parent = dirname(path);
  if (parent === '/') return [path];
  return volumes.includes(parent) ? [parent, path] : [parent];
}

/** Cuts a path such as `/var/log/hadoop/$USER` at its first variable: daemons create the rest themselves. */
function logAndPidFolders(host: HostPlan): string[] {
  return assignmentsOf(host)
    .filter(([name]) => /_(LOG|PID)_DIR$/.test(name))
    .map(([, value]) => value.replace(/^\$\{?HADOOP_HOME\}?/, HADOOP_HOME))
    .map((path) => path.replace(FROM_FIRST_VARIABLE, ''))
    .filter((path) => /^\/./.test(path));
}

function inSimulatedInstallation(path: string, installations: readonly string[]): string {
  const home = installations.find((folder) => `${path}/`.startsWith(`${folder}/`));
  return home === undefined ? path : HADOOP_HOME + path.slice(home.length);
}

/** Links the installation to the paths that the cluster's scripts use, and creates its service folders. */
export function configured(host: HostPlan): FileTree {
  const variables = ['HOME', 'PREFIX', 'COMMON_HOME', 'HDFS_HOME', 'YARN_HOME', 'MAPRED_HOME'];
  const homes = Object.fromEntries(variables.map((name) => [`HADOOP_${name}`, HADOOP_HOME]));
  const named = homeFolderAliases(host, { ...homes, HADOOP_CONF_DIR });
  const installations = Object.keys(homeFolderAliases(host, homes));
  return {
    ...serviceFolders(host, installations),
    ...named,
    ...fencingKeys(host),
    ...(!named['/etc/hadoop'] && packageConf(host)),
  };
}

const PUBLIC_KEY_FILE = /(\.pub|\/(authorized_keys|known_hosts)2?)$/;

/**
 * Copies the host's ssh key to each path in `dfs.ha.fencing.ssh.private-key-files`. A wrong path must stay wrong,
 * so the host's own files are left alone, and a name that OpenSSH gives to public keys gets the public key.
 */
function fencingKeys(host: HostPlan): FileTree {
  const users = serviceUsersInScripts(host);
  const lists = Object.values(host.conf).map(
    ({ keys }) => keys['dfs.ha.fencing.ssh.private-key-files'] ?? '',
  );
  const paths = lists
    .flatMap(readList)
    .filter(isPlainPath)
    .map((path) => resolvePath('/', path));
  if (paths.length === 0) return {};

  const existing = baseImage(host, [], [], users);
  const missing = paths.filter((path) => !(path in existing));

  return Object.fromEntries(
    missing.map((path) => {
      if (PUBLIC_KEY_FILE.test(path)) return [path, formatPublicKey(INSTALLED_KEY)];

      // A key in a home directory belongs to that user. Elsewhere the owner is unknown, so all may read it.
      const user = /^\/(?:home\/([^/]+)|root)\//.exec(path);
      const owner = user?.[1] ?? 'root';
      const isSecret = user && (owner === 'root' || users.includes(owner));

      return [
        path,
        { text: formatPrivateKey(INSTALLED_KEY), ...(isSecret && { owner, mode: 0o600 }) },
      ];
    }),
  );
}

/** Links `/etc/hadoop/conf`, the folder of packaged installations, if a site file refers to it. */
function packageConf({ conf }: HostPlan): FileTree {
  const folder = '/etc/hadoop/conf';
  const values = Object.values(conf).flatMap(({ keys }) => Object.values(keys));
  const isNamed = values.some((value) => value.includes(`${folder}/`));
  return isNamed ? { [folder]: { sameAs: HADOOP_CONF_DIR } } : {};
}

/** Steps in the scenario language. */
export type Steps = readonly unknown[];

export function hostsOf({ hosts }: Pick<ClusterPlan, 'hosts'>, role: string): string[] {
  return hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
}

/** Up to this many hosts run a command one after another, as an operator would; more run it in parallel. */
const MAX_SEQUENTIAL_HOSTS = 20;

export function runOnEach(host: readonly string[], run: string): Steps {
  if (host.length === 0) return [];
  return [{ host, run, ...(host.length > MAX_SEQUENTIAL_HOSTS && { 'at once': true }) }];
}
