/** `accept-loss`: a restore passes with it and fails without it, and a later loss is still found. */

import { expect, test } from 'vitest';
import type { TraceEvent } from '../../../core/plugin/index.ts';
import { acknowledgedSurvive } from '../../../plugins/hbase/invariants/acknowledged-survive.ts';
import { lastReplicaKept } from '../../../plugins/hdfs-ha/invariants/last-replica-kept.ts';
import { play } from '../../support/play.ts';

const DATA = '/root/zookeeper-3.8.4/data/version-2';
const SERVERS = ['m1', 'm2', 'm3'];

const SYSTEMS = {
  QuorumPeerMain: {
    cluster: 'quorate/zookeeper',
    backUp: [
      { host: 'm1', run: 'zkCli.sh create /old' },
      { host: SERVERS, run: `scp -r m1:${DATA} /backup` },
    ],
    write: { host: 'm1', run: 'zkCli.sh create /new' },
    restore: { host: SERVERS, run: `rm -r ${DATA}; cp -r /backup ${DATA}` },
  },
  NameNode: {
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
      conf: { 'hdfs-site.xml': { 'dfs.namenode.name.dir': '/name' } },
    },
    backUp: [{ host: 'm1', run: 'cp -r /name/current /backup' }],
    write: { host: 'm1', run: 'hdfs dfs -mkdir -p /new/a/b/c/d' },
    restore: { host: 'm1', run: 'rm -r /name/current; cp -r /backup /name/current' },
  },
};

type Role = keyof typeof SYSTEMS;

/** Restores the backup once for each entry, which says whether the loss is accepted. */
function playRestores(role: Role, accepted: readonly boolean[]) {
  const { cluster, backUp, write, restore } = SYSTEMS[role];
  const rounds = accepted.map((isAccepted, at) => ({
    name: `restore ${at + 1}`,
    steps: [
      write,
      { fault: 'kill', process: `each ${role}` },
      ...(isAccepted ? [{ 'accept-loss': role }] : []),
      restore,
      { heal: 'daemons' },
      { expect: { cluster: 'whole' }, within: '1m' },
    ],
  }));
  return play({ cluster, timeline: [...backUp, ...rounds] });
}

test.each<Role>(['QuorumPeerMain', 'NameNode'])(
  'a restore of %s is accepted once, and the next one fails with a hint',
  async (role) => {
    const run = await playRestores(role, [true, false]);
    expect(run.steps.find(({ name }) => name === 'restore 1')?.passed).toBe(true);
    expect(run.expectFailed('invariant').hint).toContain(`accept-loss: ${role}`);
  },
);

test('`accept-loss` fails while one of the daemons is running', async () => {
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [
      { fault: 'kill', process: 'QuorumPeerMain', host: ['m1', 'm2'] },
      { 'accept-loss': 'zookeeper' },
    ],
  });
  expect(run.failure?.message).toBe('QuorumPeerMain still runs on m3');
});

test('`accept-loss` cannot reset part of an ensemble while the rest is running', async () => {
  const roles = ['QuorumPeerMain'];
  const run = await play({
    cluster: { hosts: { 'm[1:2]': { roles, rack: '/a' }, m3: { roles, rack: '/b' } } },
    timeline: [
      { fault: 'kill', process: 'QuorumPeerMain', host: ['m1', 'm2'] },
      { 'accept-loss': 'each QuorumPeerMain in rack /a' },
    ],
  });
  expect(run.failure?.message).toBe('QuorumPeerMain still runs on m3');
});

test("accepting a DataNode's data loss does not excuse a loss by the NameNode on the same host", async () => {
  const { cluster, backUp, write, restore } = SYSTEMS.NameNode;
  const timeline = [
    ...backUp,
    write,
    { fault: 'kill', process: 'NameNode' },
    { fault: 'kill', process: 'DataNode' },
    { 'accept-loss': 'DataNode' },
    restore,
    { heal: 'daemons' },
    { expect: { cluster: 'whole' }, within: '1m' },
  ];
  const run = await play({ cluster, timeline });
  expect(run.expectFailed('invariant').hint).toContain('accept-loss: NameNode');
});

