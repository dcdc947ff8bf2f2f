/** What nobody can observe is unknown; every key of a check counts; and a leader must be able to lead. */

import { describe, expect, test } from 'vitest';
import { ENSEMBLE, LINUX, resultOf, verdictOf } from '../../../support/verdicts.ts';

const FAILS = /^the check failed/;
const WITH_CLIENT = {
  plugins: ['zookeeper'],
  hosts: {
    m1: { roles: 'QuorumPeerMain' },
    m2: { roles: 'QuorumPeerMain' },
    m3: { roles: 'QuorumPeerMain' },
    c1: {},
  },
};
const NAMES = 'let: { old: leader QuorumPeerMain, other: any follower QuorumPeerMain }';

describe('powered-off hosts', () => {
  const withoutPower = (step: string) =>
    verdictOf(`timeline:
  - { host: m1, run: "touch /f; sync" }
  - { fault: power-off, host: m1, for: 5s }
  - { ${step} }`);

  test.each([
    'expect: { file: /f, host: m1, exists: false }',
    'expect: { not: { file: /f, host: m1 } }',
    'expect: { not: { any: [{ file: /f, host: m1 }, { file: /f, host: m2 }] } }',
    'expect: { file: /f, host: m1, exists: false }, within: 10s',
  ])('a powered-off host does not satisfy `%s`', async (step) =>
    expect(await withoutPower(step)).toMatch(FAILS),
  );

  test.each([
    'expect: { not: [{ file: /f, host: m1 }, { file: /f, host: m2 }] }',
    'expect: { any: [{ file: /f, host: m1 }, { file: /etc/hosts, host: m2 }] }',
    'host: m1, run: test -f /f, exit: any',
  ])('a powered-off host does not affect `%s`', async (step) =>
    expect(await withoutPower(step)).toBe('passed'),
  );

  test.each(['exit: nonzero', 'exit: any, expect: { not: { contains: f } }'])(
    'a powered-off host gives no result that satisfies `%s`',
    async (result) =>
      expect(await withoutPower(`host: m1, run: ls /f, ${result}`)).toMatch(/^m1 is powered off/),
  );

  test('a powered-off host does not match an empty screen in a transcript', async () => {
    expect(await withoutPower('transcript: "root@m1:~# rm /f\\n"')).toMatch(/^m1 is powered off/);
    expect(await withoutPower('transcript: "root@m2:~# rm -f /f\\n"')).toBe('passed');
  });

  test('a command interrupted by a power loss has no exit code', async () => {
    const text = (cut: string) => `timeline:
  - parallel: [{ host: m1, run: "sleep 2; false", exit: nonzero }, { at: ${cut}, fault: power-off, host: m1 }]`;
    expect(await verdictOf(text('1s'))).toMatch(/^m1 is powered off/);
    expect(await verdictOf(text('3s'))).toBe('passed');
  });
});

test('a znode does not count as absent while no server is serving', async () => {
  const text = (step: string, watch = '') => `timeline:
  - { host: m1, run: zkCli.sh create /lock }
  - steps: [{ fault: kill, process: leader QuorumPeerMain }, { ${step} }]
    ${watch}`;
  const lock = '{ znode: /lock, exists: true }';
  expect(await verdictOf(text(`expect: { not: ${lock} }, within: 5s`), ENSEMBLE)).toMatch(FAILS);
  const { vacuous } = await resultOf(text('wait: 5s', `always: ${lock}`), ENSEMBLE);
  expect(vacuous[0]?.why).toMatch(/^the check could not be evaluated for 0\.\d+ s$/);
  const allowed = `always: { any: [${lock}, { not: { cluster: led } }] }`;
  expect(await verdictOf(text('wait: 5s', allowed), ENSEMBLE)).toBe('passed');
});

test('unverified data counts as neither lost nor safe', async () => {
  const text = (check: string) => `workloads: { w: { workload: zookeeper/counters, host: c1 } }
timeline: [{ wait: 2s }, { fault: kill, process: w }]
eventually: ${check}`;
  for (const check of [
    '{ measure: w.lost, is: 0 }',
    '{ not: { measure: w.lost, is: at least 1 } }',
  ])
    expect(await verdictOf(text(check), WITH_CLIENT)).toMatch(FAILS);
});

