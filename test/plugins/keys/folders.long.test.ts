/** Each key that names a folder meets another owner, no write permission, a file in its place, and no folder. */

import { expect, test } from 'vitest';
import type { KeyFolder } from '../../../core/plugin/keys/key-facts.ts';
import { builtInRegistry } from '../../support/built-in.ts';
import { play } from '../../support/play.ts';

const FOLDER = '/srv/tested';
const MANAGER = 'org.apache.hadoop.yarn.server.resourcemanager';
const JOB =
  'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar sleep -m 1 -r 0 -mt 1';
const ALLOW_JOBS = {
  host: 'm1',
  env: { HADOOP_USER_NAME: 'hdfs' },
  run: 'hdfs dfs -mkdir -p /tmp/hadoop-yarn/staging && hdfs dfs -chmod -R 777 /tmp',
};
const USERS = `export HDFS_NAMENODE_USER=hdfs HDFS_SECONDARYNAMENODE_USER=svc HDFS_DATANODE_USER=svc
export HDFS_JOURNALNODE_USER=svc\n`;

/** Keys that look like those of folders, but whose value no daemon opens by this key. */
const NOT_OPENED = ['hadoop.tmp.dir', 'dfs.namenode.shared.edits.dir'];

const HDFS = ['NameNode', 'DataNode'];
const YARN = [...HDFS, 'ResourceManager', 'NodeManager'];
const JOBS = [...YARN, 'JobHistoryServer'];
const ROLES: Readonly<Record<string, readonly string[]>> = {
  QuorumPeerMain: ['QuorumPeerMain'],
  NameNode: HDFS,
  DataNode: HDFS,
  SecondaryNameNode: [...HDFS, 'SecondaryNameNode'],
  JournalNode: [...HDFS, 'JournalNode'],
  ResourceManager: YARN,
  NodeManager: YARN,
  JobHistoryServer: JOBS,
  clients: JOBS,
  HMaster: ['QuorumPeerMain', ...HDFS, 'HMaster', 'HRegionServer'],
};

/** What makes a daemon use the key. */
const SWITCHES: Readonly<Record<string, object>> = {
  'yarn.nodemanager.recovery.dir': {
    'yarn.nodemanager.recovery.enabled': true,
    'yarn.nodemanager.address': '0.0.0.0:8041',
  },
  'yarn.nodemanager.remote-app-log-dir': { 'yarn.log-aggregation-enable': true },
  'yarn.resourcemanager.fs.state-store.uri': {
    'yarn.resourcemanager.recovery.enabled': true,
    'yarn.resourcemanager.store.class': `${MANAGER}.recovery.FileSystemRMStateStore`,
  },
  'mapreduce.jobhistory.done-dir': { 'mapreduce.jobhistory.move.interval-ms': 5_000 },
};

const registry = await builtInRegistry();
const KEYS = [...registry.configurationFiles].flatMap(([file, { definition }]) =>
  Object.entries(definition.keys)
    .filter(([key]) => !key.endsWith('.*'))
    .map(([key, { facts }]) => ({ file, key, folder: facts?.folder })),
);
const FOLDER_KEYS = KEYS.flatMap(({ folder, ...rest }) => (folder ? [{ ...rest, folder }] : []));

test('every key that names a folder says who opens it', () => {
  const untyped = KEYS.filter(({ key, folder }) => !folder && /dirs?$/i.test(key));
  expect(untyped.map(({ key }) => key).sort()).toEqual(NOT_OPENED.toSorted());
});

test.each(FOLDER_KEYS)('$key: $folder.ifUnusable', async ({ file, key, folder }) => {
  const value = key === 'hbase.rootdir' ? `hdfs://${FOLDER}` : FOLDER;
  const shell = (...commands: string[]) => inFileSystem(folder, commands);
  const user = userOf(folder);
  const damages = {
    owner: [shell(`chown -R other:other ${FOLDER}`), shell(`chown -R ${user} ${FOLDER}`)],
    'read-only': [shell(`chmod -R a-w ${FOLDER}`), shell(`chmod -R u+w ${FOLDER}`)],
    file: [
      shell(`mv ${FOLDER} /srv/kept`, `touch ${FOLDER}`, `chown ${user} ${FOLDER}`),
      shell(`rm ${FOLDER}`, `mv /srv/kept ${FOLDER}`),
    ],
    missing: [shell(`rm -r ${FOLDER}`)],
  };
  // A master finds no `hbase:meta` where ZooKeeper says that there is one.
  const mayBeMissing = !folder.mustExist && key !== 'hbase.rootdir';
  const timeline = Object.entries(damages).flatMap(([name, [damage, ...repair]]) => [
    ...stop(folder),
    { ...damage, name },
    ...start(folder),
    ...outcome(folder, name === 'missing' && mayBeMissing),
    ...repair,
  ]);
  const prepare = shell(
    `mkdir -p ${FOLDER}`,
    'chmod 777 /srv',
    `chown -R ${user} ${FOLDER}`,
    `chmod 755 ${FOLDER}`,
  );
  const cluster = clusterOf(folder.openedBy, { [file]: { [key]: value } });
  const switches = key in SWITCHES ? [{ configure: file, host: 'm1', set: SWITCHES[key] }] : [];
  const jobs = ROLES[folder.openedBy]!.includes('NodeManager') ? [ALLOW_JOBS] : [];
  const first = [{ host: 'm1', run: 'useradd other; useradd zk' }, ...jobs, prepare, ...switches];
  (await play({ cluster, timeline: [...first, ...timeline] })).expectPassed();
});