test('restoring one nameservice keeps the last-replica invariant active for another', () => {
  const { start, background, on, afterLoss } = lastReplicaKept;
  const state = start();
  const pools = ['restored', 'other'];
  const event = (host: string, data: object) =>
    ({ host, hostIndex: 0, process: 'NameNode', data }) as unknown as TraceEvent;
  const failed: string[] = [];
  const report = (replica: string) => {
    for (const pool of pools) {
      const data = { pool, block: 1, stamp: 1, state: replica };
      on.replica!(state, event('w1', data), () => void failed.push(pool));
    }
  };
  for (const poolId of pools)
    background?.['storage-ids']?.(state, event(poolId, { poolId }), () => {});
  report('FINALIZED');
  afterLoss?.(state, ['restored']);
  report('DELETED');
  expect(failed).toEqual(['other']);
});

test.each(['m1', 'leader QuorumPeerMain'])(
  '`accept-loss` rejects `%s`, because it is not a role',
  async (value) => {
    const played = play({ cluster: 'quorate/zookeeper', timeline: [{ 'accept-loss': value }] });
    await expect(played).rejects.toThrow('where a role is required');
  },
);

test.each<[Role, unknown, string]>([
  ['NameNode', SYSTEMS.NameNode.cluster, '/name/current'],
  ['QuorumPeerMain', { hosts: { 'm[1:3]': { roles: ['QuorumPeerMain'] } } }, DATA],
])('a second loss of %s fails without a write in between: %j', async (role, cluster, data) => {
  const restart = (name: string, ...steps: object[]) => ({
    name,
    steps: [
      { fault: 'kill', process: `each ${role}` },
      ...steps,
      { heal: 'daemons' },
      { expect: { cluster: 'whole' }, within: '1m' },
    ],
  });
  const timeline = [
    { host: 'all', run: `cp -r ${data} /backup` },
    SYSTEMS[role].write,
    restart('accepted', { 'accept-loss': role }),
    restart('harmless'),
    // With its old epoch, ZooKeeper would be caught for reusing one.
    { host: 'all', run: `cp ${data}/*Epoch /backup || true` },
    restart('second', { host: 'all', run: `rm -r ${data}; cp -r /backup ${data}` }),
  ];
  const run = await play({ cluster, timeline });
  expect(run.steps.find(({ name }) => name === 'harmless')?.passed).toBe(true);
  run.expectFailed('invariant');
});

test('a region must keep the edits that it opened with after an accepted loss', () => {
  const { start, on, afterLoss } = acknowledgedSurvive;
  const state = start();
  const failed: number[] = [];
  const report = (kind: string, seq: number) => {
    const event = { host: 'r1', data: { region: 'a', table: 't', seq } } as unknown as TraceEvent;
    on[kind]!(state, event, () => void failed.push(seq));
  };
  report('edit-acknowledged', 20);
  afterLoss?.(state, ['r1']);
  for (const seq of [10, 12, 10, 5]) report('region-opened', seq);
  expect(failed).toEqual([5]);
});

test.each(['before', 'after'])(
  'a standalone ZooKeeper must keep what was written %s an accepted loss',
  async (written) => {
    const { write } = SYSTEMS.QuorumPeerMain;
    const restore = (backup: string) => ({
      host: 'm1',
      run: `rm -r ${DATA}; cp -r ${backup} ${DATA}`,
    });
    const restart = (name: string, ...steps: object[]) => ({
      name,
      steps: [
        { fault: 'kill', process: 'QuorumPeerMain' },
        ...steps,
        { heal: 'daemons' },
        { expect: { cluster: 'whole' }, within: '1m' },
      ],
    });
    const timeline = [
      { host: 'm1', run: `for n in 1 2 3; do zkCli.sh create /$n; cp -r ${DATA} /$n; done` },
      restart('accepted', { 'accept-loss': 'QuorumPeerMain' }, restore('/2')),
      restart('harmless'),
      ...(written === 'after' ? [write] : []),
      restart('second', restore(written === 'after' ? '/2' : '/1')),
    ];
    const run = await play({ cluster: { hosts: { m1: { roles: ['QuorumPeerMain'] } } }, timeline });
    expect(run.steps.find(({ name }) => name === 'harmless')?.passed).toBe(true);
    expect(run.expectFailed('invariant').hint).toContain('accept-loss');
  },
);