describe('always, never and for', () => {
  test('`always`, `never` and `for` observe the first moment and the last step', async () => {
    const text = (before: string, last: string) => `timeline:
  - { host: m1, run: ${before} /f }
  - { steps: [{ host: m1, run: rm -f /f }, { write: ${last}, host: m1, content: x }], never: { file: /f, host: m1 } }`;
    expect(await verdictOf(text('touch', '/g'))).toMatch(/^a `never` check became true/);
    expect(await verdictOf(text('rm -f', '/f'))).toMatch(/^a `never` check became true/);
    expect(await verdictOf(text('rm -f', '/g'))).toBe('passed');
  });

  test('`always`, `never` and `for` observe a process that is paused from the start', async () => {
    const text = `timeline:
  - { fault: pause, process: any follower QuorumPeerMain, for: 1s }
  - { steps: [{ wait: 2s }], always: { process: QuorumPeerMain, is: running } }`;
    expect(await verdictOf(text, ENSEMBLE)).toMatch(/^an `always` check became false/);
  });

  test('`always`, `never` and `for` observe a measure that grows without an event', async () => {
    const text = (
      time: string,
    ) => `workloads: { w: { workload: zookeeper/counters, host: c1, every: 200ms } }
timeline:
  - { wait: 2s }
  - { fault: pause, process: each QuorumPeerMain, as: pause }
  - { expect: { measure: w.longest-outage, is: at most 2s }, for: ${time} }
  - { heal: pause }`;
    expect(await verdictOf(text('3s'), WITH_CLIENT)).toMatch(FAILS);
    expect(await verdictOf(text('1s'), WITH_CLIENT)).toBe('passed');
  });

  test('`always`, `never` and `for` resolve their selectors when they begin', async () => {
    const text = (
      host: string,
    ) => `timeline: [{ fault: kill, process: any follower QuorumPeerMain }, { wait: 1s }]
never: { event: process/exited, program: QuorumPeerMain, host: ${host} }`;
    expect(await verdictOf(text('each follower QuorumPeerMain'), ENSEMBLE)).toMatch(
      /^a `never` check became true/,
    );
    expect(await verdictOf(text('leader QuorumPeerMain'), ENSEMBLE)).toBe('passed');
    const { failure } = await resultOf(text('observer QuorumPeerMain'), ENSEMBLE);
    expect(failure).toMatchObject({ kind: 'selector', exit: 1 });
  });
});

describe('leaders', () => {
  test.each([
    ['is cut off', '{ fault: partition, between: [old, rest], for: 2s }', false],
    ['reaches only a client', '{ fault: partition, between: [[old, c1], rest], for: 2s }', false],
    ['is paused', '{ fault: pause, process: leader QuorumPeerMain, for: 2s }', false],
    [
      'has only paused followers',
      '{ fault: pause, process: each follower QuorumPeerMain, for: 2s }',
      false,
    ],
    ['has lost one follower', '{ fault: partition, between: [other, rest], for: 2s }', true],
    ['has lost its client', '{ fault: partition, between: [c1, rest], for: 2s }', true],
    [
      'may be cut off later',
      '{ fault: partition, between: [old, rest], before: { call: fsync, nth: 99 }, if possible: true }',
      true,
    ],
  ])('`cluster: led` evaluates a leader that %s', async (_, fault, leads) => {
    const text = `${NAMES}\ntimeline: [${fault}, { wait: 3s }]`;
    const { measures } = await resultOf(text, WITH_CLIENT);
    expect(measures['zookeeper.without-leader']?.value).toBeCloseTo(leads ? 0 : 2e6, -4);
    const verdict = await verdictOf(`${text}\nalways: { cluster: led }`, WITH_CLIENT);
    expect(verdict).toMatch(leads ? /^passed$/ : /^an `always` check became false/);
  });

  test('a leader needs more than half of the weight', async () => {
    const servers = Object.fromEntries([1, 2, 3].map((id) => [`server.${id}`, `m${id}:2888:3888`]));
    const cluster = {
      ...ENSEMBLE,
      conf: { 'zoo.cfg': { ...servers, 'group.1': '1:2:3', 'weight.1': 10 } },
    };
    const text = (host: string) => `timeline:
  - { fault: pause, process: QuorumPeerMain, host: ${host} }
  - { expect: { cluster: led } }`;
    const { steps } = await resultOf(
      'timeline: [{ expect: { role: QuorumPeerMain, host: m1, is: leader } }]',
      cluster,
    );
    const led = steps.at(-1)!.passed;
    expect(await verdictOf(text('m1'), cluster)).toMatch(FAILS);
    expect(await verdictOf(text('[m2, m3]'), cluster)).toMatch(led ? /^passed$/ : FAILS);
  });

  test('a standalone server always counts as a leader', async () => {
    const { measures } = await resultOf('timeline: [{ wait: 5s }]', { ...ENSEMBLE, hosts: ['m1'] });
    expect(measures['zookeeper.without-leader']).toMatchObject({ value: 0 });
  });

  test('a leader on another host takes over only after the timeout', async () => {
    const text = (limit: string) => `${NAMES}
timeline:
  - { fault: partition, between: [old, rest], as: cut }
  - { expect: { count: leader QuorumPeerMain, host: old, is: 1 } }
  - { expect: { count: leader QuorumPeerMain, except: old, is: 1 }, within: ${limit}, since: cut }`;
    expect(await verdictOf(text('2s'), ENSEMBLE)).toMatch(FAILS);
    expect(await verdictOf(text('8s..15s'), ENSEMBLE)).toBe('passed');
  });
});

