/** `quorate init` in an empty folder, and with conflicting files. */

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { relativeReference } from '../../../core/base/util/paths.ts';
import { type ImportedCluster, importCluster } from '../../../features/import/index.ts';
import { quorate } from '../../support/cli.ts';

let folder: string;

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-test-')));
});
afterEach(() => rmSync(folder, { recursive: true }));

const here = (...parameters: string[]) => quorate(parameters, {}, folder);
const files = () => globSync('**/*', { cwd: folder, dot: true }).sort();
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

describe('a project', () => {
  test('is valid, and its scenario passes with several seeds', async () => {
    const made = await here('init');
    expect(made).toMatchObject({ code: 0, stderr: '' });
    await expect(
      made.stdout
        .replaceAll(relativeReference(folder, resolve('.')), 'CLONE')
        .replace(/\d+\.\d+\.\d+/g, 'VERSION'),
    ).toMatchFileSnapshot('../../golden/cli/init.txt');
    expect(files()).toEqual([
      '.github/workflows/quorate.yml',
      '.gitignore',
      '.yamllint',
      'README.md',
      'cluster.yaml',
      'first.yaml',
      'package.json',
      'quorate.config.yaml',
    ]);
    const { code, stdout } = await here('run', '--seeds', '1..3', '--reporter', 'json');
    expect({ code, played: JSON.parse(stdout).scenarios.length }).toEqual({ code: 0, played: 3 });
    expect(await here('validate')).toMatchObject({ code: 0 });
  });

  test.each(['hdfs-ha', 'yarn-ha', 'quorate/hbase', 'full-stack'])(
    'for the cluster %s is valid',
    async (name) => {
      await here('init', '--cluster', name);
      expect((await here('validate')).stdout).toBe('✓ 1 scenario, 1 cluster file: no problems\n');
      expect(read('cluster.yaml')).toContain(`name: ${name.replace('quorate/', '')}`);
    },
  );

  test('is not written for an unknown cluster', async () => {
    expect(await here('init', '--cluster', 'hdfs')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('`hdfs-ha`'),
    });
    expect(files()).toEqual([]);
  });

  test('gets a configuration file, unless the folder already has one', async () => {
    await here('init');
    expect((await here('run', '--print-config')).stdout).toMatch(
      /^configuration .*quorate\.config\.yaml$/m,
    );
    mkdirSync(join(folder, 'own'));
    writeFileSync(join(folder, 'own', '.quoraterc'), 'bail: true\n');
    expect((await here('init', 'own')).stdout).not.toContain('quorate.config.yaml');
  });

  test('an editor finds the schemas of this copy, and CI installs what package.json says', async () => {
    await here('init', 'labs/one');
    for (const file of ['cluster', 'first']) {
      const [, schema] = /^# yaml-language-server: \$schema=(.*)$/m.exec(
        read(`labs/one/${file}.yaml`),
      )!;
      expect(
        JSON.parse(readFileSync(resolve(folder, 'labs/one', decodeURI(schema!)), 'utf8')),
      ).toHaveProperty('$schema');
    }
    const workflow = parse(read('labs/one/.github/workflows/quorate.yml'));
    const runs = workflow.jobs.play.steps.flatMap(({ run }: { run?: string }) => run ?? []);
    expect(runs).toEqual(['npm install', 'npx quorate run --executor inline']);
    const { dependencies } = JSON.parse(read('labs/one/package.json'));
    // This test runs a clone.
    expect(resolve(folder, 'labs/one', dependencies.quorate.slice('file:'.length))).toBe(
      resolve('.'),
    );
  });

  test('names the schemas in the nearest `node_modules`', async () => {
    mkdirSync(join(folder, 'node_modules/quorate/schemas'), { recursive: true });
    expect((await here('init', 'labs')).stdout).not.toContain('editors');
    expect(read('labs/first.yaml')).toContain(
      '$schema=../node_modules/quorate/schemas/scenario.json\n',
    );
  });

  test.each([
    [
      undefined,
      /next {2}npm pack --quiet \S+ && npm install \.\/quorate-\S+tgz && npx quorate run\n/,
    ],
    ['file:vendor/q.tgz', /next {2}npx quorate run\n.*--watch.*\n.*Commit vendor\/q.tgz/],
    [
      'file:../clone',
      /next {2}npx quorate run\n.*--watch.*\n.*CI cannot access ..\/clone. Run `npm pack/,
    ],
  ])('keeps the usual files of one whose package.json has Quorate as %s', async (quorate, said) => {
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: { quorate } }));
    writeFileSync(join(folder, 'README.md'), 'mine\n');
    expect((await here('init')).stdout).toMatch(said);
    expect(read('README.md')).toBe('mine\n');
  });

  test('overwrites nothing, and writes all files or none', async () => {
    writeFileSync(join(folder, 'README.md'), 'mine\n');
    writeFileSync(join(folder, 'cluster.yaml'), 'mine: too\n');
    const { code, stdout, stderr } = await here('init');
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    await expect(stderr).toMatchFileSnapshot('../../golden/cli/init-in-the-way.txt');
    expect(files()).toEqual(['README.md', 'cluster.yaml']);
    expect(read('README.md')).toBe('mine\n');
  });

  test('is rolled back if a folder cannot be created', async () => {
    // A file where a folder is needed: found only when it is to be made.
    mkdirSync(join(folder, 'labs'));
    writeFileSync(join(folder, 'labs', '.github'), '');
    const { code, stderr } = await here('init', 'labs');
    expect(code).toBe(2);
    expect(stderr).toContain('cannot be written: ');
    expect(readdirSync(join(folder, 'labs'))).toEqual(['.github']);
  });
});

describe('a project from configuration files', () => {
  const put = (path: string, text: string) => {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), text);
  };

  /** The cluster file that each command derives from the source. */
  const derived = async (into = '.') => {
    const found = await importCluster(join(folder, 'etc'), { into: join(folder, into) });
    return parse((found as ImportedCluster).files.get('cluster.yaml')!);
  };

  test('has the hosts and systems that they name, and is valid', async () => {
    put(
      'etc/zoo.cfg',
      'dataDir=/zk\nclientPort=2181\nserver.1=a1.x.org:2888:3888\nserver.2=10.0.0.7:2888:3888\n',
    );
    const property = (name: string, value: string) =>
      `<property><name>${name}</name><value>${value}</value></property>`;
    put(
      'etc/core-site.xml',
      `<configuration>${property('fs.defaultFS', 'hdfs://prod')}</configuration>`,
    );
    const keys = [
      property('dfs.nameservices', 'prod'),
      property('dfs.namenode.rpc-address.prod', 'a2:8020'),
      property('dfs.namenode.shared.edits.dir', 'qjournal://a1:8485;a2:8485/prod'),
    ];
    put('etc/hdfs-site.xml', `<configuration>${keys.join('')}</configuration>`);
    put('etc/workers', '# ours\nw1\n');
    expect(await here('init', '--conf', 'etc', 'lab')).toMatchObject({ code: 0, stderr: '' });
    expect(parse(read('lab/cluster.yaml'))).toEqual({
      source: '../etc',
      hosts: { 'a1.x.org': {}, 'host-10-0-0-7': {}, w1: {}, a2: {}, client: {} },
    });
    expect(await derived('lab')).toEqual({
      plugins: ['zookeeper', 'hdfs-ha'],
      unknown: [expect.objectContaining({ verdicts: 'hosts' })],
      hosts: {
        'a1.x.org': {},
        'host-10-0-0-7': { ip: '10.0.0.7' },
        w1: {},
        a2: {},
        client: {},
      },
      conf: '../etc',
    });
    expect(parse(read('lab/reboot-masters.yaml')).workloads).toMatchObject({
      counters: { workload: 'zookeeper/counters', host: 'client' },
      append: { workload: 'hdfs-ha/append', host: 'client' },
    });
    expect(read('lab/README.md')).toContain('npx quorate run reboot-masters.yaml');
    expect(await here('validate', 'lab')).toMatchObject({ code: 0 });
  });

  const site = (keys: Record<string, string>) =>
    `<configuration>${Object.entries(keys).map(([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`)}</configuration>`;
  const hdfs = (address: string) => ({
    'core-site.xml': site({ 'fs.defaultFS': `hdfs://${address}` }),
  });

  test.each<[string, Record<string, string>, object, string[]]>([
    [
      'a lone NameNode runs no ZooKeeper',
      {
        ...hdfs('nn:9000'),
        workers: 'w1\n',
        'hbase/core-site.xml': hdfs('nn:9000')['core-site.xml'],
      },
      { w1: { roles: ['DataNode'] }, nn: {}, client: {} },
      ['nn'],
    ],
    [
      'the KDC of the own realm is a host',
      {
        'core-site.xml': site({
          'fs.defaultFS': 'hdfs://nn:9000',
          'hadoop.security.authentication': 'kerberos',
        }),
        'hdfs-site.xml': site({ 'dfs.block.access.token.enable': 'true' }),
        workers: 'w1\n',
        'krb5.conf': `[libdefaults]
          default_realm = LAB
        [realms]
          OTHER = {
            kdc = ad.other.org
          }
          LAB = {
            kdc = kdc1:88
          }
        `,
      },
      { kdc1: { roles: ['krb5kdc'] }, w1: {}, nn: {}, client: {} },
      ['nn'],
    ],
    [
      'a host has one name, in any letter case',
      {
        'zoo.cfg': 'server.1=NODE1.x.org:1:2\nserver.2=node2:1:2\n',
        ...hdfs('Node1'),
        workers: 'NODE2\n',
      },
      { 'NODE1.x.org': {}, node2: {}, client: {} },
      ['NODE1.x.org', 'node2'],
    ],
    [
      'localhost is one host, which restarts its masters',
      { ...hdfs('localhost:9000'), workers: 'localhost\n' },
      { m1: { roles: ['NameNode'] } },
      ['NameNode'],
    ],
    [
      'HBase has a master, and the servers of its quorum',
      {
        ...hdfs('client:9000'),
        'hbase-site.xml': site({ 'hbase.zookeeper.quorum': 'z1' }),
        regionservers: 'r1\n',
      },
      {
        r1: {},
        client: {},
        z1: { roles: ['QuorumPeerMain', 'HMaster'] },
        'test-client': {},
      },
      ['client', 'z1'],
    ],
  ])('%s', async (_title, texts, hosts, target) => {
    for (const [path, text] of Object.entries(texts)) put(`etc/${path}`, text);
    expect(await here('init', '--conf', 'etc')).toMatchObject({ code: 0, stderr: '' });
    expect((await derived()).hosts).toEqual(hosts);
    expect(parse(read('reboot-masters.yaml')).timeline[1].each).toEqual({ target });
    expect(await here('validate')).toMatchObject({ code: 0 });
  });

  test('completes the files that Cloudera Manager writes for clients and for each daemon', async () => {
    const keys = {
      'dfs.nameservices': 'ns',
      'dfs.ha.namenodes.ns': 'a,b',
      'dfs.namenode.rpc-address.ns.a': 'm1.x.org:8020',
      'dfs.namenode.rpc-address.ns.b': 'm2.x.org:8020',
      'dfs.client.failover.proxy.provider.ns':
        'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
      'dfs.ha.automatic-failover.enabled.ns': 'true',
      'ha.zookeeper.quorum': 'm1.x.org:2181,m2.x.org:2181,m3.x.org:2181',
      'dfs.ha.fencing.methods': 'shell(/opt/fence.sh now)',
    };
    put('etc/fence.sh', '#!/bin/bash\nexit 3\n');
    put('etc/journalnode/hdfs-site.xml', site({ 'dfs.journalnode.edits.dir': '/jn' }));
    put('etc/hdfs-site.xml', site(keys));
    const acl = { 'ha.zookeeper.acl': 'sasl:nn:rwcda' };
    put('etc/core-site.xml', site({ 'fs.defaultFS': 'hdfs://ns', ...acl }));
    const nodes = ['m1', 'm2', 'm3', 'w1', 'w2'].map(
      (one) => `<node name="${one}.x.org" rack="/d"/>`,
    );
    put(
      'etc/topology.map',
      `<topology>${nodes.join('')}<node name="10.0.0.1" rack="/d"/></topology>`,
    );
    const { stdout } = await here('init', '--conf', 'etc');
    expect(stdout).toContain('These are client configuration files');
    const [longest, edits, ...more] = (await derived()).conf;
    expect([longest, ...more]).toEqual([
      { 'core-site.xml': './etc/core-site.xml', 'hdfs-site.xml': './etc/hdfs-site.xml' },
      { '/opt/fence.sh': '#!/bin/bash\nexit 3\n' },
      { workers: 'w1.x.org\nw2.x.org\n' },
      { 'core-site.xml': { 'ha.zookeeper.acl': 'world:anyone:rwcda' } },
    ]);
    expect(edits['hdfs-site.xml']['dfs.namenode.shared.edits.dir.ns']).toBe(
      'qjournal://m1.x.org:8485;m2.x.org:8485;m3.x.org:8485/ns',
    );
    const explained = await here('explain', 'cluster.yaml');
    expect(explained.stdout.match(/DFSZKFailoverController:/g)).toHaveLength(2);
  });

  test('prints the hosts with their daemons, and marks each guess', async () => {
    put('etc/core-site.xml', hdfs('nn:9000')['core-site.xml']);
    put('etc/hbase-site.xml', site({ 'hbase.zookeeper.quorum': 'z1' }));
    put('etc/regionservers', 'r1\n');
    const { stdout } = await here('init', '--conf', 'etc');
    const [table = ''] = stdout.split(' note ');
    expect(table.match(/^ {8}\S.*/gm)?.map((line) => line.trim())).toEqual([
      'host    daemons',
      'r1      DataNode?, HRegionServer',
      'nn      NameNode',
      'z1      QuorumPeerMain, HMaster?',
      'client  (added for clients)',
      '? marks a guess',
    ]);
  });

  test('the folder can have any name, and --conf conflicts with --plugin', async () => {
    put('my conf #1: x/zoo.cfg', 'server.1=m1:1:2\nserver.2=m2:1:2\n');
    const conf = ['--conf', 'my conf #1: x'];
    expect(await here('init', ...conf, '--plugin', 'x')).toMatchObject({ code: 2 });
    expect(await here('init', ...conf)).toMatchObject({ code: 0, stderr: '' });
    expect(parse(read('cluster.yaml')).source).toBe('./my conf #1: x');
  });

  test.each([
    [
      'the directory `etc` contains no configuration file that Quorate recognizes',
      'readme.txt',
      'zoo.cfg',
    ],
    ['No property names a NameNode', 'core-site.xml', '<configuration/>'],
    ['The files contain no YARN settings', 'yarn-site.xml', '<configuration/>'],
    ['etc/core-site.xml:1:', 'core-site.xml', '<configuration><property></configuration>'],
  ])('explains why no cluster was found: %s', async (why, name, text) => {
    put(`etc/${name}`, text);
    const { code, stdout, stderr } = await here('init', '--conf', 'etc', 'lab');
    expect({ code, isTold: (stdout + stderr).includes(why) }).toEqual({ code: 2, isTold: true });
    expect(files()).toEqual([`etc/${name}`]);
  });
});

describe('plugin names', () => {
  test.each([
    ['Scheduler', 'lower-case letters'],
    ['my_queue', 'lower-case letters'],
    ['-x', 'begin with a letter'],
    ['2x', 'begin with a letter'],
    ['a--b', 'single hyphens'],
    ['../x', 'lower-case letters'],
    ['zookeeper', 'already taken'],
    ['x'.repeat(101), 'more than 100 characters'],
  ])('%s is invalid', async (name, why) => {
    const { code, stderr } = await here('init', '--plugin', name);
    expect(code).toBe(2);
    expect(stderr).toContain(why);
    expect(files()).toEqual([]);
  });
});
