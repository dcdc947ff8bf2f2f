/** Imports of Docker Compose: its rules for variables, and the images of ZooKeeper, Hadoop and HBase. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Compose

import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { interpolate } from '../../../../features/compose/variables.ts';
import { haKeys, imported, refused, site } from '../support.ts';

const compose = (services: object) => ({ 'compose.yaml': stringify({ services }) });
const HDFS = 'hdfs-site.xml';

const STACK = {
  '.env': 'BEAT=7 # seconds\nTAG=3.3.6\n',
  'hadoop.env': `# HDFS-SITE.XML_dfs.blocksize=1m
CORE-SITE.XML_fs.defaultFS="hdfs://names:8020"\r
HDFS-SITE.XML_dfs.replication=1 # few
HDFS-SITE.XML_dfs.heartbeat.interval=\${BEAT}
`,
  'old.env': 'HDFS-SITE.XML_dfs.blocksize=2m\n',
  'compose.yaml': `x-hadoop: &hadoop
  image: apache/hadoop:\${TAG}
  env_file: hadoop.env
services:
  names:
    <<: *hadoop
    command: hdfs namenode
    environment:
      - HDFS-SITE.XML_dfs.replication=\${COPIES:-2}
  blocks:
    <<: *hadoop
    command: [hdfs, datanode]
    deploy: { replicas: 2 }
  debug: { <<: *hadoop, command: hdfs datanode, profiles: [debug] }
  web: { image: nginx, environment: [5, null], command: }
  later:
`,
};

describe('variables', () => {
  test('each service has its own, and `environment` wins over `env_file`', async () => {
    const { key, placed, assumptions } = await imported(STACK);
    expect(placed).toEqual({ names: 'NameNode', 'blocks-1': 'DataNode', 'blocks-2': 'DataNode' });
    expect(['names', 'blocks-2'].map((host) => key(host, HDFS, 'dfs.replication'))).toEqual([
      '2',
      '1',
    ]);
    expect(key('names', HDFS, 'dfs.heartbeat.interval')).toBe('7');
    expect(key('names', HDFS, 'dfs.blocksize')).toBeUndefined();
    expect(assumptions).toEqual([
      expect.stringContaining('The cluster runs Hadoop 3.3.6'),
      expect.stringContaining('No active profile has `debug`'),
      expect.stringContaining('omitted: `web`'),
    ]);
  });

  test('an override and `extends` change a service', async () => {
    const services = {
      more: { extends: { file: 'compose.yaml', service: 'blocks' }, deploy: { replicas: 1 } },
      names: { environment: { 'HDFS-SITE.XML_dfs.replication': 5 } },
    };
    const { key, placed } = await imported({
      ...STACK,
      'compose.override.yaml': stringify({ services }),
    });
    expect([placed.more, key('names', HDFS, 'dfs.replication')]).toEqual(['DataNode', '5']);
  });

  test.each([
    ['$A-$B', 'a-'],
    ['${EMPTY:-x}${EMPTY-y}${B-z}', 'xz'],
    ['${B:-${A:+set}}', 'set'],
    ['$$A $1 ${', '$A $1 ${'],
  ])('%s is %s', (text, value) => {
    expect(
      interpolate(
        text,
        (name) => ({ A: 'a', EMPTY: '' })[name],
        () => {},
      ),
    ).toBe(value);
  });

  test('any text stays as it is if its dollars are doubled', () => {
    let state = 24;
    const next = (below: number) => {
      state = (state * 48_271) % 2_147_483_647;
      return state % below;
    };
    for (let round = 0; round < 500; round++) {
      const text = Array.from({ length: next(12) }, () => '${}:-?+A '[next(9)]).join('');
      expect(() =>
        interpolate(
          text,
          () => undefined,
          () => {},
        ),
      ).not.toThrow();
      expect(
        interpolate(
          text.replaceAll('$', '$$$$'),
          () => 'x',
          () => {},
        ),
      ).toBe(text);
    }
  });

  test('a wrong value, a required variable and broken YAML are shown where they are written', async () => {
    expect(await refused({ ...STACK, '.env': 'BEAT=often\n' })).toEqual([
      'hadoop.env:4 language/bad-form',
    ]);
    const needing = STACK['compose.yaml'].replace(':-2', ':?');
    expect(await refused({ ...STACK, 'compose.yaml': needing })).toEqual([
      'compose.yaml:9 import/unset-variable',
    ]);
    expect(await refused({ 'compose.yaml': 'services:\n  a: 1\n   b: 2\n' })).toEqual([
      'compose.yaml:2 import/syntax',
    ]);
  });

  test('a patch changes the variable that counts for each service', async () => {
    const { patched } = await imported(STACK);
    expect(
      patched(
        { file: HDFS, key: 'dfs.replication', value: '3' },
        { file: 'core-site.xml', key: 'ipc.ping.interval', value: '9' },
      ),
    ).toEqual({
      'compose.yaml': STACK['compose.yaml'].replace('${COPIES:-2}', '3'),
      'hadoop.env': `${STACK['hadoop.env'].replace('=1 #', '=3 #')}CORE-SITE.XML_ipc.ping.interval=9\r\n`,
    });
  });
});

describe('ZooKeeper', () => {
  const three = (service: (id: number) => object) =>
    compose(Object.fromEntries([1, 2, 3].map((id) => [`k${id}`, service(id)])));
  const ALL = { k1: 'QuorumPeerMain', k2: 'QuorumPeerMain', k3: 'QuorumPeerMain' };

  test('a server of the official image may call itself 0.0.0.0', async () => {
    const servers = (id: number) =>
      [1, 2, 3]
        .map((one) => `server.${one}=${one === id ? '0.0.0.0' : `k${one}`}:2888:3888;2182`)
        .join(' ');
    const { placed, key, plan, patched } = await imported(
      three((id) => ({
        image: 'zookeeper',
        environment: { ZOO_SERVERS: servers(id), ZOO_TICK_TIME: 700 },
      })),
    );
    expect(placed).toEqual(ALL);
    expect(plan.hosts.at(-1)?.roles).toEqual([]);
    expect([key('k2', 'zoo.cfg', 'server.2'), key('k2', 'zoo.cfg', 'tickTime')]).toEqual([
      '0.0.0.0:2888:3888;2182',
      '700',
    ]);
    expect(
      patched({ file: 'zoo.cfg', key: 'syncLimit', value: '4' })['compose.yaml']?.match(
        /^ {6}ZOO_SYNC_LIMIT: "4"$/gm,
      ),
    ).toHaveLength(3);
  });

  test("Bitnami's list has commas, and can have ids", async () => {
    const environment = ['ZOO_SERVERS=k1:2888:3888::11,k2:2888:3888::12,k3:2888:3888::13'];
    const { placed, key } = await imported(
      three(() => ({ image: 'docker.io/bitnami/zookeeper:3.9', environment })),
    );
    expect([placed, key('k1', 'zoo.cfg', 'server.13')]).toEqual([ALL, 'k3:2888:3888']);
  });

  test('a project for each machine, whose servers meet at published ports, is one ensemble', async () => {
    const ZOO_SERVERS = [1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888;2181`).join(' ');
    const project = (id: number) =>
      stringify({ services: { [`k${id}`]: { image: 'zookeeper', environment: { ZOO_SERVERS } } } });
    const { placed, key } = await imported(
      Object.fromEntries([1, 2, 3].map((id) => [`host${id}/compose.yaml`, project(id)])),
    );
    expect([placed, key('k1', 'zoo.cfg', 'server.2')]).toEqual([ALL, 'k2:2888:3888;2181']);
  });

  test('a server gets the id of its variable, even if that is the id of another', async () => {
    const ZOO_SERVERS = [1, 2, 3].map((id) => `server.${id}=k${id}:2888:3888;2181`).join(' ');
    const { plan } = await imported(
      three((id) => ({
        image: 'zookeeper',
        environment: { ZOO_SERVERS, ZOO_MY_ID: Math.min(id, 2) },
      })),
    );
    expect(plan.hosts.map(({ conf }) => conf['/data/myid']?.text)).toEqual([
      undefined,
      undefined,
      '2\n',
      undefined,
    ]);
  });

  test('a mounted file wins over the variables', async () => {
    const service = {
      image: 'zookeeper',
      environment: { ZOO_TICK_TIME: 1 },
      volumes: ['./one.cfg:/conf/zoo.cfg:ro'],
    };
    const { key } = await imported({
      ...compose({ k1: service }),
      'one.cfg': 'tickTime=1234\ndataDir=/d\nclientPort=2181\n',
    });
    expect(key('k1', 'zoo.cfg', 'tickTime')).toBe('1234');
  });
});

describe('daemons', () => {
  test('the images of Big Data Europe run one each', async () => {
    const of = (name: string) => ({
      image: `bde2020/${name}:2.0.0-hadoop2.7.4-java8`,
      env_file: ['all.env'],
    });
    const { placed, key, assumptions } = await imported({
      ...compose({
        a: of('hadoop-namenode'),
        b: of('hadoop-datanode'),
        c: of('hadoop-resourcemanager'),
        d: of('hadoop-nodemanager'),
        e: of('hbase-master'),
        f: of('hbase-regionserver'),
        g: { image: 'zookeeper:3.4' },
      }),
      'all.env':
        'CORE_CONF_fs_defaultFS=hdfs://a\nYARN_CONF_yarn_resourcemanager_hostname=c\nYARN_CONF_yarn_nodemanager_aux___services=mapreduce_shuffle\nHBASE_CONF_hbase_zookeeper_quorum=g\nHBASE_CONF_DIR=/etc\n',
    });
    expect(placed).toEqual({
      a: 'NameNode',
      b: 'DataNode',
      c: 'ResourceManager',
      d: 'NodeManager',
      e: 'HMaster',
      f: 'HRegionServer',
      g: 'QuorumPeerMain',
    });
    expect(key('d', 'yarn-site.xml', 'yarn.nodemanager.aux-services')).toBe('mapreduce_shuffle');
    expect(assumptions.join()).toContain('Hadoop 2');
  });

  const FILES = {
    'conf/core-site.xml': site(haKeys().core),
    'conf/hdfs-site.xml': site(haKeys().hdfs),
  };

  test('an image of the user runs what the files say, and its other services are the workers', async () => {
    const own = (hostname: string) => ({ build: '.', hostname });
    const { placed } = await imported({
      ...FILES,
      ...compose({
        one: own('ash'),
        two: own('elm'),
        oak: own('oak'),
        fir: own('fir'),
        hive: own('hive'),
        db: { image: 'postgres' },
      }),
    });
    const master = 'DFSZKFailoverController JournalNode NameNode QuorumPeerMain';
    expect(placed).toEqual({
      one: master,
      two: master,
      oak: 'DataNode? JournalNode QuorumPeerMain',
      fir: 'DataNode?',
    });
  });

  test('a list of workers that names no service is a forgotten one, also in an indented file', async () => {
    const text = compose({
      ash: { build: '.' },
      elm: { build: '.' },
      oak: { build: '.' },
      slave: { build: 'slave' },
    })['compose.yaml'];
    const { placed } = await imported({
      ...FILES,
      'conf/workers': 'old1\n',
      'compose.yaml': text.replace(/^/gm, '  '),
    });
    expect(Object.keys(placed)).toEqual(['ash', 'elm', 'oak', 'slave']);
  });

  test('a daemon that no service starts does not run, although the files name its host', async () => {
    const stock = (command: string) => ({
      image: 'apache/hadoop:3',
      command,
      volumes: ['./conf:/opt/hadoop/etc/hadoop'],
    });
    const { placed, assumptions } = await imported({
      ...FILES,
      ...compose({
        ash: stock('hdfs namenode'),
        oak: stock('hdfs journalnode'),
        fir: stock('hdfs datanode'),
      }),
    });
    expect(placed).toEqual({
      ash: 'NameNode',
      oak: 'JournalNode',
      fir: 'DataNode',
      elm: 'QuorumPeerMain',
    });
    expect(assumptions.join()).toContain('`elm`');
  });
});

test('the alias of a link is a name of the linked service', async () => {
  const image = 'apache/hadoop:3.3.6';
  const environment = ['CORE-SITE.XML_fs.defaultFS=hdfs://master:8020'];
  const { files } = await imported(
    compose({
      names: { image, environment, command: 'hdfs namenode' },
      blocks: { image, environment, command: 'hdfs datanode', links: ['names:master'] },
    }),
  );
  expect(parse(files.get('cluster.yaml')!).hosts.names.aliases).toContain('master');
});
