/** `software:` and `--software`: what programs see of a release, and what is refused. */

import { describe, expect, test } from 'vitest';
import {
  releaseAssumptions,
  releaseDifferencesFor,
  simulatedVersion,
} from '../../../../core/plugin/declarations/releases.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { PluginCatalog } from '../../../../features/import/systems.ts';
import { listFailureModes } from '../../../../features/trials/failure-modes.ts';
import { HADOOP } from '../../../../plugins/hadoop-common/releases.ts';
import { openEngine } from '../../../../ui/engine/engine.ts';
import { project } from '../../../features/assess/project.ts';
import { play } from '../../../support/play.ts';
import { embeddedIn } from '../../../support/web-page.ts';

const CALL_LIMIT = 'ipc.client.rpc-timeout.ms';
const SESSION = 'ha.zookeeper.session-timeout.ms';

const hdfs = (more = '') => `plugins: [hdfs-ha]
hosts: { a: { conf: { core-site.xml: { fs.defaultFS: 'hdfs://a:8020' } } } }
${more}
`;
const getconf = (...keys: string[]) => `cluster: ./cluster.yaml
start: configured
timeline:
  - { host: a, run: 'echo values ${keys.map((key) => `$(hdfs getconf -confKey ${key})`).join(' ')}' }
`;

describe('defaults', () => {
  test.each([
    ['', 'values 0 10000'],
    ['software: { hadoop: 3.4.0 }', 'values 120000 10000'],
    ['software: { hadoop: 2.10 }', 'values 0 10000'],
    ['software: { hadoop: 2.7.3 }', 'values 0 5000'],
    [`software: { hadoop: 3.5 }\nconf: { core-site.xml: { ${CALL_LIMIT}: 7 } }`, 'values 7 10000'],
  ])('with %j, programs read %j', async (more, values) => {
    const here = project({ 'cluster.yaml': hdfs(more), 'a.yaml': getconf(CALL_LIMIT, SESSION) });
    expect((await here.run('run', 'a.yaml', '-v')).stdout).toContain(`│ ${values}\n`);
  });

  test('`--software` overrides the file, and appears in the report and its replay command', async () => {
    const here = project({
      'cluster.yaml': hdfs('software: { hadoop: 2.7.7 }'),
      'a.yaml': `${getconf(CALL_LIMIT)}  - { host: a, run: 'false' }\n`,
    });
    const flags = ['--software', 'Hadoop=3.4.2,hbase=2.6.4', '--reporter', 'html=report.html'];
    const { stdout } = await here.run('run', 'a.yaml', '-v', '--reporter', 'pretty', ...flags);
    expect(stdout).toContain('│ values 120000\n');
    expect(stdout).toMatch(/replay .*--software hadoop=3\.4\.2/);
    const { files, runs, ...options } = embeddedIn(here.read('report.html'));
    const engine = openEngine();
    await engine.open(files, options, ['a.yaml']);
    const { result } = await engine.run({ scenario: 0 });
    expect(result.traceHash).toBe(runs[0]?.result.traceHash);
  });

  test("`explain` shows the selected release's defaults", async () => {
    const here = project({ 'cluster.yaml': hdfs() });
    const { stdout } = await here.run('explain', 'cluster.yaml', '--json', '--software=hadoop=3.4');
    const [{ software, hosts }] = JSON.parse(stdout);
    expect(software).toEqual({ hadoop: '3.4.3' });
    expect(hosts[0].files.flatMap(({ keys }: { keys: object[] }) => keys)).toContainEqual(
      expect.objectContaining({ key: CALL_LIMIT, value: '120000' }),
    );
  });
});

describe('releases outside the table', () => {
  test.each([
    ['2.6.0', '2.7.7'],
    ['2.9.2', '2.10.2'],
    ['3.0.0-cdh6.3.2', '3.1.4'],
    ['3.2.4', '3.1.4'],
    ['3.4.1', '3.4.1'],
    ['3.10.0', '3.5.0'],
    ['4.0.0', '3.5.0'],
  ])('release %s is simulated as %s', (version, nearest) => {
    expect(simulatedVersion(HADOOP, version)).toBe(nearest);
  });

  test('a release outside the table causes a warning, as does a property that the release lacks', async () => {
    const conf = 'conf: { hdfs-site.xml: { dfs.journalnode.enable.sync: true } }';
    const here = project({ 'cluster.yaml': hdfs(`software: { hadoop: 2.6.5 }\n${conf}`) });
    const { code, stdout, stderr } = await here.run('validate', 'cluster.yaml');
    expect(stdout + stderr).toMatch(/cluster\.yaml:3:21.*Hadoop 2\.6\.5 is simulated as 2\.7\.7/);
    expect(stdout + stderr).toContain(
      '`dfs.journalnode.enable.sync` does not exist in this release',
    );
    expect(code).toBe(0);
  });
});

test('unknown products and versions are rejected together', async () => {
  const here = project({ 'cluster.yaml': hdfs('software: { hadop: 3.4.2, zookeeper: latest }') });
  const { code, stdout, stderr } = await here.run('validate', 'cluster.yaml');
  expect(stdout + stderr).toMatch(/id you mean `hadoop`[\s\S]*not a valid version of `zookeeper`/);
  expect(code).toBe(2);
});

