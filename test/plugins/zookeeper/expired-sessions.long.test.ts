/** `cluster: redundant` is false while a ZooKeeper session that a daemon relies on has expired, whether or not it knows. */

import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { type Client, connect, Mutex, ZooKeeper } from '../../../core/plugin/zookeeper.ts';
import { play } from '../../support/play.ts';

const INLINE = { executor: 'inline' } as const;
/** One of the clusters has a single DataNode. */
const redundant = { cluster: 'redundant', except: ['/'] };
const gate = { expect: redundant, within: '2m' };
const pause = (process: string, time: string) => [
  { fault: 'pause', process, for: time, as: 'gc' },
  { wait: 'gc' },
];

test.each(['any HRegionServer', 'backup HMaster'])(
  'the cluster is not redundant before %s aborts',
  async (process) => {
    const hosts = {
      m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode'] },
      'w[1:2]': { roles: ['HMaster', 'HRegionServer'] },
    };
    const timeline = [gate, ...pause(process, '100s'), { expect: { not: redundant }, for: '20s' }];
    (await play({ cluster: { hosts }, timeline }, INLINE)).expectPassed();
  },
);

test.each([
  ['quorate/hdfs-ha-tuned', 'standby DFSZKFailoverController'],
  ['quorate/yarn-ha-tuned', 'standby ResourceManager'],
])('%s is redundant only once the %s has a new session', async (cluster, process) => {
  const renewed = { event: 'zookeeper/session-held', since: 'expired' };
  const timeline = [
    gate,
    { fault: 'expire-session', process, as: 'expired' },
    gate,
    { expect: renewed },
  ];
  (await play({ cluster, timeline }, INLINE)).expectPassed();
});

async function playMember(use: (sys: System) => Promise<unknown>, faults: readonly object[]) {
  const main = (sys: System) => use(sys).then(() => sys.forever());
  const plugin = definePlugin({
    name: 'club',
    summary: 'Uses ZooKeeper',
    roles: { Member: { summary: 'Opens a session', states: [], main } },
    redundancy: { check: () => ({ holds: true, saw: '' }) },
  });
  const hosts = { 'z[1:3]': { roles: ['QuorumPeerMain'] }, m1: { roles: ['Member'] } };
  const timeline = [{ wait: '5s' }, ...faults, gate];
  return play(
    { cluster: { plugins: ['zookeeper', 'club'], hosts }, timeline },
    { ...INLINE, plugins: [plugin] },
  );
}

const SERVERS = 'z1,z2,z3';
const NOTHING = () => {};
const using = (use: (zk: Client) => Promise<unknown>) => async (sys: System) =>
  use(await connect(sys, SERVERS));
const register = (zk: ZooKeeper) => zk.create('/member', null, { mode: 'ephemeral' });
const holdSession = using(register);
const EXPIRED = 'the ZooKeeper session of the Member on m1 has expired';

test.each<[string, (sys: System) => Promise<unknown>]>([
  ['an ephemeral znode', holdSession],
  [
    'an ephemeral znode from a `multi`',
    using((zk) => zk.multi([{ create: '/m', options: { mode: 'ephemeralSequential' } }])),
  ],
  ['a lock', using((zk) => new Mutex(zk, '/lock').acquire())],
  ['a watch', using((zk) => zk.exists('/settings', NOTHING))],
  ['a listener', using(async (zk) => zk.onSession(NOTHING))],
  ['a default watcher', (sys) => connect(sys, SERVERS, { watcher: NOTHING })],
  ['`onDemand: false`', (sys) => connect(sys, SERVERS, { onDemand: false })],
])('a custom role with %s that ignores the expiry is named', async (_, use) => {
  const run = await playMember(use, pause('Member', '1m'));
  expect(run.expectFailed().actual).toBe(EXPIRED);
});

test.each<[string, (sys: System) => Promise<unknown>]>([
  ['has read its settings', using((zk) => zk.ensure('/settings'))],
  ['has read without `connect`', (sys) => new ZooKeeper(sys, SERVERS).exists('/settings')],
  ['has released its lock', using(async (zk) => (await new Mutex(zk, '/l').acquire()).release())],
  [
    'has deleted its ephemeral znode in a `multi`',
    using(async (zk) => zk.multi([{ delete: await register(zk) }])),
  ],
  [
    'has seen its watch fire',
    using((zk) => zk.exists('/settings', NOTHING).then(() => zk.ensure('/settings'))),
  ],
])('the idle session of a role that %s may expire', async (_, use) => {
  (await playMember(use, pause('Member', '1m'))).expectPassed();
});

test('a role that sends a request in its expired session is named', async () => {
  const use = async (sys: System) => {
    const zk = new ZooKeeper(sys, SERVERS);
    for (;;)
      await zk
        .exists('/')
        .then(NOTHING, NOTHING)
        .then(() => sys.sleep(10_000));
  };
  const run = await playMember(use, [...pause('Member', '1m'), { wait: '30s' }]);
  expect(run.expectFailed().actual).toBe(EXPIRED);
});

test('a role whose watch fires while it is paused, and that cannot set it again, is named', async () => {
  const use = using((zk) => {
    const watch = () => zk.exists('/settings', () => void watch()).catch(NOTHING);
    return watch();
  });
  const [paused, resumed] = pause('Member', '1m');
  const change = { host: 'z1', run: 'zkCli.sh create /settings' };
  const run = await playMember(use, [paused!, change, resumed!]);
  expect(run.expectFailed().actual).toBe(EXPIRED);
});

test('a short pause costs no session', async () => {
  (await playMember(holdSession, pause('Member', '1s'))).expectPassed();
});

test('a deposed leader cannot expire a session', async () => {
  (await playMember(holdSession, pause('leader QuorumPeerMain', '1m'))).expectPassed();
});

test('a session that is opened on demand may expire', async () => {
  const use = (sys: System) => connect(sys, SERVERS, { onDemand: true }).then(register);
  (await playMember(use, pause('Member', '1m'))).expectPassed();
});

test('a session may expire after its client was closed during a partition', async () => {
  const use = async (sys: System) => {
    const zk = await connect(sys, SERVERS);
    await register(zk);
    await sys.sleep(10_000);
    await zk.close();
  };
  const faults = [{ fault: 'partition', between: ['m1', 'rest'], for: '1m' }];
  (await playMember(use, faults)).expectPassed();
});
