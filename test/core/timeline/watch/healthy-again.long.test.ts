/** A fault, its heal and `cluster: whole` pass, unless the cluster does not recover in time. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { tunedName } from '../../../../core/scenario/named-clusters.ts';
import { play } from '../../../support/play.ts';

const WHOLE = { cluster: 'whole' };
const STRICT = { executor: 'inline', strict: true } as const;

test.each([1, 2, 3, 4])('the cluster stays whole after a failover, with seed %i', async (seed) => {
  const timeline = [
    { fault: 'restart', process: 'active NameNode', as: 'restart' },
    { expect: WHOLE, within: '2m' },
    { expect: WHOLE, for: '10s' },
  ];
  (
    await play(
      { cluster: 'quorate/hdfs-ha-tuned', uptime: `${9 + seed}s`, timeline },
      { ...STRICT, seed },
    )
  ).expectPassed();
});

test('a DataNode that is switching to the new NameNode is ready, unless it cannot reach that one', async () => {
  const failOver = { host: 'c1', run: 'hdfs haadmin -failover nn1 nn2' };
  const switching = { count: 'registered DataNode', is: 'at least 1' };
  const failureOf = async (...timeline: object[]) =>
    (await play({ cluster: 'quorate/hdfs-ha-tuned', timeline }, { executor: 'inline' })).failure
      ?.actual;

  const cut = { fault: 'partition', between: ['m4', 'm2'] };
  expect(await failureOf(cut, failOver, { wait: '5s' }, { expect: WHOLE })).toContain(
    'DataNode on m4 is registered',
  );

  const hold = { fault: 'hold-call', process: 'DataNode', host: 'm4', method: 'sendHeartbeat' };
  const withHeld = await Promise.all(
    [1, 2].map((nth) =>
      failureOf({ ...hold, nth }, { wait: '4s' }, failOver, { wait: '9s' }, { expect: WHOLE }),
    ),
  );
  expect(withHeld).toContain('DataNode on m4 is registered');

  const { failure } = await play(
    {
      cluster: 'quorate/hdfs-ha-tuned',
      sometimes: switching,
      timeline: [
        failOver,
        {
          expect: {
            role: 'DataNode',
            host: 'each DataNode',
            is: { matches: 'serving|registered' },
            ready: true,
          },
          for: '10s',
        },
      ],
    },
    { executor: 'inline' },
  );
  expect(failure).toBeUndefined();
});

test.each([
  ['yarn-ha', 'ResourceManager', '18s'],
  ['hbase', 'HMaster', '2m'],
])('%s is not whole while a resumed %s still calls itself active', async (name, role, pause) => {
  const timeline = [
    { fault: 'pause', process: `active ${role}` },
    { wait: pause },
    { heal: 'everything' },
    { expect: WHOLE, within: '1m' },
    { expect: [{ count: `active ${role}`, is: 1 }, { cluster: 'serving' }] },
  ];
  (await play({ cluster: tunedName(`quorate/${name}`), timeline }, STRICT)).expectPassed();
});

async function afterPartition(
  check: object,
  heal: object[] = [{ wait: '8s' }, { heal: 'all' }],
  cut = {},
) {
  const timeline = [
    { fault: 'partition', between: ['leader QuorumPeerMain', 'rest'], ...cut },
    ...heal,
    check,
  ];
  return (await play({ cluster: 'quorate/zookeeper', timeline }, STRICT)).failure?.by;
}

test('a timeout just after the heal is part of the recovery, if that ends by the deadline', async () => {
  expect(await afterPartition({ expect: WHOLE, within: '1m' })).toBeUndefined();
  expect(await afterPartition({ expect: WHOLE, within: '1s' })).toBe('check/did-not-last');
});

test('a check that passes while the fault is active has no such excuse', async () => {
  expect(
    await afterPartition({ expect: WHOLE, within: '1m' }, [], {
      between: ['any follower QuorumPeerMain', 'rest'],
      for: '20s',
    }),
  ).toBeDefined();
});

test('a daemon may exit and be restarted in time, but not again and again', async () => {
  const without = { warning: 'check/harm-pending', because: 'only the watch is to find the exits' };
  const cluster = { extends: 'quorate/zookeeper', systemd: { restart: 'always' }, without };
  const failureAfter = async (script: string) => {
    const timeline = [
      { host: 'm1', run: `(sleep 3; ${script}) >/dev/null 2>&1 &` },
      { expect: WHOLE, within: '1m' },
    ];
    return (await play({ cluster, timeline }, STRICT)).failure?.by;
  };

  expect(await failureAfter('pkill -9 java')).toBeUndefined();
  expect(await failureAfter('while true; do pkill -9 java; sleep 200; done')).toBe(
    'check/did-not-last',
  );
});

test('masters that share a worker may both lead, unless they publish one election', async () => {
  const passes = async (election?: string) => {
    const plugin = definePlugin({
      name: 'shards',
      summary: 'Coordinators that share their workers',
      roles: {
        Coordinator: {
          summary: 'Counts the worker',
          states: ['active'],
          standing: { active: 'leads' },
          main(sys) {
            sys.publish(election ? { election } : {});
            sys.state('active');
            sys.reportMember?.({ role: 'Worker', host: 'w1', isLive: true });
            return sys.forever();
          },
        },
        Worker: {
          summary: 'Serves',
          states: ['serving'],
          joins: { master: 'Coordinator' },
          main(sys) {
            sys.state('serving');
            return sys.forever();
          },
        },
      },
    });
    const hosts = { 'm[1:2]': { roles: ['Coordinator'] }, w1: { roles: ['Worker'] } };
    const scenario = { cluster: { hosts }, timeline: [{ expect: WHOLE }] };
    return (await play(scenario, { executor: 'inline', plugins: [plugin] })).passed;
  };

  expect(await passes()).toBe(true);
  expect(await passes('one')).toBe(false);
});
