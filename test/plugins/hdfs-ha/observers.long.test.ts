/** Reads from observer NameNodes: who answers, when a read waits, and what a client sees. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { FailoverResult } from '../../../features/rehearse/rehearsal.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/play.ts';

type Step = Readonly<Record<string, unknown>>;

const PROVIDER = 'dfs.client.failover.proxy.provider.main';
const PACKAGE = 'org.apache.hadoop.hdfs.server.namenode.ha';
const MSYNC_PERIOD = 'dfs.client.failover.observer.auto-msync-period';
const READER = { app: { workload: 'hdfs-ha/reads', host: 'c1', every: '500ms' } };

/** n1 is an observer, n2 is active, and n3 is a standby. */
function playWith(timeline: readonly Step[], site: Step = {}, more: Step = {}) {
  return play({
    cluster: {
      plugins: ['hdfs-ha', resolve('test/fixtures/plugins/hdfs-test.ts')],
      hosts: {
        n1: {
          roles: ['NameNode'],
          conf: { 'hdfs-site.xml': { 'dfs.namenode.observer.enabled': true } },
        },
        n2: { roles: ['NameNode'] },
        n3: { roles: ['NameNode'] },
        j1: { roles: ['JournalNode'] },
        d1: { roles: ['DataNode'] },
        c1: {},
      },
      conf: {
        'hdfs-site.xml': {
          [PROVIDER]: `${PACKAGE}.ObserverReadProxyProvider`,
          'dfs.namenode.state.context.enabled': true,
          'dfs.ha.tail-edits.in-progress': true,
          'dfs.ha.tail-edits.period': '500ms',
          'dfs.replication': 1,
          ...site,
        },
      },
    },
    timeline,
    ...more,
  });
}

async function passes(...args: Parameters<typeof playWith>): Promise<void> {
  (await playWith(...args)).expectPassed();
}

const run = (line: string, more: Step = {}): Step => ({ host: 'c1', run: line, ...more });
const become = (state: string, id: string) => run(`hdfs haadmin -transitionTo${state} ${id}`);
const readAt = (host: string): Step => ({
  wait: { event: 'hdfs-ha/read-served', host },
  within: '12s',
});
const served = (host: string, method: string, times: number): Step => ({
  expect: { event: 'hdfs-ha/read-served', host, method, times },
});
const PUT = run('echo hello | hdfs dfs -put - /f');
const WRITE_THEN_READ = run('hdfs dfs -mkdir /a /a/b');
const CAT = run('hdfs dfs -cat /f', { expect: 'hello' });

test('a read over WebHDFS has no state id, so it counts as stale', () =>
  passes([
    run("curl -s 'n1:9870/webhdfs/v1/?op=GETFILESTATUS&user.name=root'"),
    { expect: { measure: 'hdfs-ha.stale-reads', is: 1 } },
  ]));

test('the observer answers all reads, also after a failover', () =>
  passes([
    WRITE_THEN_READ,
    PUT,
    become('Standby', 'nn2'),
    become('Active', 'nn3'),
    CAT,
    served('n1', 'getBlockLocations', 1),
    { expect: { event: 'hdfs-ha/read-served', state: 'active', times: 0 } },
    { expect: { measure: 'hdfs-ha.stale-reads', is: 0 } },
    run('hdfs fsck /', { expect: { stderr: { contains: 'http://n3:' } } }),
  ]));

test('an observer that ignores state ids breaks the invariant', async () => {
  const mutant = {
    fault: 'hdfs-test/mutant',
    process: 'observer NameNode',
    error: 'ignore-state-id',
  };
  const { result } = await playWith([mutant, WRITE_THEN_READ]);
  expect(result.failure?.message).toContain('hdfs-ha/reads-own-writes');
});

test('a client goes to the next observer, then to the active NameNode, and later searches again', () =>
  passes(
    [
      become('Observer', 'nn3'),
      readAt('n1'),
      become('Standby', 'nn1'),
      readAt('n3'),
      { fault: 'kill', process: 'NameNode', host: 'n3' },
      readAt('n2'),
      { wait: '2s' },
      become('Observer', 'nn1'),
      { ...readAt('n1'), within: '10s..20s' },
    ],
    { 'dfs.client.failover.observer.probe.retry.period': '20s' },
    { workloads: READER, eventually: [{ measure: 'app.failed', is: 0 }] },
  ));