test('a NodeManager runs jobs in its other folders, unless too few are good', async () => {
  const folders = '/srv/a/1,/srv/a/2';
  const site = {
    'yarn.nodemanager.local-dirs': folders,
    'yarn.nodemanager.log-dirs': '/srv/a/3,/srv/a/4',
  };
  const needed = { 'yarn.nodemanager.disk-health-checker.min-healthy-disks': 0.6 };
  const run = await play({
    cluster: clusterOf('NodeManager', { 'yarn-site.xml': site }),
    timeline: [
      ALLOW_JOBS,
      { host: 'm1', run: 'chown root /srv/a/1 /srv/a/3' },
      { wait: '130s' },
      { host: 'm1', run: JOB },
      { configure: 'yarn-site.xml', host: 'm1', set: needed },
      { fault: 'restart', process: 'NodeManager' },
      { wait: '20s' },
      nodeIs('UNHEALTHY'),
    ],
  });
  run.expectPassed();
});

test('a DataNode restores the mode of its own folder, and leaves out that of another user', async () => {
  const site = { 'dfs.datanode.data.dir': '/a,/b', 'dfs.datanode.failed.volumes.tolerated': 1 };
  const run = await play({
    cluster: clusterOf('DataNode', { 'hdfs-site.xml': site }),
    timeline: [
      { host: 'm1', run: 'rm /a/in_use.lock; chown root /a; chmod 777 /a; chmod 500 /b' },
      { fault: 'restart', process: 'DataNode' },
      { wait: '20s' },
      { host: 'm1', run: 'ls /a /b | grep -c in_use.lock', expect: '1' },
    ],
  });
  run.expectPassed();
});

function clusterOf(role: string, conf: object) {
  const roles = ROLES[role]!;
  const hasYarn = roles.includes('NodeManager');
  return {
    hosts: { m1: { roles }, ...(role === 'JournalNode' && { m2: { roles: ['NameNode'] } }) },
    conf: {
      ...(roles.includes('NameNode') && { 'hadoop-env.sh': USERS }),
      ...(hasYarn && { 'yarn-env.sh': 'export YARN_NODEMANAGER_USER=svc\n' }),
      ...conf,
    },
  };
}

/** None of these users may do everything: on a host that is root, and in HDFS it is `hdfs`. */
function userOf({ openedBy, place }: KeyFolder): string {
  if (place === 'cluster') return openedBy === 'NodeManager' ? 'svc' : 'root';
  return { NameNode: 'hdfs', QuorumPeerMain: 'zk' }[openedBy] ?? 'svc';
}

function inFileSystem({ place }: KeyFolder, commands: readonly string[]) {
  const prefix = place === 'cluster' ? 'HADOOP_USER_NAME=hdfs hdfs dfs -' : '';
  return { host: 'm1', run: commands.map((command) => prefix + command).join(' && ') };
}

function stop({ openedBy }: KeyFolder): object[] {
  if (openedBy === 'clients') return [];
  return [{ fault: 'stop', process: openedBy, host: 'm1', 'if possible': true }, { wait: '45s' }];
}

function start({ openedBy }: KeyFolder): object[] {
  const asUser =
    'chown -R zk /root/zookeeper-*/data /root/zookeeper-*/logs; su zk -c "$(which zkServer.sh) start"';
  const step =
    openedBy === 'QuorumPeerMain' ? { host: 'm1', run: asUser, exit: 'any' } : { heal: 'daemons' };
  return [step, { wait: '60s' }];
}

function nodeIs(state: string) {
  return { host: 'm1', run: `yarn node -list -states ${state} | grep -c ${state}`, expect: '1' };
}

function outcome({ openedBy, ifUnusable }: KeyFolder, works: boolean): object[] {
  const is = (state: string) => ({ expect: { process: openedBy, host: 'm1', is: state } });
  switch (ifUnusable) {
    case 'ends':
    case 'volume-fails':
      return [is(works ? 'running' : 'gone')];
    case 'unhealthy':
      return [nodeIs(works ? 'RUNNING' : 'UNHEALTHY')];
    case 'jobs-fail':
      return [
        {
          host: 'm1',
          run: `${JOB} && echo passed || echo failed`,
          expect: { stdout: works ? 'passed' : 'failed' },
        },
      ];
    case 'files-stay': {
      const arrived = `HADOOP_USER_NAME=hdfs hdfs dfs -ls -R ${FOLDER} | grep -qE 'job_|application_'`;
      return [
        { host: 'm1', run: JOB },
        { wait: '30s' },
        is('running'),
        { host: 'm1', run: arrived, exit: works ? 0 : 1 },
      ];
    }
  }
}