describe('check keys', () => {
  const text = (check: string) => `${NAMES}
timeline:
  - { host: m1, run: "echo abc > /f" }
  - { fault: partition, between: [other, rest] }
  - { host: old, run: zkCli.sh create /a v }
  - { expect: ${check} }`;

  test.each([
    [
      '{ file: /f, host: m1, is: wrong, contains: b }',
      '{ file: /f, host: m1, is: abc, contains: b }',
    ],
    [
      '{ log: QuorumPeerMain, host: old, is: { not: { contains: LEADING } } }',
      '{ log: leader QuorumPeerMain, is: { not: { contains: FATAL } } }',
    ],
    [
      '{ process: leader QuorumPeerMain, host: other }',
      '{ process: leader QuorumPeerMain, host: old }',
    ],
    [
      '{ role: follower QuorumPeerMain, host: old, is: leader }',
      '{ role: QuorumPeerMain, any-host: all, is: leader }',
    ],
    ['{ file: /f, any-host: [m2, m3] }', '{ file: /f, any-host: all }'],
    ['{ znode: /a, is: v, seen-from: [old, other] }', '{ znode: /a, is: v, seen-from: old }'],
  ])('every key in a check affects the result: %s', async (wrong, right) => {
    expect(await verdictOf(text(wrong), ENSEMBLE)).toMatch(/^the check failed|matches nothing/);
    expect(await verdictOf(text(right), ENSEMBLE)).toBe('passed');
  });

  test.each([
    ['{ file: /f, host: m1, exists: false, contains: b }', '`contains` cannot be used with'],
    ['{ znode: /a, exists: false, is: v }', '`is` cannot be used with'],
    ['{ process: old, is: gone }', '`old` is not a role'],
    ['{ count: majority of QuorumPeerMain, is: 3 }', 'it counts all matches'],
    ['{ file: /f, host: m1, any-host: m2 }', 'either `host` or `any-host`'],
    ['{ file: /f }', 'add `host` or `any-host`'],
  ])('a check key that cannot affect the result is rejected: %s', async (check, message) => {
    await expect(verdictOf(text(check), ENSEMBLE)).rejects.toThrow(message);
  });

  test('a terminal check key that cannot affect the result is rejected', async () => {
    const took =
      'timeline: [{ host: m1, terminal: t, run: ls }, { terminal: t, expect: { took: 1s } }]';
    await expect(verdictOf(took, LINUX)).rejects.toThrow('`took` cannot be used');
  });

  test('`any-host: all` omits hosts that never ran the daemon', async () => {
    const never = 'never: { process: QuorumPeerMain, any-host: all, is: gone }';
    expect(await verdictOf(`timeline: [{ wait: 1s }]\n${never}`, WITH_CLIENT)).toBe('passed');
    const kill = 'timeline: [{ fault: kill, process: any follower QuorumPeerMain }]';
    expect(await verdictOf(`${kill}\n${never}`, WITH_CLIENT)).toMatch(
      /^a `never` check became true/,
    );
  });
});

test.each([
  ['cut', /had no effect/],
  ['all', /had no effect/],
  ['everything', /^passed check\/fault-never-fired$/],
])('`heal: %s` reports a fault whose trigger has not fired', async (what, verdict) => {
  const text = `timeline:
  - { fault: partition, between: [m1, rest], before: { call: fsync, nth: 500 }, as: cut }
  - { heal: ${what} }`;
  expect(await verdictOf(text)).toMatch(verdict);
});
