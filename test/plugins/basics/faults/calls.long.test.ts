/** Faults at one call or event, against a role that writes three times to ZooKeeper, its disk and a server of its own. */

import { expect, test } from 'vitest';
import { definePlugin, type System, t } from '../../../../core/plugin/index.ts';
import { connectRpc, type RpcError, serveRpc } from '../../../../core/plugin/rpc.ts';
import { connect } from '../../../../core/plugin/zookeeper.ts';
import { play } from '../../../support/play.ts';

interface Store {
  put(key: string): void;
}

const app = definePlugin({
  name: 'app',
  summary: 'Writes three times',
  requires: { zookeeper: '^1' },
  calls: { rpc: ['put'] },
  events: {
    checked: t.event({ round: t.int() }, () => 'has checked its lock'),
    stored: t.event({ key: t.text() }, () => 'has stored a key'),
    failed: t.event({ why: t.text() }, () => 'has failed'),
  },
  roles: {
    Store: {
      summary: 'Stores keys',
      states: ['up'],
      async main(sys) {
        serveRpc<Store>(sys, 7000, { put: (key) => sys.observe('stored', { key }) });
        sys.state('up');
        await sys.forever();
      },
    },
    Writer: {
      summary: 'Writes',
      states: ['up'],
      async main(sys) {
        const zk = await connect(sys, 'm1:2181');
        const store = connectRpc<Store>(sys, 'm1:7000', { waitMs: 0, timeoutMs: 1_000 });
        const failed = (why: string) => sys.observe('failed', { why });
        await zk.create('/owner', '', { mode: 'ephemeral' });
        sys.state('up');
        for (const round of [1, 2, 3]) {
          await sys.sleep(5_000);
          sys.observe('checked', { round });
          sys.disk.write(`/tmp/n${round}`, 'x');
          await zk.create(`/n${round}`, 'x').catch((error: Error) => failed(error.message));
          await store.put(`k${round}`).catch((error: RpcError) => failed(error.outcome));
        }
        await sys.forever();
      },
    },
  },
});

const hosts = { m1: { roles: ['QuorumPeerMain', 'Store'] }, w1: { roles: ['Writer'] } };
const run = (...timeline: object[]) => play({ cluster: { hosts }, timeline }, { plugins: [app] });
const passes = async (...timeline: object[]) => {
  (await run(...timeline)).expectPassed();
};
const znode = (path: string, exists: boolean) => ({ znode: path, exists });
const failure = (why: string) => ({
  wait: { event: 'app/failed', why: { contains: why } },
  within: '20s',
});
const OUTCOMES = [
  ['fail-call', false],
  ['lose-answer', true],
] as const;

test.each(OUTCOMES)('%s at the nth call to ZooKeeper', (fault, isApplied) =>
  passes(
    { fault, process: 'Writer', method: 'create', path: '/n*', nth: 2 },
    failure('ConnectionLoss for /n2'),
    { wait: '10s' },
    {
      expect: [
        znode('/n1', true),
        znode('/n2', isApplied),
        znode('/n3', true),
        znode('/owner', true),
      ],
    },
  ),
);

test.each(OUTCOMES)('%s at the RPC of a plugin', (fault, isApplied) =>
  passes(
    { fault, process: 'Writer', method: 'put', path: 'k2', as: 'hit' },
    { wait: '1s', as: 'start' },
    failure('unknown'),
    { wait: '10s' },
    { expect: { event: 'app/stored', key: 'k2', since: 'start', times: isApplied ? 1 : 0 } },
  ),
);

test.each(OUTCOMES)('%s at the RPC of a Hadoop command', async (fault, isApplied) => {
  const played = await play({
    cluster: { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } },
    timeline: [
      { fault, host: 'm1', method: 'mkdirs', path: '/a' },
      { host: 'm1', run: 'hdfs dfs -mkdir /other' },
      { host: 'm1', run: 'hdfs dfs -mkdir /a 2>&1 | grep "Connection reset"' },
      { host: 'm1', run: 'hdfs dfs -test -d /a; echo $?', expect: isApplied ? '0' : '1' },
    ],
  });
  played.expectPassed();
});

test('a held call arrives when it is healed, even if its caller has given up', () =>
  passes(
    { fault: 'hold-call', process: 'Writer', method: 'rpc/put', as: 'held' },
    failure('unknown'),
    { expect: { event: 'app/stored', key: 'k1', since: 'held', times: 0 } },
    { heal: 'held' },
    { expect: { event: 'app/stored', key: 'k1', since: 'held' }, within: '1s' },
  ));

