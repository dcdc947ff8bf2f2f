/** Imported clusters start as the real ones do, with the folders, accounts and spellings of their owners. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { quorate } from '../../support/cli.ts';
import { folderWith, haKeys, site, type Texts } from './support.ts';

async function runImported(texts: Texts, scenario: object) {
  const folder = folderWith(
    Object.fromEntries(Object.entries(texts).map(([path, text]) => [`etc/${path}`, text])),
  );
  expect(await quorate(['init', '--conf', 'etc'], {}, folder)).toMatchObject({ code: 0 });
  writeFileSync(
    join(folder, 'probe.yaml'),
    stringify({ name: 'probe', cluster: './cluster.yaml', ...scenario }),
  );
  return quorate(['run', 'probe.yaml'], {}, folder);
}

async function played(texts: Texts, scenario: object): Promise<string> {
  const { code, stdout, stderr } = await runImported(texts, scenario);
  return code === 0 ? 'passed' : stdout + stderr;
}

const HDFS = { 'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:9000' }), workers: 'w1\n' };
const counted = (count: string, is = 1) => ({ timeline: [{ expect: { count, is } }] });

test('with any JDK, folders behind variables, and accounts in one line', async () => {
  const env = `JAVA_HOME=/opt/zulu8; BASE=/srv/data
export JAVA_HOME HDFS_NAMENODE_USER="names" HDFS_DATANODE_USER=\${WHO:-blocks}
export HADOOP_LOG_DIR=$BASE/logs/$USER HADOOP_PID_DIR=/run/grid
`;
  const timeline = [{ host: 'w1', run: 'ls /srv/data/logs', expect: 'blocks' }];
  expect(await played({ ...HDFS, 'hadoop-env.sh': env }, { timeline })).toBe('passed');
});

test('with a script that searches for Java, `False`, and a nameservice without an address', async () => {
  const texts = {
    ...HDFS,
    'hadoop-env.sh': 'export JAVA_HOME=$(/usr/libexec/java_home -v 1.8)\n',
    'hdfs-site.xml': site({ 'dfs.nameservices': 'lake', 'dfs.permissions.enabled': ' False' }),
  };
  const timeline = [{ host: 'client', run: 'HADOOP_USER_NAME=guest hdfs dfs -mkdir /mine' }];
  expect(await played(texts, { timeline })).toBe('passed');
});

test.each([
  ['of Hadoop 2, with the fair scheduler', 'slaves', {}],
  [
    'that name the folder of the real hosts',
    'workers',
    { 'yarn.app.mapreduce.am.env': 'HADOOP_MAPRED_HOME=/grid/hadoop' },
  ],
])('jobs succeed with files %s', async (_title, list, mapred) => {
  const texts = {
    'core-site.xml': HDFS['core-site.xml'],
    [list]: 'w1 w2\n',
    'mapred-site.xml': site({ 'mapreduce.framework.name': 'yarn', ...mapred }),
    'yarn-site.xml': site({
      'yarn.resourcemanager.hostname': 'ash',
      'yarn.nodemanager.aux-services': 'mapreduce_shuffle',
      'yarn.resourcemanager.scheduler.class':
        'org.apache.hadoop.yarn.server.resourcemanager.scheduler.fair.FairScheduler',
    }),
  };
  const scenario = {
    workloads: { jobs: { workload: 'yarn-ha/jobs', host: 'client' } },
    timeline: [{ wait: '5s' }],
    eventually: [
      { measure: 'jobs.failed', is: 0 },
      { measure: 'jobs.acknowledged', is: 'at least 1' },
    ],
  };
  expect(await played(texts, scenario)).toBe('passed');
});

test('a nameservice takes the port 8020, and no other', async () => {
  const texts = {
    'core-site.xml': site(haKeys().core),
    'hdfs-site.xml': site(haKeys().hdfs),
    workers: 'oak\n',
  };
  const timeline = [
    { host: 'client', run: 'hdfs dfs -mkdir hdfs://lake:8020/a' },
    {
      host: 'client',
      run: 'hdfs dfs -ls hdfs://lake:9000/ 2>&1 | grep -c "does not use port information"',
      expect: '1',
    },
  ];
  expect(await played(texts, { timeline })).toBe('passed');
});

test('the files of clients of a secured cluster get keytabs, and no note about jsvc', async () => {
  const texts = {
    'krb5.conf': '[libdefaults]\ndefault_realm = LAKE\n[realms]\nLAKE = {\nkdc = keys:88\n}\n',
    'core-site.xml': site({
      'fs.defaultFS': 'hdfs://ash',
      'hadoop.security.authentication': 'kerberos',
    }),
    'hdfs-site.xml': site({ 'dfs.namenode.kerberos.principal': 'nn/_HOST@LAKE' }),
  };

  const { code, stdout, stderr } = await runImported(texts, counted('serving DataNode'));
  expect(code).toBe(0);
  expect(stdout + stderr).not.toContain('jsvc');
});

test('ZooKeeper finds a relative `dataDir`', async () => {
  const zooCfg =
    'tickTime=2000\ninitLimit=5\nsyncLimit=2\nclientPort=2181\ndataDir=../zk\nserver.1=a:2888:3888\nserver.2=b:2888:3888\n';
  expect(await played({ 'zoo.cfg': zooCfg }, counted('leader QuorumPeerMain'))).toBe('passed');
});

test('containers of ZooKeeper that know nothing of each other each stand alone', async () => {
  const services = { a: { image: 'zookeeper' }, b: { image: 'zookeeper' } };
  expect(
    await played(
      { 'compose.yml': stringify({ services }) },
      counted('standalone QuorumPeerMain', 2),
    ),
  ).toBe('passed');
});

test('clients find servers whose ports are in their lines', async () => {
  const zooCfg =
    'initLimit=5\nsyncLimit=2\ndataDir=/zk\nserver.1=a:2888:3888;2191\nserver.2=b:2888:3888;2192\n';
  const scenario = {
    workloads: { counters: { workload: 'zookeeper/counters', host: 'client' } },
    timeline: [{ wait: '2s' }],
    eventually: [{ measure: 'counters.acknowledged', is: 'at least 1' }],
  };
  expect(await played({ 'zoo.cfg': zooCfg }, scenario)).toBe('passed');
});

test('the history server gets its folders where HDFS belongs to another account', async () => {
  const texts = {
    ...HDFS,
    'hadoop-env.sh': 'export JAVA_HOME=/opt/jdk HDFS_NAMENODE_USER=hdfs\n',
    'yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'ash' }),
    'mapred-site.xml': site({
      'mapreduce.jobhistory.address': 'ash:10020',
      'mapreduce.jobhistory.done-dir': '/history/done',
      'mapreduce.jobhistory.intermediate-done-dir': '/history/new',
    }),
  };
  expect(await played(texts, counted('JobHistoryServer'))).toBe('passed');
});

test('with a JAAS file at its real path, whose passwords reach no saved row', async () => {
  const folder = folderWith({
    'etc/zookeeper.properties': 'dataDir=/data\nclientPort=2181\n',
    'etc/java.env': 'SERVER_JVMFLAGS=-Djava.security.auth.login.config=/srv/zk/logins\n',
    'etc/logins':
      'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="plum" pin="pear"; };\n',
  });
  const flags = ['--only', 'is killed', '--no-advice', '--wait', '2m', '--json', '--out', 'rows'];
  const { stdout } = await quorate(['assess', 'etc', ...flags], {}, folder);
  expect(JSON.parse(stdout)).toMatchObject({ broken: [], withoutFault: { holds: true } });
  expect(readFileSync(join(folder, 'rows/conf/srv/zk/logins'), 'utf8')).not.toMatch(/plum|pear/);
});

test('with lists of hosts in the folder of a packaged installation', async () => {
  const texts = {
    ...HDFS,
    workers: 'w1\nw2\n',
    'hdfs-site.xml': site({
      'dfs.hosts': '/etc/hadoop/conf/allowed',
      'dfs.hosts.exclude': '/etc/hadoop/conf/retired',
    }),
    allowed: '192.0.2.1\n192.0.2.2\n',
    retired: 'w2\n',
    'hadoop-env.sh': 'export HADOOP_CONF_DIR=/etc/hadoop/conf\n',
  };
  const timeline = [{ host: 'ash', run: 'cat /etc/hadoop/conf/retired', expect: 'w2' }];
  expect(await played(texts, { timeline })).toBe('passed');
});

test("with HBase's own key for the port of ZooKeeper, and without a warning about it", async () => {
  const folder = folderWith({
    'etc/core-site.xml': HDFS['core-site.xml'],
    'etc/hbase-site.xml': site({
      'hbase.rootdir': 'hdfs://ash:9000/hbase',
      'hbase.zookeeper.quorum': 'ash',
      'hbase.zookeeper.property.clientPort': '2222',
    }),
  });
  await quorate(['init', '--conf', 'etc'], {}, folder);
  const { code, stdout, stderr } = await quorate(['validate', 'cluster.yaml'], {}, folder);
  expect([code, stdout + stderr]).toEqual([0, expect.not.stringContaining('nothing listens at')]);
});

test("with the files of a secured cluster's clients, and a KDC on another port", async () => {
  const texts = {
    'core-site.xml': site({
      'fs.defaultFS': 'hdfs://ash',
      'hadoop.security.authentication': 'kerberos',
    }),
    'yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'ash' }),
    'mapred-site.xml': site({ 'mapreduce.jobhistory.address': 'ash:10020' }),
    'krb5.conf': '[libdefaults]\ndefault_realm = R\n[realms]\nR = {\nkdc = elm:7088\n}\n',
  };
  const timeline = [{ host: 'ash', run: 'jps | grep JobHistoryServer' }];
  expect(await played(texts, { timeline })).toBe('passed');
});
