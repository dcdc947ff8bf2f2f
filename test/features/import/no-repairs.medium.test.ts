/** What would keep the real cluster from working stays, or leaves verdicts unknown. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { haKeys, imported, site, type Texts } from './support.ts';

const HDFS = { 'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash' }), workers: 'w1\nw2\n' };
const INCLUDES = { 'hdfs-site.xml': site({ 'dfs.hosts': '/etc/hadoop/allowed' }) };

test.each<[Texts, boolean]>([
  [{ 'hadoop-env.sh': 'export JAVA_HOME=/usr/lib/jvm/java\r\n' }, true],
  [{ 'hadoop-env.sh': 'export JAVA_HOME=$(which java)\n' }, false],
  [{ ...INCLUDES, allowed: 'w1\nw22\n' }, true],
  [{ ...INCLUDES, allowed: '10.0.0.1\n10.0.0.2\n' }, false],
])('%j leaves verdicts unknown: %s', async (files, isOpen) => {
  const { assumed } = await imported({ ...HDFS, ...files });
  expect(assumed.some(({ affects }) => !affects || affects.verdicts === 'services')).toBe(isOpen);
});

function pods(commands: Texts, keys: Readonly<Record<string, Texts>>): Texts {
  const env = Object.entries(keys).flatMap(([file, own]) =>
    Object.entries(own).map(([key, value]) => ({ name: `${file}-SITE.XML_${key}`, value })),
  );
  const manifests = Object.entries(commands).map(([name, command]) => {
    const containers = [{ image: 'apache/hadoop:3.3.6', args: command.split(' '), env }];
    return stringify({ kind: 'Pod', metadata: { name }, spec: { containers } });
  });
  return { 'all.yaml': manifests.join('---\n') };
}

test('the pods of a stock image get no id, shuffle or class path that their variables lack', async () => {
  const { core, hdfs } = haKeys();
  const { key } = await imported(
    pods(
      {
        ash: 'hdfs namenode',
        elm: 'hdfs namenode',
        rm: 'yarn resourcemanager',
        nm: 'yarn nodemanager',
      },
      {
        CORE: core,
        HDFS: { ...hdfs, 'dfs.ha.namenode.id': 'x' },
        YARN: { 'yarn.resourcemanager.hostname': 'rm' },
        MAPRED: { 'mapreduce.framework.name': 'yarn' },
      },
    ),
  );
  expect([
    key('elm', 'hdfs-site.xml', 'dfs.ha.namenode.id'),
    key('nm', 'yarn-site.xml', 'yarn.nodemanager.aux-services'),
    key('nm', 'mapred-site.xml', 'mapreduce.application.classpath'),
  ]).toEqual(['x', undefined, undefined]);
});

test.each([
  ['3.4.6', 'ash:2888:3888'],
  ['3.8.4', 'ash:2888:3888 '],
])('beside Hadoop 2, ZooKeeper %s gets a padded server line as %j', async (release, line) => {
  const { key } = await imported({
    'core-site.xml': HDFS['core-site.xml'],
    slaves: 'w1\n',
    'zoo.cfg': `dataDir=/opt/zookeeper-${release}/data\nclientPort=2181\nserver.1=ash:2888:3888 \n`,
  });
  expect(key('ash', 'zoo.cfg', 'server.1')).toBe(line);
});

const YARN = { 'yarn.resourcemanager.hostname': 'ash' };
const excluding = (path: string) => ({
  'yarn-site.xml': site({ ...YARN, 'yarn.resourcemanager.nodes.exclude-path': path }),
});
const SECURED = {
  'core-site.xml': site({
    'fs.defaultFS': 'hdfs://ash',
    'hadoop.security.authentication': 'kerberos',
  }),
  'hdfs-site.xml': site({ 'dfs.namenode.kerberos.principal': 'nn/_HOST@LAB' }),
  'krb5.conf': '[libdefaults]\ndefault_realm = LAB\n[realms]\nLAB = {\nkdc = ash\n}\n',
};
const WITH_ACL = {
  'core-site.xml': site({ ...haKeys().core, 'ha.zookeeper.acl': 'sasl:nn:rwcda' }),
  'hdfs-site.xml': site(haKeys().hdfs),
};

test.each<[string, Texts]>([
  ['keytabs', SECURED],
  ['block tokens', SECURED],
  ['log in to ZooKeeper', WITH_ACL],
  ['hbase.cluster.distributed', { 'hbase-site.xml': site({ 'hbase.zookeeper.quorum': 'ash' }) }],
  ['/etc/gone', excluding('/etc/gone')],
  ['conf/gone', excluding('conf/gone')],
])('what is filled in for %s is listed as a guess', async (words, files) => {
  const { assumed } = await imported({ ...HDFS, ...files });
  expect(assumed.find(({ why }) => why.includes(words))).toMatchObject({
    why: expect.stringMatching(/guess|assumed/),
    affects: { because: 'guess' },
  });
});

test.each([
  ['yarn.app.mapreduce.am.env=HADOOP_MAPRED_HOME=$HADOOP_HOME', false],
  ['mapreduce.cluster.local.dir=$HADOOP_HOME/local', true],
])(
  'in `apache/hadoop`, `%s` without a value leaves all verdicts unknown: %s',
  async (line, isOpen) => {
    const service = (command: string) => ({
      image: 'apache/hadoop:3',
      command,
      env_file: 'config',
    });
    const services = {
      ash: service('hdfs namenode'),
      rm: service('yarn resourcemanager'),
      nm: service('yarn nodemanager'),
    };
    const { assumed } = await imported({
      'compose.yaml': stringify({ services }),
      config: `CORE-SITE.XML_fs.defaultFS=hdfs://ash
YARN-SITE.XML_yarn.resourcemanager.hostname=rm
MAPRED-SITE.XML_mapreduce.framework.name=yarn
MAPRED-SITE.XML_${line}\n`,
    });
    expect(assumed.some(({ affects }) => !affects)).toBe(isOpen);
    expect(assumed.some(({ why }) => why.includes('`HADOOP_MAPRED_HOME` is empty'))).toBe(!isOpen);
  },
);
