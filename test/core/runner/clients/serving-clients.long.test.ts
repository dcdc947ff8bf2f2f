/** `cluster: serving` agrees with clients that really write, wherever the check stands. */

import { expect, test } from 'vitest';
import { definePlugin, type WritesDefinition } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const serving = { cluster: 'serving' };
const notServing = { not: serving };
const clusterOf = (...roles: string[]) => ({ hosts: { m1: { roles }, c1: {} } });
const zookeeper = clusterOf('QuorumPeerMain');
const hide = { fault: 'unresolvable', host: 'm1' };
const outage = [{ wait: '2s' }, { ...hide, for: '20s' }, { wait: '1m' }];

test.each(
  Object.entries({
    expect: { timeline: [hide, { expect: serving }] },
    within: { timeline: [hide, { expect: serving, within: '1m' }] },
    for: { timeline: [{ parallel: [{ steps: outage }, { expect: serving, for: '1m' }] }] },
    any: { timeline: [hide, { expect: { any: [serving, { not: { cluster: 'whole' } }] } }] },
    always: { timeline: outage, always: serving },
    never: { timeline: outage, never: notServing },
    sometimes: {
      cluster: { ...zookeeper, stages: { hidden: [hide] } },
      start: 'hidden',
      timeline: [{ wait: '5s' }],
      sometimes: serving,
    },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of the language
    whenever: { timeline: outage, whenever: { when: notServing, then: serving, within: '15s' } },
    eventually: { timeline: [hide], eventually: serving },
  }),
)('a client that cannot write fails the check in `%s`', async (_, scenario) => {
  const run = await play({ cluster: zookeeper, ...scenario });
  expect(run.expectFailed().actual).toContain('a new `zookeeper` client on c1');
});

test('the check is false for as long as clients fail, and each step is reported once', async () => {
  const run = await play({
    cluster: zookeeper,
    timeline: [
      { ...hide, for: '20s' },
      { expect: notServing, for: '10s' },
      { expect: serving, within: '9s..11s' },
    ],
  });
  run.expectPassed();
  expect(run.steps.filter(({ setup }) => !setup)).toHaveLength(3);
});

test('a fault that the servers cannot judge fails the check if it stops the clients', async () => {
  const firewall = { fault: 'partition', between: ['c1', 'rest'], 'only-new': true, for: '1m' };
  const run = await play({
    cluster: zookeeper,
    timeline: [firewall, { wait: '3m' }],
    // biome-ignore lint/suspicious/noThenProperty: a keyword of the language
    whenever: { when: notServing, then: serving, within: '15s' },
  });
  expect(run.expectFailed('whenever').actual).toContain('a new `zookeeper` client on c1');
});

test('a fault that the servers cannot judge passes the check if the clients can write', async () => {
  const timeline = [
    { host: 'm1', run: 'mkdir /backup' },
    { fault: 'disk', host: 'm1', dir: '/backup', is: 'full' },
    { expect: serving },
  ];
  (await play({ cluster: zookeeper, timeline }, { strict: true })).expectPassed();
});

test('the check holds from the instant of a heal, and until the instant of a fault', async () => {
  const cut = { fault: 'partition', between: ['c1', 'rest'] };
  const timeline = [
    { ...cut, for: '20s', as: 'cut' },
    { expect: serving, within: '20100ms', since: 'cut' },
    cut,
    { expect: notServing },
  ];
  (await play({ cluster: zookeeper, timeline })).expectPassed();
});

test('the clients leave no mark on the run', async () => {
  const scenario = { cluster: zookeeper, timeline: [{ wait: '20s' }] };
  const watched = await play({ ...scenario, always: serving });
  watched.expectPassed();
  expect(watched.traceHash).toBe((await play(scenario)).traceHash);
});

test.each([
  ['core-site.xml', { 'fs.defaultFS': 'hdfs://m1:1234' }, ['NameNode', 'DataNode']],
  [
    'mapred-site.xml',
    { 'yarn.app.mapreduce.am.resource.mb': 99999 },
    ['ResourceManager', 'NodeManager'],
  ],
  [
    'hbase-site.xml',
    { 'zookeeper.znode.parent': '/other' },
    ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'],
  ],
])('the client reads its own %s', async (configure, set, roles) => {
  const run = await play({
    cluster: clusterOf(...roles),
    timeline: [
      { expect: serving, within: '1m' },
      { configure, host: 'c1', set },
      { expect: notServing },
    ],
  });
  run.expectPassed();
  expect(run.report()).not.toContain('no client confirmed');
});

test('one working client is enough', async () => {
  const run = await play({
    cluster: { hosts: { m1: { roles: ['NameNode', 'DataNode'] }, 'c[1:2]': {} } },
    timeline: [
      { configure: 'core-site.xml', host: 'c1', set: { 'fs.defaultFS': 'hdfs://m1:1234' } },
      { expect: serving },
    ],
  });
  run.expectPassed();
  expect(run.report()).not.toContain('no client confirmed');
});

function playAfter(run: string, check: object) {
  const hosts = { m1: { roles: ['NameNode', 'DataNode', 'QuorumPeerMain'] }, c1: {} };
  const timeline = [{ host: 'm1', run }, { expect: check }];
  return play({ cluster: { hosts }, timeline }, { strict: true });
}

test.each([
  ['hdfs dfsadmin -setQuota 1 /', 'NSQuotaExceededException'],
  ['hdfs dfsadmin -setSpaceQuota 1m /', 'DSQuotaExceededException'],
  ['zkCli.sh setAcl / world:anyone:r', 'lets no client create a znode'],
])('nobody is served after `%s`', async (run, why) => {
  (await playAfter(run, { not: serving })).expectPassed();
  expect((await playAfter(run, serving)).expectFailed().actual).toContain(why);
});