test.each([
  [`${MSYNC_PERIOD}.main`, '0', '26s..30s'],
  [`${MSYNC_PERIOD}.main`, '10s', '18s..21s'],
  [`${MSYNC_PERIOD}.main`, '-1', 'at most 1s'],
  [MSYNC_PERIOD, '0', 'at most 1s'],
])('with %s = %s, the change of another client holds a reader for %s', (key, period, is) =>
  passes(
    [
      // The observer has just fetched edits, and will not do so for 30 s.
      { ...readAt('n1'), within: '35s' },
      run('hdfs dfs -mkdir /a', { as: 'change' }),
      // A held read does not occupy the observer's only handler.
      run('sleep 2 && hdfs dfsadmin -report', { expect: { took: 'at most 5s' } }),
      { expect: { event: 'hdfs-ha/edits-applied', host: 'n1', since: 'change' }, within: '30s' },
      { wait: '1s' },
      { expect: { measure: 'app.longest-outage', since: 'change', is } },
    ],
    { [key]: period, 'dfs.ha.tail-edits.period': '30s', 'dfs.namenode.handler.count': 1 },
    { workloads: READER },
  ),
);

test('a block that the observer cannot locate is located by the active NameNode', () =>
  passes([
    { fault: 'partition', between: ['d1', 'n1'] },
    PUT,
    CAT,
    served('n2', 'getBlockLocations', 1),
  ]));

test('a read that must record an access time goes to the active NameNode', () =>
  passes([PUT, CAT, served('n2', 'getBlockLocations', 1)], {
    'dfs.namenode.accesstime.precision': 1,
  }));

test('a client with the usual provider passes the observer', () =>
  passes([PUT, CAT, run('hdfs dfsadmin -rollEdits'), served('n1', 'getFileInfo', 0)], {
    [PROVIDER]: `${PACKAGE}.ConfiguredFailoverProxyProvider`,
  }));

test.each([
  ['0', 'at most 10ms'],
  ['10s', '1s..10s'],
])('with a tail period of 0 and a back-off of %s, a read after a pause waits %s', (backOff, is) =>
  passes(
    [{ wait: '20s' }, run('hdfs dfs -mkdir /a'), { wait: '12s' }],
    {
      'dfs.ha.tail-edits.period': '0ms',
      'dfs.ha.tail-edits.period.backoff-max': backOff,
      [`${MSYNC_PERIOD}.main`]: 0,
    },
    { workloads: READER, eventually: [{ measure: 'app.longest-outage', is }] },
  ),
);

const SMALL = 'test/plugins/hdfs-ha/small-with-observer.yaml';
const CHANGED = 'test/plugins/hdfs-ha/small-with-observer-changed.yaml';

test('a cluster is whole although the controller of its observer has left the election', async () => {
  const withdrawn = { role: 'DFSZKFailoverController', host: 'n3', is: 'withdrawn' };
  const timeline = [{ expect: [withdrawn, { cluster: 'whole' }], within: '5s' }];
  (await play({ cluster: resolve(SMALL), timeline })).expectPassed();
});

test('a rehearsal restores the observer, and does not expect it to take over', async () => {
  const { code, stdout } = await quorate([
    'rehearse',
    SMALL,
    CHANGED,
    '--no-faults',
    '--reporter',
    'json',
  ]);
  const { failovers } = JSON.parse(stdout) as { failovers: FailoverResult[] };
  expect(stdout).toContain('-transitionToObserver');
  expect(failovers.find(({ role }) => role === 'NameNode')?.hosts).toEqual(['n1', 'n2']);
  expect(failovers.filter(({ problem }) => problem)).toEqual([]);
  expect(code).toBe(0);
});

test('an assessment fails an observer without state ids, and names the key', async () => {
  const { stdout } = await quorate(['assess', 'test/plugins/hdfs-ha/small-without-state-ids.yaml']);
  expect(stdout).toContain(' FAIL ');
  expect(stdout).toContain('dfs.namenode.state.context.enabled');
});
