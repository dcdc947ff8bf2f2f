/** Holders that nobody can observe are unknown, so no count of them passes. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const HDFS = { hosts: { m1: { roles: ['NameNode'] }, w1: { roles: ['DataNode'] } } };
const put = { host: 'w1', run: 'hdfs dfs -put /etc/hosts /f' };
const replicas = (path: string, is: number) => ({ count: `DataNode of ${path}`, is });

test.each([
  ['/f', { fault: 'kill', process: 'NameNode' }, 'no NameNode is active'],
  ['/f', { fault: 'pause', process: 'NameNode' }, 'no NameNode is active'],
  ['/typo', { wait: '1s' }, '/typo is not a file'],
  ['/', { wait: '1s' }, '/ is not a file'],
  ['hdfs://typo:8020/f', { wait: '1s' }, 'hdfs://typo:8020 does not lead to a running NameNode'],
])('the holders of %s are unknown after %j', async (path, step, why) => {
  const either = { any: [replicas(path, 0), { not: replicas(path, 0) }] };
  const run = await play({
    cluster: HDFS,
    timeline: [put, step, { expect: either, within: '2s' }],
  });
  expect(run.expectFailed('expectation').actual).toContain(why);
});

test('`always` survives a NameNode restart, and a deleted file has no holders', async () => {
  const steps = [
    { fault: 'restart', process: 'NameNode' },
    { expect: replicas('/f', 1), within: '2m' },
    { host: 'w1', run: 'hdfs dfsadmin -safemode wait' },
  ];
  const timeline = [
    put,
    { steps, always: replicas('/f', 1) },
    { host: 'w1', run: 'hdfs dfs -rm /f' },
    { expect: replicas('/f', 0) },
  ];
  (await play({ cluster: HDFS, timeline })).expectPassed();
});

test('a paused RegionServer holds a table until it is replaced, and a misspelt table is unknown', async () => {
  const master = { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] };
  const holder = 'HRegionServer of hbase:meta';
  const run = await play({
    cluster: { hosts: { m1: master, 'r[1:2]': { roles: ['HRegionServer'] } } },
    let: { old: holder },
    always: { count: holder, is: 1 },
    timeline: [
      { fault: 'pause', process: holder },
      { expect: { count: holder, except: 'old', is: 1 }, within: '5m' },
      { expect: { count: 'HRegionServer of typo', is: 0 } },
    ],
  });
  expect(run.expectFailed('expectation').actual).toContain('no region of typo');
});

test.each(['kill', 'pause'])(
  "a plugin's holders are unknown after a %s of its index",
  async (fault) => {
    const plugin = definePlugin({
      name: 'store',
      summary: 'An index knows where each key is stored',
      roles: {
        Index: {
          summary: 'Knows the holders',
          states: ['up'],
          main(sys) {
            sys.expose('holders', () => ['m1']);
            sys.state('up');
            return sys.forever();
          },
        },
        Store: {
          summary: 'Holds keys',
          states: ['up'],
          holders: {
            about: 'a key',
            example: 'a',
            accepts: () => true,
            probes: () => [
              { kind: 'view', host: 'm1', program: 'Index', view: 'holders', argument: '' },
            ],
            hosts: (_key, _world, [hosts]) => (hosts ?? []) as string[],
          },
          main(sys) {
            sys.state('up');
            return sys.forever();
          },
        },
      },
    });
    const check = { expect: { count: 'Store of a', is: 'at most 1' } };
    const cluster = { plugins: ['store'], hosts: { m1: { roles: ['Index', 'Store'] } } };
    const timeline = [check, { fault, process: 'Index' }, check];
    expect((await play({ cluster, timeline }, { plugins: [plugin] })).failure?.step).toBe('3');
  },
);