test('`for` counts from the held call', () =>
  passes(
    { fault: 'hold-call', process: 'Writer', method: 'create', for: '2s' },
    { wait: { event: 'app/checked' }, within: '10s' },
    { expect: znode('/n1', true), within: '1900ms..2100ms' },
  ));

test('a fault whose call never comes fails the run', async () => {
  const fault = { fault: 'lose-answer', process: 'Store', method: 'create' };
  await expect(passes(fault, { wait: '20s' })).rejects.toThrow('never occurred');
});

test('an answer that is an error is not lost', async () => {
  const fault = { fault: 'lose-answer', process: 'Writer', method: 'create', path: '/n3' };
  const taken = { host: 'm1', run: 'zkCli.sh create /n3' };
  await expect(passes(fault, taken, failure('NodeExists'))).rejects.toThrow('never occurred');
});

test.each([
  ['setdata', 'setData'],
  ['rpc/putt', 'rpc/put'],
])('the method `%s` is refused', async (method, meant) => {
  await expect(passes({ fault: 'fail-call', host: 'w1', method })).rejects.toThrow(`\`${meant}\``);
});

test('`expire-session` takes a process', async () => {
  await passes(
    { expect: znode('/owner', true) },
    { fault: 'expire-session', process: 'Writer' },
    { expect: znode('/owner', false), within: '1s' },
  );
  await expect(passes({ fault: 'expire-session', process: 'Store' })).rejects.toThrow(
    'no such open session',
  );
});

test('a partition with `only-new` leaves open connections alone', () =>
  passes(
    { fault: 'partition', from: 'w1', to: 'm1', 'only-new': true, as: 'wall' },
    failure('unserved'),
    { expect: znode('/n1', true) },
    { heal: 'wall' },
    { wait: { event: 'app/stored' }, within: '10s' },
  ));

test.each([2, 'at least 2'])('`after` takes the event whose field is %s', (round) =>
  passes(
    { fault: 'kill', process: 'Writer', after: { event: 'app/checked', round } },
    { wait: '20s' },
    { expect: [znode('/n1', true), znode('/n2', false)] },
  ),
);

const PAUSE = { fault: 'pause', process: 'Writer', after: { event: 'app/checked' }, as: 'frozen' };
const written = (exists: boolean) => [
  znode('/n1', exists),
  { file: '/tmp/n1', host: 'w1', exists },
];

test('a process that is paused at an event writes only when it is resumed', () =>
  passes(
    PAUSE,
    { expect: written(false), for: '8s' },
    { heal: 'frozen' },
    { expect: written(true), within: '1s' },
  ));

test('a process that is killed during such a pause never writes', () =>
  passes(
    PAUSE,
    { wait: '8s' },
    { fault: 'kill', process: 'Writer' },
    { expect: written(false), for: '2s' },
  ));

test.each([
  ['before', false],
  ['after', true],
])('a kill %s `send` decides whether the request arrives', (when, exists) =>
  passes(
    { wait: '4s' },
    { fault: 'kill', process: 'Writer', [when]: { call: 'send' } },
    { wait: '2s' },
    { expect: [znode('/n1', exists), { process: 'Writer', is: 'gone' }] },
  ),
);

test('a fault at a call spares the same call of another process on the host', async () => {
  const Twin = {
    summary: 'Writes a znode before the writer does',
    states: ['up'],
    async main(sys: System) {
      const zk = await connect(sys, 'm1:2181');
      sys.state('up');
      while (!sys.disk.exists('/tmp/go')) await sys.sleep(100);
      await zk.create('/twin', 'x').catch(() => {});
      await sys.forever();
    },
  };
  const twin = definePlugin({
    name: 'twin',
    summary: 'Also writes',
    requires: { zookeeper: '^1' },
    roles: { Twin },
  });
  const cluster = { hosts: { ...hosts, w1: { roles: ['Writer', 'Twin'] } } };
  const timeline = [
    { fault: 'fail-call', process: 'Writer', method: 'create' },
    { host: 'w1', run: 'touch /tmp/go' },
    failure('ConnectionLoss for /n'),
    { expect: znode('/twin', true) },
  ];
  (await play({ cluster, timeline }, { plugins: [app, twin] })).expectPassed();
});
