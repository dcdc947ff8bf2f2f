import { expect, test } from 'vitest';
import { isTypoOf } from '../../../../core/plugin/values/names.ts';
import { verdictOf } from '../../../../core/result/verdict.ts';
import { project } from '../../../features/assess/project.ts';
import { play } from '../../../support/play.ts';

const EXECUTOR = 'org.apache.hadoop.yarn.server.nodemanager.DefaultContainerExcutor';
const hosts = { 'm[1:3]': { roles: ['QuorumPeerMain'] } };
const timeline = [{ expect: { process: 'QuorumPeerMain', host: 'm1', is: 'running' } }];

const waiverOf = (warning: string) => ({ without: { warning, because: 'it is intended' } });
const run = async (cluster: object, steps: readonly object[] = timeline) =>
  (await play({ cluster: { hosts, ...cluster }, timeline: steps }, { strict: true })).result;

test.each([
  ['synclimit', 'syncLimit', true],
  ['dfs.replicaton', 'dfs.replication', true],
  ['dfs.heartbeat-interval', 'dfs.heartbeat.interval', true],
  ['yarn.nodemanager.pmem-check-enabled', 'yarn.nodemanager.vmem-check-enabled', false],
  ['dfs.namenode.https-address', 'dfs.namenode.http-address', false],
])('%s is a typo of %s: %s', (name, meant, expected) => {
  expect(isTypoOf(name, meant)).toBe(expected);
});

test('a typo in `conf` is an input error, unless its warning is turned off', async () => {
  const conf = { 'zoo.cfg': { synclimit: 1 } };
  await expect(run({ conf })).rejects.toThrow(/`synclimit` is probably misspelt.*`syncLimit`/);
  expect(verdictOf(await run({ conf, ...waiverOf('conf/unknown-key') }))).toBe('pass');
});

test.each([
  ['zoo.cfg', { synclimit: 1 }, 'syncLimit'],
  ['hdfs-site.xml', { 'dfs.replicaton': 1 }, 'dfs.replication'],
  ['yarn-site.xml', { 'yarn.nodemanager.container-executor.class': EXECUTOR }, 'ContainerExecutor'],
])('a typo in a step that configures %s is an input error', async (configure, set, meant) => {
  const scenario = { cluster: 'quorate/yarn-ha-tuned', timeline: [{ configure, host: 'm1', set }] };
  await expect(play(scenario)).rejects.toThrow(new RegExp(`is probably misspelt.*${meant}`));
});

test('a typo in a configuration file only gets a warning', async () => {
  const { run } = project({
    'etc/zoo.cfg': 'tickTime=2000\nclientPort=2181\ndataDir=/data\nsynclimit=1\n',
    'cluster.yaml': 'hosts: { m1: { roles: [QuorumPeerMain] } }\nconf: ./etc\n',
  });
  const { code, stdout } = await run('validate', 'cluster.yaml');
  expect(stdout).toContain('syncLimit');
  expect(code).toBe(0);
});

test.each([
  ['an ignored property', { 'quorum.auth.enableSasl': true }],
  ['a name that only resembles a property', { synkLimet: 1 }],
])('%s leaves a run unknown until it is waived', async (_, keys) => {
  const conf = { 'zoo.cfg': keys };
  const result = await run({ conf });
  expect([verdictOf(result), result.failure?.by]).toEqual(['unknown', 'check/ignored-property']);
  expect(verdictOf(await run({ conf, ...waiverOf('check/ignored-property') }))).toBe('pass');
});

test('a failure that an ignored property may explain is unknown', async () => {
  const cluster = {
    hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
    conf: { 'core-site.xml': { 'fs.protected.directories': '/a' } },
  };
  const steps = [{ host: 'm1', run: 'hdfs dfs -mkdir -p /a/b && hdfs dfs -rm -r /a', exit: 1 }];
  expect(verdictOf(await run(cluster, steps))).toBe('unknown');
  const waived = { ...cluster, ...waiverOf('check/ignored-property') };
  expect(verdictOf(await run(waived, steps))).toBe('fail');
});

test('a step can waive the unmodelled behaviour that it meets', async () => {
  const step = { host: 'm1', run: 'mountpoint /tmp || true' };
  expect((await run({}, [step, ...timeline])).failure?.by).toBe('check/not-modelled');
  const waived = { ...step, ...waiverOf('check/not-modelled') };
  expect(verdictOf(await run({}, [waived, ...timeline]))).toBe('pass');
});