test.each([
  ['000', 'is not', { 'service-accounts': true }],
  ['750', 'is not', { 'service-accounts': true }],
  ['711', 'is', { 'service-accounts': true }],
  // Daemons and clients both run as root, which makes every client the superuser.
  ['000', 'is', {}],
])('with the mode %s on its root, HDFS %s serving in a cluster with %j', async (mode, is, more) => {
  const hosts = { m1: { roles: ['NameNode', 'DataNode'] }, c1: {} };
  const superuser = 'service-accounts' in more ? 'hdfs' : 'root';
  const timeline = [
    { host: 'm1', run: `HADOOP_USER_NAME=${superuser} hdfs dfs -chmod ${mode} /` },
    { expect: is === 'is' ? serving : { not: serving } },
  ];
  (await play({ cluster: { hosts, ...more }, timeline }, { strict: true })).expectPassed();
});

test.each([
  ['user:hdfs:rwx', 'is not'],
  ['user:root:---', 'is not'],
  ['user:ann:r-x', 'is'],
  ['group:staff:r-x', 'is'],
])(
  'with the ACL entry %s on a root that is closed to others, HDFS %s serving',
  async (entry, is) => {
    const cluster = {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] }, c1: {} },
      'service-accounts': true,
    };
    const timeline = [
      { host: 'm1', run: `HADOOP_USER_NAME=hdfs hdfs dfs -setfacl -m ${entry},other::--- /` },
      { expect: is === 'is' ? serving : { not: serving } },
    ];
    (await play({ cluster, timeline }, { strict: true })).expectPassed();
  },
);

test('a quota on one directory leaves the cluster serving', async () => {
  (await playAfter('hdfs dfs -mkdir /a; hdfs dfsadmin -setQuota 1 /a', serving)).expectPassed();
});

test('a root that admits only clients with credentials disproves nothing', async () => {
  const run = await playAfter('zkCli.sh setAcl / world:anyone:r,digest:app:x:cdrwa', serving);
  expect(run.result.failure).toMatchObject({ by: 'check/serving-unconfirmed' });
});

test('a plugin decides with its own client, and gets a note without one', async () => {
  const playWith = (client: Partial<WritesDefinition>) => {
    const store = definePlugin({
      name: 'store',
      summary: 'A daemon that does nothing',
      roles: { Store: { summary: 'idles', states: [], main: (sys) => sys.forever() } },
      writes: { check: () => ({ holds: true, saw: '' }), ...client },
    });
    const cluster = { plugins: ['store'], ...clusterOf('Store') };
    return play({ cluster, timeline: [{ expect: serving }] }, { plugins: [() => ({ ...store })] });
  };
  const hanging = await playWith({ attempt: (sys) => sys.forever() });
  expect(hanging.expectFailed().actual).toContain('did not complete a write within 5 minutes');
  const throwing = await playWith({ attempt: () => Promise.reject(new TypeError('no write')) });
  expect(throwing.expectFailed().actual).toContain('no write');
  expect((await playWith({})).report()).toContain('does not declare `writes.attempt`');
});

test('a ZooKeeper client does not sit out an outage that a script ends minutes later', async () => {
  const script =
    'cp /etc/hosts /tmp; echo 127.0.0.1 m1 > /etc/hosts; sleep 200; cp /tmp/hosts /etc';
  const timeline = [{ host: 'c1', run: script }];
  const run = await play({ cluster: zookeeper, always: serving, timeline });
  expect(run.expectFailed().actual).toContain('ConnectionLoss');
});

test('an outage in the first half of a script is found', async () => {
  const script =
    'sleep 20; cp /etc/hosts /tmp; echo 127.0.0.1 m1 > /etc/hosts; sleep 100; cp /tmp/hosts /etc; sleep 400';
  const timeline = [{ host: 'c1', run: script }];
  const run = await play({ cluster: zookeeper, always: serving, timeline });
  expect(run.expectFailed().actual).toContain('ConnectionLoss');
});

const manyChecks = { repeat: 70, steps: [{ wait: '10ms' }, { expect: serving }] };

test('a strict run tries the moments that other runs skip', async () => {
  const briefOutage = { steps: [{ wait: '15ms' }, { ...hide, for: '10ms' }] };
  const scenario = { cluster: zookeeper, timeline: [{ parallel: [manyChecks, briefOutage] }] };
  const sampled = await play(scenario);
  sampled.expectPassed();
  expect(sampled.report()).toContain('tested only 32 of 70 points in time');
  const complete = await play(scenario, { strict: true });
  expect(complete.expectFailed().actual).toContain('a new `zookeeper` client on c1');
});

test('no check is skipped altogether', async () => {
  const wrong = [{ ...hide, as: 'hidden' }, { expect: serving }, { heal: 'hidden' }];
  const timeline = [{ expect: serving }, ...wrong, manyChecks];
  const run = await play({ cluster: zookeeper, timeline });
  expect(run.expectFailed().actual).toContain('a new `zookeeper` client on c1');
});

test('the clients do not set off a fault that waits for its trigger', async () => {
  const after = { event: 'hdfs-ha/mutation-acknowledged' };
  const run = await play({
    cluster: clusterOf('NameNode', 'DataNode'),
    timeline: [
      { fault: 'kill', process: 'NameNode', after },
      { expect: serving },
      { host: 'c1', run: 'timeout 5 hdfs dfs -mkdir /a', exit: 'any' },
      { expect: notServing },
    ],
  });
  run.expectPassed();
});
