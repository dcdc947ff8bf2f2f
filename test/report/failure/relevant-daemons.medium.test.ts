/** The default screen says what a daemon has refused, and leaves out the workers that work. */

import { expect, test } from 'vitest';
import { drawShortFailure } from '../../../report/failure/short-failure.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';

const ONE_SERVER = { m1: { roles: ['QuorumPeerMain'] } };

async function screenOf(cluster: object, timeline: object[]): Promise<string> {
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  expect(run.expectFailed().kind).toBe('expectation');

  return drawShortFailure(
    run.result,
    plainFormat(() => undefined),
  ).join('\n');
}

function screenAfter(cluster: object, ...steps: object[]): Promise<string> {
  return screenOf(cluster, [...steps, { expect: { file: '/absent', host: 'm1' } }]);
}

test('a server names the four-letter word that it has just refused', async () => {
  const cluster = { hosts: ONE_SERVER, conf: { 'zoo.cfg': { '4lw.commands.whitelist': 'srvr' } } };
  const ask = { host: 'm1', run: 'echo ruok | nc m1 2181' };

  expect(await screenAfter(cluster, ask)).toContain('has refused `ruok`');
  expect(await screenAfter(cluster, ask, { wait: '1m' })).not.toContain('has refused');
});

test('a NameNode counts the DataNodes for a pipeline that it cannot extend', async () => {
  const cluster = { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } };
  const append = [
    { host: 'm1', run: 'hdfs dfs -D dfs.replication=3 -put /etc/hosts /a' },
    { host: 'm1', run: 'hdfs dfs -appendToFile /etc/hosts /a', exit: 1 },
  ];
  const remove = { host: 'm1', run: 'hdfs dfs -rm -skipTrash /a' };

  expect(await screenAfter(cluster, ...append)).toContain(
    'replication: 3, DataNodes in service: 1',
  );
  expect(await screenAfter(cluster, ...append, remove)).not.toContain('no DataNode to add');
});

test('a worker that has joined does not explain why another is missing', async () => {
  const cluster = {
    hosts: { m1: { roles: ['ResourceManager', 'NodeManager'] }, m2: { roles: ['NodeManager'] } },
  };
  const timeline = [
    { configure: 'yarn-site.xml', host: 'm2', unset: ['yarn.resourcemanager.hostname'] },
    { fault: 'restart', process: 'NodeManager', host: ['m1', 'm2'] },
    { wait: '10s' },
    { expect: { count: 'registered NodeManager', is: 2 }, within: '1s' },
  ];
  const screen = await screenOf(cluster, timeline);

  expect(screen).toContain('has not reached an active ResourceManager');
  expect(screen).not.toContain('is RUNNING');
});

test('a DataNode that has yet to hear of a failover does not explain a refused command', async () => {
  const screen = await screenOf({ extends: 'quorate/hdfs-ha-tuned', hosts: { m4: 'removed' } }, [
    { host: 'm1', run: 'hdfs haadmin -failover nn2 nn1' },
    { host: 'c1', run: 'hdfs dfs -put /etc/hosts /a' },
    { host: 'm1', run: 'hdfs haadmin -failover nn1 nn2' },
    { host: 'c1', run: 'hdfs dfs -cat hdfs://m1:8020/a' },
  ]);

  expect(screen).toContain('not supported in state standby');
  expect(screen).not.toContain('is registered');
});
