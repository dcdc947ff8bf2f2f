/** Each of these rules rejects a wrong scenario, and passes a harmless twin that differs in one place. */

import { afterAll, beforeAll, test, vi } from 'vitest';
import { definePlugin, type System, t } from '../../../../core/plugin/index.ts';
import { connect } from '../../../../core/plugin/zookeeper.ts';
import { play } from '../../../support/play.ts';

async function multi(sys: System, [operation = '']: readonly string[]) {
  await (await connect(sys, 'm1:2181')).multi([JSON.parse(operation)]);
}

const user = definePlugin({
  name: 'user',
  summary: 'Passes unchecked options to the ZooKeeper client',
  commands: { multi: { summary: 'Runs one operation', usage: 'multi JSON', main: multi } },
  workloads: {
    exits: {
      summary: 'Exits at once',
      options: { status: t.int({ about: 'its exit status' }) },
      example: { status: '0' },
      main: (_sys, { status }) => Number(status),
    },
  },
});

const OFF = '{ fault: power-off, host: m1 }';
const WORK = 'workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }';
const CREATE = `\n  - host: m1\n    run: >\n      multi '{ "create": "/a", X }'`;

/** The scenario from `timeline:` on, and the two values of its `X`. */
type Twins = readonly [scenario: string, wrong: string, harmless: string];

// biome-ignore format: a table
const TWINS: Record<string, Twins> = {
  'check/cannot-match': ['[{ expect: { event: process/exited, signal: X, times: 0 } }]', 'SIGKILL', 'KILL'],
  'check/dead-client': [`[{ wait: 3s }, { fault: power-off, host: X }, { wait: 5s }]\n${WORK}\neventually: { measure: w.errors, is: at most 99 }`, 'c1', 'm1'],
  'check/deposed-leader': ['[{ fault: pause, process: X QuorumPeerMain }, { expect: { count: leader QuorumPeerMain, is: 1 }, for: 1s }]', 'leader', 'any follower'],
  'check/goal-already-met': ['[{ host: m1, run: touch X }, { as: fix, host: m1, run: touch /f }]\nexercise: { task: Create /f }\neventually: { file: /f, host: m1 }', '/f', '/g'],
  'check/held-only-at-first': ['[{ host: m1, run: touch /f, as: mark }, { wait: 1s }, { host: m1, run: X /f }, { expect: { file: /f, host: m1 }, within: 2s, since: mark }]', 'rm', 'cat'],
  'check/matches-everything': ['[{ host: m1, run: hostname, expect: { matches: "X" } }]', '.*', 'm.*'],
  'check/misplaced-option': [CREATE, '"mode": "ephemeral"', '"mode": "ephemeral", "options": { "mode": "ephemeral" }'],
  'check/missing-dollar': ['[{ host: m1, run: "X {{port}} /etc/hosts", exit: 1 }]\nlet: { port: 2181 }', 'cat', 'grep -F'],
  'check/never-triggered': ['[{ host: m1, run: touch X; sleep 1; touch /b }]\nwhenever: { when: { file: /a, host: m1 }, then: { file: /b, host: m1 }, within: 5s }', '/c', '/a'],
  'check/no-operations': [`[{ wait: X }, { expect: { measure: w.errors, is: 0 } }]\n${WORK}`, '1us', '5s'],
  'check/nothing-to-check': ['[{ wait: 1s }]\nnever: { file: X, host: m1, contains: oops }', '/etc/hots', '/etc/hosts'],
  'check/one-seed': ['[{ host: m1, run: uname }]\nX: at most 1s }', 'over-seeds: { measure: zookeeper.without-leader, most', 'eventually: { measure: zookeeper.without-leader, is'],
  'check/random-hosts': ['[{ wait: 1s }]\nalways: { process: QuorumPeerMain, host: X of QuorumPeerMain, is: running }', 'minority', 'majority'],
  'check/rest-without-fault': ['[X, { expect: { file: /etc/hosts, host: rest }, for: 1s }]', '{ wait: 1s }', OFF],
  'check/shutdown-never-began': ['[{ host: m1, run: shutdown -r +5; X }]', 'true', 'shutdown -c'],
  'check/some-hosts': ['[{ host: m1, run: touch /f }, { expect: { not: { file: /f, host: [X, m3] } } }]', 'm1', 'm2'],
  'check/unknown': ['[{ wait: 1s }, { fault: pause, process: each QuorumPeerMain }, { wait: X }, { heal: all }, { wait: 10s }]\nalways: { znode: /zookeeper }', '1m', '1s'],
  'check/unknown-option': [CREATE, '"options": { "mdoe": "ephemeral" }', '"options": { "data": "spare" }'],
  'check/workload-failed': ['[{ host: m1, run: sleep 1 }]\nworkloads: { w: { workload: user/exits, host: c1, status: X } }', '1', '0'],
};

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));
afterAll(() => void vi.restoreAllMocks());

test.each(Object.entries(TWINS))(
  'the strict rule %s fails a vacuous scenario and passes its harmless twin',
  async (rule, [scenario, wrong, harmless]) => {
    const options = { cluster: 'quorate/zookeeper', plugins: [() => ({ ...user })], strict: true };
    const run = (value: string) => play(`timeline: ${scenario.replace('X', value)}\n`, options);
    (await run(wrong)).expectFailed(rule);
    (await run(harmless)).expectPassed();
  },
);
