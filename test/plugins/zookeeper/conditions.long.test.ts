/** Servers say why they are waiting, and checks count the votes. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const FAIL = '{ host: c1, run: "false" }';
const WRITES = 'workloads: { w: { workload: zookeeper/counters, host: c1, every: 50ms } }';
const FOURTH = 'hosts: { m4: { roles: [QuorumPeerMain] } }';
const CANDIDATES =
  'plugins: [recipes], hosts: { c1: { roles: master-candidate }, c2: { roles: master-candidate } }';

async function failureOf(cluster: string, steps: readonly string[], more = '') {
  const text = `cluster: { extends: quorate/zookeeper, ${cluster} }\n${more}\ntimeline: [${steps}]`;
  const { actual, conditions = [] } = (await play(text, { executor: 'inline' })).result.failure!;
  const said = conditions.map(({ host, code, message }) => `${host} ${code} ${message}`).join('\n');
  return { actual, conditions, said };
}

test('a busy ensemble that has recovered has no condition, nor has a backup master', async () => {
  const steps = [
    '{ fault: pause, process: leader QuorumPeerMain, for: 12s }',
    '{ wait: 25s }',
    FAIL,
  ];
  expect((await failureOf(CANDIDATES, steps, WRITES)).said).toBe('');
});

test.each([
  ['', '3 of 4 votes', '2 (m1, m2)'],
  ['group.1: "1:2:3:4", weight.1: 2, weight.3: 2', 'a weight of 4 out of 6', '3 (votes: m1, m2)'],
  ['group.1: "1:2", group.2: "3:4"', 'a majority in 2 of 2 groups', '1 (votes: m1, m2)'],
])('each half of an ensemble with {%s} needs %s', async (conf, needs, has) => {
  const { said, actual } = await failureOf(`${FOURTH}, conf: { zoo.cfg: { ${conf} } }`, [
    '{ fault: partition, between: [[m3, m4], rest] }',
    '{ wait: 20s }',
    '{ expect: [{ cluster: serving }, { cluster: led }] }',
  ]);
  expect(said).toContain(
    `m1 zookeeper/looking is looking for a leader: needs ${needs}, has ${has}, lacks m3, m4\n`,
  );
  const count = `a leader needs ${needs}, but can get at most ${has}`;
  expect(actual).toContain(`no leader with a quorum: ${count}`);
  expect(actual).toContain(`no QuorumPeerMain is leader: ${count}`);
});

test('a leader that has just been partitioned is counted by itself', async () => {
  const { actual } = await failureOf('', [
    '{ fault: partition, between: [leader QuorumPeerMain, rest] }',
    '{ expect: { cluster: whole } }',
  ]);
  expect(actual).toMatch(/(m\d) needs 2 of 3 votes, but can get only 1 \(\1\)/);
});

test('a server that is cut off from the leader alone says what it has heard', async () => {
  const { said } = await failureOf('', [
    '{ fault: partition, between: [leader QuorumPeerMain, m1] }',
    '{ wait: 20s }',
    FAIL,
  ]);
  expect(said).toMatch(/^m1 .* has 1 \(m1\), lacks m2, m3; m\d last reported that m\d leads$/);
});

test('the last server is read-only, and a recipe has no connection', async () => {
  const { said } = await failureOf(
    `${CANDIDATES}, conf: { java.env: "SERVER_JVMFLAGS=-Dreadonlymode.enabled=true\\n" }`,
    ['{ fault: kill, process: QuorumPeerMain, host: [m2, m3] }', '{ wait: 10s }', FAIL],
  );
  expect(said).toContain('m1 zookeeper/read-only');
  expect(said).toContain('c1 recipes/disconnected');
});

test('hung disks hold up the log, and with it the commit', async () => {
  const { said } = await failureOf(
    '',
    ['{ fault: disk, host: each follower QuorumPeerMain, is: hung }', '{ wait: 3s }', FAIL],
    WRITES,
  );
  expect(said).toMatch(/log-stalled has waited [\d.]+ s for the disk/);
  expect(said).toMatch(/(m\d) zookeeper\/waiting-for-acks .* needs 2 of 3 votes, has 1 \(\1\)/);
});

test.each([
  ['{ fault: disk, host: m1, is: hung }', 'waiting-for-disk', 'accept the epoch'],
  ['{ fault: partition, between: [m1, rest], ports: 2888 }', 'syncing is still connecting', 'join'],
])('after %s, a new leader waits for its follower', async (fault, ofFollower, phase) => {
  const { said } = await failureOf('', [
    '{ fault: kill, process: leader QuorumPeerMain }',
    fault,
    '{ wait: 3s }',
    FAIL,
  ]);
  expect(said).toContain(`m1 zookeeper/${ofFollower}`);
  expect(said).toContain(`is waiting for a quorum to ${phase}: needs 2 of 3 votes, has 1`);
});

test('a server that cannot store the epoch says why it retries', async () => {
  const { said } = await failureOf('', [
    '{ fault: disk, host: m1, is: full }',
    '{ fault: kill, process: leader QuorumPeerMain }',
    '{ wait: 500ms }',
    FAIL,
  ]);
  expect(said).toMatch(/m1 zookeeper\/retrying .*No space left/);
});

test.each([
  ['maxClientCnxns', 'from c1: the limit of 1 per host'],
  ['maxCnxns', 'connection limit of 1'],
])('%s is reported only while it keeps a client out', async (key, text) => {
  const cluster = `conf: { zoo.cfg: { ${key}: 1 } }`;
  const steps = [
    '{ host: c1, terminal: a, run: zkCli.sh -server m1 }',
    '{ wait: 1s }',
    '{ host: c1, run: echo srvr | nc m1 2181, exit: any }',
  ];
  const { conditions } = await failureOf(cluster, [...steps, FAIL]);
  expect(conditions).toMatchObject([{ host: 'm1', key, message: expect.stringContaining(text) }]);
  const after = await failureOf(cluster, [
    ...steps,
    '{ terminal: a, type: quit }',
    '{ wait: 1s }',
    FAIL,
  ]);
  expect(after.said).toBe('');
});
