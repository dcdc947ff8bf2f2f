/** From a user's files through `quorate init --conf` to `quorate run`. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { quorate } from '../../support/cli.ts';
import { folderWith, haKeys, site, type Texts } from './support.ts';

const { core, hdfs } = haKeys();

function project(files: Texts) {
  const folder = folderWith(files);
  return { folder, cli: (...words: string[]) => quorate(words, {}, folder) };
}

async function firstRun(keys: Texts) {
  const { cli } = project({
    'etc/core-site.xml': site(core),
    'etc/hdfs-site.xml': site({ ...hdfs, 'dfs.replication': '2', ...keys }),
  });
  expect((await cli('init', '--conf', 'etc')).stdout).toContain('it started in');
  const { code, stdout } = await cli('run');
  const lines = stdout.trimEnd().split('\n');
  expect(lines.length).toBeLessThan(60);
  return { code, stdout, lines };
}

function runOnSource(files: Texts, scenario: object, corrections = '') {
  const { cli } = project({
    ...files,
    'cluster.yaml': `source: ./etc\n${corrections}`,
    's.yaml': JSON.stringify({ cluster: './cluster.yaml', ...scenario }),
  });
  return cli('run', 's.yaml', '--executor', 'inline');
}

test('a sound cluster passes the generated scenario, with its assumptions next to the verdict', async () => {
  const { code, stdout, lines } = await firstRun({
    'dfs.ha.fencing.methods': 'shell(/opt/fence.sh)',
  });
  expect(code).toBe(0);
  expect(stdout).toContain('3 rounds passed');
  expect(lines.at(-2)).toMatch(/assumed: .*fence\.sh.*3 invented workers.*stop order/);
  expect(lines.at(-1)).toMatch(/PASS .*quorate assess/);
});

test('a cluster without automatic failover fails it, and is told why', async () => {
  const { code, stdout } = await firstRun({
    'dfs.ha.automatic-failover.enabled': 'false',
  });
  expect(code).toBe(1);
  expect(stdout).toContain('the standby waits for an operator');
});

test('if the cluster does not start, `init` writes the project, quotes the error and names the line', async () => {
  const { cli, folder } = project({
    'etc/core-site.xml': site(core),
    'etc/hdfs-site.xml': site({ ...hdfs, 'dfs.journalnode.rpc-address': '0.0.0.0:9999' }),
  });
  const { code, stdout } = await cli('init', '--conf', 'etc');
  expect(code).toBe(0);
  expect(existsSync(join(folder, 'cluster.yaml'))).toBe(true);
  expect(stdout).toMatch(/failed to start.*Connection refused.*listens on 9999/s);
  expect(stdout).toMatch(/hdfs-site\.xml:6: nothing listens .* Use the address of a JournalNode/);
});

test('`init` names a mistake in the failed service even if the error does not quote it', async () => {
  const { cli } = project({
    'etc/core-site.xml': site(core),
    'etc/hdfs-site.xml': site(hdfs),
    'etc/workers': 'oak\n',
    'etc/hbase-site.xml': site({
      'hbase.rootdir': 'hdfs://elm:8020/hbase',
      'hbase.zookeeper.quorum': 'ash,elm,oak',
      'hbase.master.port': '60000',
    }),
  });
  const { stdout } = await cli('init', '--conf', 'etc');
  expect(stdout).toMatch(
    /failed to start.*Use the nameservice.*Check `hbase\.rootdir` \(.*hbase-site\.xml:\d/s,
  );
});

const NO_SHUFFLE = {
  'etc/core-site.xml': site({ 'fs.defaultFS': 'hdfs://localhost:8020' }),
  'etc/hdfs-site.xml': site({ 'dfs.replication': '1' }),
  'etc/yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'localhost' }),
  'etc/mapred-site.xml': site({
    'mapreduce.framework.name': 'yarn',
    'mapreduce.application.classpath': '/opt/mapreduce/*',
  }),
};

test('jobs that a fatal warning rules out move to a skipped scenario, and the other says so', async () => {
  const { cli, folder } = project(NO_SHUFFLE);
  const { stdout } = await cli('init', '--conf', 'etc');
  expect(stdout).toMatch(
    /does not test YARN clients.*InvalidAuxServiceException.*Set it to.*remove `skip`/s,
  );
  const [first, all] = ['reboot-masters.yaml', 'reboot-masters-all-clients.yaml'].map((file) =>
    parse(readFileSync(join(folder, file), 'utf8')),
  );
  expect([first, all].map(({ workloads }) => Object.keys(workloads))).toEqual([
    ['append'],
    ['append', 'jobs'],
  ]);
  expect(first.name).toContain('YARN clients are NOT tested');
  expect(all.skip).toContain('yarn-ha/no-shuffle');
  expect((await cli('validate')).code).toBe(0);
});

const UNDERSCORE = {
  'etc/core-site.xml': site(core).replaceAll('lake', 'main_store'),
  'etc/hdfs-site.xml': site(hdfs).replaceAll('lake', 'main_store'),
};

test('a workload that exits before its first operation is reported with the warning that explains it', async () => {
  const { stdout } = await runOnSource(UNDERSCORE, {
    workloads: { w: { workload: 'hdfs-ha/append', host: 'client' } },
    timeline: [{ expect: { measure: 'w.unserved', is: 0 }, within: '10s' }],
  });
  expect(stdout).toMatch(/FAIL.*Java cannot parse a host name/s);
  expect(stdout).not.toContain('still preparing');
});

test('jobs stay in the scenario if they work in spite of a fatal warning', async () => {
  const yarn = { 'yarn.resourcemanager.hostname': 'ash' };
  const shared = {
    'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:8020' }),
    'hdfs-site.xml': NO_SHUFFLE['etc/hdfs-site.xml'],
    'mapred-site.xml': NO_SHUFFLE['etc/mapred-site.xml'],
    workers: 'elm\n',
  };
  const filesOf = (host: string, keys: Texts) =>
    Object.entries({ ...shared, 'yarn-site.xml': site(keys) }).map(([name, text]) => [
      `etc/${host}/${name}`,
      text,
    ]);
  const { cli, folder } = project(
    Object.fromEntries([
      ...filesOf('ash', yarn),
      ...filesOf('elm', { ...yarn, 'yarn.nodemanager.aux-services': 'mapreduce_shuffle' }),
    ]),
  );
  await cli('init', '--conf', 'etc');
  expect(readFileSync(join(folder, 'reboot-masters.yaml'), 'utf8')).toContain('yarn-ha/jobs');
});

const VIEW_OVER_TWO = {
  'etc/core-site.xml': site({
    'fs.defaultFS': 'viewfs://all',
    'fs.viewfs.mounttable.all.link./user': 'hdfs://ash:8020/user',
    'fs.viewfs.mounttable.all.link./data': 'hdfs://elm:8020/data',
  }),
  'etc/hdfs-site.xml': site({
    'dfs.nameservices': 'a,b',
    'dfs.namenode.rpc-address.a': 'ash:8020',
    'dfs.namenode.rpc-address.b': 'elm:8020',
  }),
};

test('the generated workload writes below a mount point, and to every nameservice', async () => {
  const { cli, folder } = project(VIEW_OVER_TWO);
  await cli('init', '--conf', 'etc');
  const { workloads } = parse(readFileSync(join(folder, 'reboot-masters.yaml'), 'utf8'));
  const served = { measure: 'append.unserved', is: 0 };
  const { code, stdout } = await runOnSource(VIEW_OVER_TWO, {
    workloads,
    timeline: [
      { expect: served, within: '1m' },
      { fault: 'kill', process: 'NameNode', host: 'elm', as: 'lost' },
      { name: 'without elm', expect: { ...served, since: 'lost' }, within: '30s' },
    ],
  });
  expect(code).toBe(1);
  expect(stdout).toMatch(/FAIL.*without elm/);
});

test('the substitute for ViewFS serves only the mounts of its own nameservice', async () => {
  const mkdir = (path: string) => ({ host: 'client', run: `hdfs dfs -mkdir -p ${path}` });
  const rejected = (words: string) => ({
    host: 'client',
    run: `hdfs dfs ${words}`,
    exit: 'any',
    expect: { output: { contains: 'not modelled: ViewFS' } },
  });
  const { code, stdout } = await runOnSource(VIEW_OVER_TWO, {
    timeline: [
      mkdir('hdfs://elm:8020/data hdfs://ash:8020/data hdfs://ash:8020/raw /user/a'),
      { fault: 'power-off', host: 'elm' },
      ...['-mkdir /unmounted', '-touchz /unmounted', '-mv /user/a /unmounted'].map(rejected),
      mkdir('/data/a'),
    ],
  });
  expect(code).toBe(1);
  expect(stdout).toMatch(/✗.*-mkdir -p \/data\/a\n.*not modelled: ViewFS/);
  expect(stdout).not.toContain('replaced-by');
});

test.each([
  ['guessed', '', 'Quorate guessed which hosts run DataNode', true],
  ['confirmed', 'hosts: { elm: { daemons: [DataNode] } }', 'Add a second DataNode', false],
])(
  'the advice for a single point of failure that is %s',
  async (_, corrections, advice, isListed) => {
    const files = {
      'etc/core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:8020' }),
      'etc/workers.txt': 'elm\n',
    };
    const scenario = {
      workloads: { w: { workload: 'hdfs-ha/append', host: 'client', replicas: 1 } },
      timeline: [
        { wait: '10s' },
        { fault: 'kill', process: 'DataNode' },
        { wait: '20s' },
        { expect: { measure: 'w.longest-outage', is: 'at most 5s' } },
      ],
    };
    const { stdout } = await runOnSource(files, scenario, corrections);
    expect(stdout).toContain(advice);
    expect(/assumed: .*DataNode/.test(stdout)).toBe(isListed);
  },
);

test.each<[string, Texts, boolean]>([
  ['the sample', {}, false],
  ["the user's", { 'etc/zoo.cfg': 'tickTime=2000\ndataDir=/zk\nserver.1=ash:2888:3888\n' }, true],
])('advice on a session timeout that %s `zoo.cfg` limits', async (_, files, isGiven) => {
  const { cli } = project({
    ...files,
    'etc/core-site.xml': site({ ...core, 'ha.zookeeper.session-timeout.ms': '90000' }),
    'etc/hdfs-site.xml': site(hdfs),
    'cluster.yaml': 'source: ./etc\n',
  });
  const { code, stdout } = await cli('validate', 'cluster.yaml');
  expect([code, stdout.includes('the effective value')]).toEqual([0, isGiven]);
});

test('`init` names a command of an environment file that cannot run, and the way out', async () => {
  const { cli } = project({
    'etc/core-site.xml': site(core),
    'etc/hdfs-site.xml': site(hdfs),
    'etc/hadoop-env.sh': 'export SITE=$(site-tool)\n',
  });

  const { stdout } = await cli('init', '--conf', 'etc');
  expect(stdout).toContain('starting the cluster needs `site-tool`');
  expect(stdout).toContain('absent-programs');
});
