/** Installs HBase's files on hosts, and lists the commands with which a user would start HBase. */

import {
  type ClusterPlan,
  type FileTree,
  type HostPlan,
  programHeader,
} from '../../core/plugin/index.ts';
import { asAccount } from '../../core/plugin/internal.ts';
import {
  absentScriptFiles,
  hostsOf,
  hostsWith,
  JAVA_HOME,
  plannedKeys,
  runOnEach,
  userOfPrincipal,
} from '../hadoop-common/api.ts';
import { asSuperuser, homeDirectorySteps, isSecured, superuserOf } from '../hdfs-ha/api.ts';
import { assignmentsOf, directoriesOwnedBy } from '../linux/api.ts';
import { ABSENT_SCRIPTS } from './absent.ts';
import { HBASE_CONF_DIR, HBASE_FILES, HBASE_HOME, HBASE_VERSION } from './conf/places.ts';

const SCRIPTS = [
  'hbase',
  'hbase-daemon.sh',
  'hbase-daemons.sh',
  'start-hbase.sh',
  'stop-hbase.sh',
  'graceful_stop.sh',
  'rolling-restart.sh',
];

const SITE = '<?xml version="1.0"?>\n<configuration>\n</configuration>\n';

const ENV = `export JAVA_HOME=${JAVA_HOME}
# ZooKeeper runs by itself here. HBase can start one, which is not modelled.
export HBASE_MANAGES_ZK=false
`;

const PROFILE = `export HBASE_HOME=${HBASE_HOME}
export PATH=$PATH:$HBASE_HOME/bin
`;

function filesOf(root: string): FileTree {
  const scripts = SCRIPTS.map((name) => {
    const text = `${programHeader(name)}\n# This file stands for the script of Apache HBase ${HBASE_VERSION}.\n`;
    return [`${root}/bin/${name}`, { text, executable: true }] as const;
  });
  const absent = Object.entries(absentScriptFiles(ABSENT_SCRIPTS));
  return {
    ...Object.fromEntries(scripts),
    ...Object.fromEntries(absent.map(([path, file]) => [`${root}/${path}`, file])),
    [`${root}/conf/hbase-site.xml`]: SITE,
    [`${root}/conf/hbase-env.sh`]: ENV,
    [`${root}/conf/regionservers`]: 'localhost\n',
  };
}

export const archives = {
  [`hbase-${HBASE_VERSION}-hadoop3-bin.tar.gz`]: filesOf(`hbase-${HBASE_VERSION}`),
};

/** The installation, with a `regionservers` file that lists all hosts with that role. */
export function configured(host: HostPlan, cluster: ClusterPlan): FileTree {
  const servers = hostsOf(cluster, 'HRegionServer');
  return {
    ...filesOf(HBASE_HOME),
    '/etc/profile.d/hbase.sh': PROFILE,
    [`${HBASE_CONF_DIR}/regionservers`]: servers.map((name) => `${name}\n`).join(''),
    ...(host.hasServiceAccounts && accountDirectories(host)),
  };
}

function accountDirectories(host: HostPlan): FileTree {
  const variables = new Map(assignmentsOf(host));
  const named = ['HBASE_LOG_DIR', 'HBASE_PID_DIR'].flatMap((name) => variables.get(name) ?? []);
  return directoriesOwnedBy('hbase', [`${HBASE_HOME}/logs`, ...named]);
}

/** Returns the steps that create `hbase.rootdir` for the masters if another user owns HDFS. */
function createRootDirSteps(cluster: ClusterPlan, master: HostPlan): readonly unknown[] {
  const keys = plannedKeys(master, HBASE_FILES);
  const folder = keys.get('hbase.rootdir') ?? '';
  if (!folder.startsWith('hdfs:')) return [];
  const principal = keys.get('hbase.master.kerberos.principal');

  const commands = (user: string) => [
    `hdfs dfs -mkdir -p ${folder}`,
    `hdfs dfs -chown ${user} ${folder}`,
  ];

  if (principal !== undefined && isSecured(cluster)) {
    return [
      {
        host: master.name,
        run: asSuperuser(master, commands(userOfPrincipal(master, principal, HBASE_FILES))),
      },
    ];
  }

  const superuser = superuserOf(cluster);
  const owner = master.hasServiceAccounts ? 'hbase' : 'root';
  if (superuser === owner) return [];

  const made = commands(owner).map((command) => `HADOOP_USER_NAME=${superuser} ${command}`);
  return [{ host: master.name, run: made.join(' && ') }];
}

/**
 * Starts the first master of each cluster, then everything else, and waits until they are ready.
 * HBase clusters that share a ZooKeeper ensemble are told apart by `zookeeper.znode.parent`.
 */
export function running(cluster: ClusterPlan): readonly unknown[] {
  const masters = hostsWith('HMaster', cluster);
  if (masters.length === 0) return [];

  const parentOf = (host: HostPlan) => plannedKeys(host, HBASE_FILES).get('zookeeper.znode.parent');
  const isFirst = (host: HostPlan) =>
    masters.find((master) => parentOf(master) === parentOf(host)) === host;
  const first = masters.filter(isFirst).map(({ name }) => name);
  const backups = hostsOf(cluster, 'HMaster').filter((name) => !first.includes(name));
  const servers = hostsOf(cluster, 'HRegionServer');
  const start = (daemon: string) => asAccount(cluster, 'hbase', `hbase-daemon.sh start ${daemon}`);

  return [
    ...homeDirectorySteps(cluster, 'hbase'),
    ...createRootDirSteps(cluster, masters[0]!),
    ...runOnEach(first, start('master')),
    ...runOnEach(servers, start('regionserver')),
    ...runOnEach(backups, start('master --backup')),
    {
      expect: [
        { count: 'active HMaster', is: first.length },
        { count: 'backup HMaster', is: backups.length },
        { count: 'online HRegionServer', is: servers.length },
      ],
      within: '120s',
    },
  ];
}