describe('ZooKeeper', () => {
  const cluster = (zookeeper?: string) => ({
    hosts: { a: { roles: ['QuorumPeerMain'] }, b: {} },
    ...(zookeeper && { software: { zookeeper } }),
  });

  test.each([
    [undefined, 'Insufficient permission'],
    ['3.8.3', 'cZxid'],
    ['3.9.1', 'cZxid'],
    ['3.9.2', 'Insufficient permission'],
  ])(
    'ZooKeeper %s responds to `stat` on an unreadable znode with %j',
    async (version, contains) => {
      const timeline = [
        { host: 'a', run: 'zkCli.sh create /secret 1 world:anyone:w' },
        {
          host: 'a',
          run: 'zkCli.sh stat /secret 2>&1',
          exit: 'any',
          expect: { output: { contains } },
        },
      ];
      (await play({ cluster: cluster(version), timeline }, { executor: 'inline' })).expectPassed();
    },
  );

  test.each([
    ['3.9.2', false],
    ['3.9.3', true],
  ])(
    'a ZooKeeper %s client without a server treats its session as expired: %s',
    async (version, expires) => {
      const timeline = [
        { host: 'b', run: '(sleep 20 | zkCli.sh -server a -timeout 6000 >/tmp/out 2>&1) &' },
        { wait: '4s' },
        { fault: 'kill', process: 'QuorumPeerMain', host: 'a' },
        { wait: '3s' },
        { host: 'b', run: 'grep -q state:Expired /tmp/out', exit: 1 },
        { wait: '9s' },
        { host: 'b', run: 'grep -q state:Expired /tmp/out', exit: expires ? 0 : 1 },
      ];
      (await play({ cluster: cluster(version), timeline }, { executor: 'inline' })).expectPassed();
    },
  );
});

const { plugins, registry } = await PluginCatalog.load();

describe('exact releases', () => {
  test.each([
    ['2.8.5', SESSION, undefined],
    ['3.0.0', SESSION, '5000'],
    ['3.1.1', 'dfs.namenode.lease-hard-limit-sec', '3600'],
    ['3.1.4', 'dfs.namenode.lease-hard-limit-sec', undefined],
  ])('on Hadoop %s, %s defaults to %s', (hadoop, key, value) => {
    expect(releaseDifferencesFor(plugins, { hadoop }).defaults[key]).toBe(value);
  });

  test('a bug counts as fixed only in releases whose jars contain the fix', () => {
    const of = (hadoop: string) => releaseDifferencesFor(plugins, { hadoop });
    expect([of('3.4.3').fixedBugs, of('3.5.0').fixedBugs]).toEqual([
      ['HDFS-16689', 'HDFS-16771'],
      ['HDFS-16689', 'HDFS-16771', 'HDFS-16987', 'HDFS-17368'],
    ]);
    expect(['2.7.7', '2.8.5'].map((at) => of(at).behaviours.includes('YARN-5677'))).toEqual([
      true,
      false,
    ]);
  });

  test('ZooKeeper 3.6 lacks a check that 3.8.4 has', () => {
    expect(releaseDifferencesFor(plugins, { zookeeper: '3.6.4' }).behaviours).toContain(
      'ZOOKEEPER-2590',
    );
  });

  test.each([
    ['2.6.4', '2.10.2'],
    ['2.6.4-hadoop3', '3.4.2'],
    ['2.5.14-hadoop3', '3.4.3'],
    ['2.6.1-vendor', '3.3.6'],
  ])('HBase %s on Hadoop 3.3.6 uses the client from %s', (hbase, client) => {
    expect(
      releaseDifferencesFor(plugins, { hbase, hadoop: '3.3.6' }, 'hbase').versions.hadoop,
    ).toBe(client);
  });

  test.each([
    [{ hbase: '2.2.3' }, ['losses']],
    [{ zookeeper: '3.4.6' }, ['narrow-passes', 'replacements']],
    [{ zookeeper: '3.5.9', hbase: '2.4.17' }, []],
  ])('the releases %j make these verdicts unknown: %j', (software, verdicts) => {
    expect(releaseAssumptions(plugins, software).map(({ affects }) => affects?.verdicts)).toEqual(
      verdicts,
    );
  });
});

test.each([
  ['2.7.7', 'hdfs-ha/calls-without-limit', ['ipc.client.ping']],
  ['2.10.2', 'hdfs-ha/calls-without-limit', [CALL_LIMIT]],
  ['2.7.7', 'yarn-ha/long-session', ['yarn.resourcemanager.zk-timeout-ms']],
  ['3.3.6', 'yarn-ha/long-session', ['hadoop.zk.timeout-ms']],
  ['3.3.6', 'yarn-ha/silent-node', ['yarn.nm.liveness-monitor.expiry-interval-ms']],
])('for Hadoop %s, the advice %s sets %j', async (hadoop, id, keys) => {
  const conf = {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://a:8020' },
    'yarn-site.xml': { 'hadoop.zk.timeout-ms': 60_000 },
  };
  const cluster = { plugins: ['hdfs-ha', 'yarn-ha'], software: { hadoop }, hosts: ['a'], conf };
  const { clusters } = await loadScenarios(['c.yaml'], {
    texts: new Map([['c.yaml', JSON.stringify(cluster)]]),
  });
  const mode = listFailureModes(registry, clusters[0]!).find((other) => other.id === id);
  expect(mode?.set?.map(({ key }) => key)).toEqual(keys);
});
