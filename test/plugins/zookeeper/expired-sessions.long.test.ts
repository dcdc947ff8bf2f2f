/** `cluster: redundant` is false while a daemon's ZooKeeper session has expired, whether or not the daemon knows. */

import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { connect } from '../../../core/plugin/zookeeper.ts';
import { play } from '../../../features/test-api/index.ts';

const INLINE = { executor: 'inline' } as const;
const redundant = { cluster: 'redundant' };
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
  ['quorate/hdfs-ha', 'standby DFSZKFailoverController'],
  ['quorate/yarn-ha', 'standby ResourceManager'],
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
const holdSession = (sys: System) => connect(sys, SERVERS);

test('a custom role that ignores the expiry is named', async () => {
  const run = await playMember(holdSession, pause('Member', '1m'));
  expect(run.expectFailed().actual).toBe('the ZooKeeper session of the Member on m1 has expired');
});

test('a short pause costs no session', async () => {
  (await playMember(holdSession, pause('Member', '1s'))).expectPassed();
});

test('a deposed leader cannot expire a session', async () => {
  (await playMember(holdSession, pause('leader QuorumPeerMain', '1m'))).expectPassed();
});

test('a session that is opened on demand may expire', async () => {
  const use = (sys: System) => connect(sys, SERVERS, { onDemand: true });
  (await playMember(use, pause('Member', '1m'))).expectPassed();
});

test('a session may expire after its client was closed during a partition', async () => {
  const use = async (sys: System) => {
    const zk = await holdSession(sys);
    await sys.sleep(10_000);
    await zk.close();
  };
  const faults = [{ fault: 'partition', between: ['m1', 'rest'], for: '1m' }];
  (await playMember(use, faults)).expectPassed();
});
