/** Checks ask what a client would see, of the hosts that were meant, until the one end of the timeline. */

import { describe, expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';
import { ENSEMBLE, LINUX, resultOf } from '../../../support/verdicts.ts';
import { failureOf, LIT, turning } from '../lamp.ts';

const Q = 'QuorumPeerMain';
const NAMES = `let: { old: leader ${Q}, other: any follower ${Q} }`;
const kill = (host: string) => `{ fault: kill, process: ${Q}, host: ${host} }`;
const KILL_LEADER = `{ fault: kill, process: leader ${Q} }`;
const CUT = '{ fault: partition, between: [old, rest] }';
const LED = '{ cluster: led }';
const REELECT = `whenever: { when: { not: ${LED} }, then: ${LED}, within: 15s }`;
const CREATE = '{ host: m1, run: zkCli.sh create /a }';
const IDLE = 'workloads: { w: { workload: zookeeper/idle, host: m1 } }';
const COUNTERS = 'workloads: { w: { workload: zookeeper/counters, host: m1 } }';
const LIMIT = '{ measure: zookeeper.without-leader, is: at most 15s }';

/** The kind of the failure, and a timeline in which `X` is replaced once so that it fails, and once so that it passes. */
type Twin = readonly [kind: string, timeline: string, wrong: string, right: string];

function testTwins(twins: readonly Twin[], head = NAMES, cluster: object = ENSEMBLE): void {
  test.each(twins)(
    'the run fails with %s for %s, given %s',
    async (kind, timeline, wrong, right) => {
      const failureWith = async (value: string) =>
        (await resultOf(`${head}\ntimeline: ${timeline.replace('X', value)}`, cluster)).failure;
      expect((await failureWith(wrong))?.kind).toBe(kind);
      expect((await failureWith(right))?.message).toBeUndefined();
    },
  );
}

describe('checks on a paused server', () => {
  testTwins([
    [
      'expectation',
      `[${CREATE}, { fault: pause, process: each ${Q}, host: X }, { expect: { znode: /a } }]`,
      'all',
      'other',
    ],
    [
      'expectation',
      `[{ fault: pause, process: ${Q}, host: other }, { expect: { not: { znode: /a, seen-from: X } } }]`,
      'other',
      'old',
    ],
  ]);
});

describe('the end of a timeline', () => {
  testTwins([
    ['never', `[${CUT}]\n${REELECT}\nnever: { event: zookeeper/X }`, 'elected', 'truncated'],
    ['expectation', `[${kill('old')}]\nX\neventually: ${LED}`, '', REELECT],
    [
      'whenever',
      `[${CUT}]\nwhenever: [{ when: { not: ${LED} }, then: ${LED}, within: 15s }, { when: { event: zookeeper/elected }, then: X, within: 2s }]`,
      '{ cluster: whole }',
      LED,
    ],
    [
      'never',
      `[{ wait: 2s }, X]\n${IDLE}\nnever: { event: zookeeper/session-closed }`,
      '{ host: m1, run: "echo quit | zkCli.sh" }',
      '{ wait: 1s }',
    ],
    ['always', `[${kill('X')}, { wait: 5s }]\nalways: ${LIMIT}`, '[old, other]', 'old'],
    [
      'never',
      `[{ steps: [${kill('X')}, { wait: 5s }], never: { not: ${LIMIT} } }]`,
      '[old, other]',
      'old',
    ],
    ['expectation', `[${kill('X')}, { expect: ${LIMIT}, for: 5s }]`, '[old, other]', 'old'],
    [
      'expectation',
      `[${CUT}, { wait: 12s }, X, { wait: 1s }]\neventually: ${LIMIT}`,
      KILL_LEADER,
      '{ wait: 1s }',
    ],
    ['always', `[{ wait: 1s }]\n${COUNTERS}\nalways: { measure: w.lost, is: X }`, '1', '0'],
  ]);

  test('a step starts after all events from the handler that ended the previous step', async () => {
    const boss = definePlugin({
      name: 'boss',
      summary: 'Reports two events at once',
      events: { rose: t.event({}, () => 'rises'), spoke: t.event({}, () => 'speaks') },
      commands: {
        rise: {
          summary: 'Rises and speaks',
          usage: 'rise',
          async main(sys) {
            await sys.sleep(1_000);
            sys.observe('rose');
            sys.observe('spoke');
          },
        },
      },
    });
    const timeline = [
      { host: 'm1', run: 'rise &' },
      { wait: { event: 'boss/rose' } },
      { expect: { event: 'boss/spoke', times: 1 } },
    ];
    (await play({ cluster: LINUX, timeline }, { plugins: [boss] })).expectPassed();
  });
});

describe('a selector in a check', () => {
  const deaths = (count: string) => `[{ repeat: ${count}, steps: [${KILL_LEADER}, { wait: 5s }] }]`;
  const answered = (when: string) =>
    `${deaths('X')}\nwhenever: { when: ${when}, then: ${LED}, within: 4s }`;
  testTwins([
    ['expectation', `[X, { expect: { process: ${Q}, host: each ${Q} } }]`, kill('other'), CUT],
    ['expectation', `[X, { expect: { process: each ${Q} } }]`, kill('other'), CUT],
    [
      'expectation',
      `[${CREATE}, X, { expect: { znode: /a, seen-from: each ${Q} }, within: 1s }]`,
      kill('other'),
      '{ wait: 1s }',
    ],
    ...['m1', 'm2', 'm3'].map(
      (host): Twin => ['never', `[X]\nnever: { process: any ${Q}, is: gone }`, kill(host), CUT],
    ),
    ['always', `[${kill('X')}]\nalways: { process: majority of ${Q} }`, '[m1, m3]', 'm2'],
    [
      'never',
      `[${kill('X')}]\nnever: { process: ${Q}, host: 2 of ${Q}, is: gone }`,
      '[m2, m3]',
      'm1',
    ],
    [
      'expectation',
      `[${CUT}, { expect: { count: leader ${Q}, host: rest, is: 1 }, within: X }]`,
      '2s',
      '15s',
    ],
    ['whenever', answered(`{ event: process/exited, host: leader ${Q} }`), '2', '1'],
    ['whenever', answered(`{ process: leader ${Q}, is: gone }`), '2', '1'],
    ['whenever', answered(`{ process: ${Q}, any-host: all, is: gone }`), '2', '1'],
    [
      'whenever',
      `[${kill('old')}]\nwhenever: { when: { not: ${LED} }, then: { log: leader ${Q}, contains: X }, within: 4s }`,
      'OBSERVING',
      'LEADING',
    ],
  ]);

  test("a selector does not attribute a follower's events to the leader that it later becomes", async () => {
    const { failure, vacuous } = await resultOf(
      `${NAMES}\ntimeline: [{ host: each follower ${Q}, run: uname }, ${kill('old')}, { wait: 5s }]
whenever: { when: { event: process/started, program: uname, host: leader ${Q} }, then: { not: ${LED} }, within: 1s }`,
      ENSEMBLE,
    );
    expect([failure, vacuous[0]?.code]).toEqual([undefined, 'check/never-triggered']);
  });
});

describe('`since`', () => {
  const uname = '{ host: m1, run: uname }';
  const started = (program: string) => `event: process/started, program: ${program}`;
  testTwins(
    [
      [
        'whenever',
        `[{ wait: 1s, as: go }, { steps: [${uname}, { host: m1, run: id }, X], whenever: { when: { ${started('uname')}, since: go }, then: { ${started('id')} }, within: 1s } }]`,
        uname,
        '{ wait: 1s }',
      ],
      [
        'expectation',
        `[{ host: m1, run: uname, as: a }, { host: m1, run: id, as: b }, { expect: { ${started('uname')} }, within: 1s, since: X }]`,
        'b',
        'a',
      ],
    ],
    '',
    LINUX,
  );
  testTwins([
    [
      'expectation',
      `[{ host: m1, run: "(sleep 1; zkCli.sh create /a) &" }, { fault: kill, process: leader ${Q}, after: { call: fsync }, as: hit }, { expect: { count: leader ${Q}, except: old, is: 1 }, within: X, since: hit }]`,
      '6s..9s',
      '9s',
    ],
  ]);
});

describe('`fails` with the name of a step', () => {
  const bad = '{ file: /bad, host: m1 }';
  const touch = '{ host: m1, run: "(sleep 1; touch /bad) &" }';
  testTwins(
    [
      [
        'fails',
        `[${touch}, { as: slow, wait: 2s }]\nnever: ${bad}\nfails: X`,
        '{ by: slow }',
        '{ by: never, at: slow }',
      ],
      [
        'fails',
        `[${touch}, { as: group, never: ${bad}, steps: [{ as: slow, wait: 2s }] }]\nfails: { by: X }`,
        'slow',
        'group',
      ],
    ],
    '',
    LINUX,
  );
  testTwins([
    [
      'fails',
      `[{ as: look, expect: { role: ${Q}, host: X, is: looking } }]\nfails: { by: look }`,
      `observer ${Q}`,
      'old',
    ],
  ]);
});

describe('plugin checks', () => {
  test.each([
    ['listed', 'plugin/bad-verdict'],
    ['vague', 'plugin/bad-verdict'],
    ['curious', 'plugin/unrecorded-event'],
  ])('a plugin check that is %s ends the run with %s and a hint', async (state, kind) => {
    const other = 'sometimes: { event: host/powered-off }';
    const failure = await failureOf([turning(state), '{ wait: 1s }'], `never: ${LIT}\n${other}`);
    expect(failure).toMatchObject({ kind, exit: 3, hint: expect.any(String) });
  });

  test('a plugin check that reads the clock is evaluated between events', async () => {
    const group = `{ always: ${LIT}, steps: [{ wait: 3s }, { host: m1, run: turn on }] }`;
    const failure = await failureOf(['{ host: m1, run: turn fading }', group]);
    expect(failure?.atMs).toBeLessThan(1_500);
  });
});

describe('a host that loses power in the first step', () => {
  const timeline =
    '[{ fault: power-off, host: m1 }]\nnever: { file: /etc/hosts, any-host: all, contains: X }';
  testTwins(
    [
      ['never', timeline.replace('any-host: all', 'host: [m1, m3]'), 'm1', 'm9'],
      ['never', timeline, 'm1', 'm9'],
    ],
    '',
    LINUX,
  );
});
