/** Equivalent timelines get the same verdict. The scenarios are generated, and run on a ZooKeeper ensemble. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

type Step = Record<string, unknown>;

const ZK = 'QuorumPeerMain';
const WATCH_NOTES: readonly unknown[] = [
  'check/did-not-last',
  'check/false-later',
  'check/not-verified',
];
/** No claim uses `x1` or `x2`. */
const cluster = { extends: 'quorate/zookeeper', hosts: { x1: {}, x2: {} } };

const wait = (seconds: number): Step => ({ wait: `${seconds}s` });
const soon = (check: object): Step => ({ expect: check, within: '2m' });
const oneOf = (...choices: Step[][]) => fc.constantFrom(...choices);
const inOrder = (...parts: fc.Arbitrary<Step[]>[]) => fc.tuple(...parts).map((all) => all.flat());

const running = { process: ZK, host: 'f', is: 'running' };
const locked = { znode: '/lock', exists: true };
const followers = (is: number) => ({ count: `follower ${ZK}`, is });
const holdLock = (timeoutMs: number): Step[] => [
  { terminal: 'holder', host: 'c1', run: `zkCli.sh -timeout ${timeoutMs} -server m1` },
  { terminal: 'holder', type: 'create -e /lock', expect: { contains: 'Created' } },
];
const HEAL = { heal: 'disruption' };

/** Each kind has true and false claims, all of which pass a plain run. */
const claims = fc.oneof(
  inOrder(
    oneOf(holdLock(20_000), holdLock(40_000)),
    oneOf(
      [{ fault: 'partition', between: ['c1', 'rest'], as: 'disruption' }],
      [{ fault: 'pause', process: 'holder', as: 'disruption' }],
    ),
    oneOf([], [wait(3)], [wait(4)]),
    oneOf([{ expect: locked }]),
    oneOf(
      [wait(1)],
      [HEAL],
      [HEAL, wait(60)],
      [wait(60), HEAL],
      [soon({ ...locked, exists: false })],
      [wait(60), { expect: { ...locked, exists: false } }],
    ),
  ),
  inOrder(
    oneOf([{ fault: 'partition', between: ['f', 'rest'], as: 'disruption' }]),
    oneOf([], [wait(2)]),
    oneOf([{ expect: followers(2) }], [soon(followers(1))]),
    oneOf([wait(1)], [HEAL], [wait(40), HEAL], [soon(followers(1))]),
  ),
  inOrder(
    oneOf([{ host: 'f', run: 'zkServer.sh stop' }]),
    oneOf([], [{ host: 'f', run: 'rm /root/zookeeper-3.8.4/data/myid' }]),
    oneOf([{ heal: 'daemons' }, soon(running)]),
    oneOf(
      [],
      [wait(10)],
      [wait(5), { fault: 'power-off', host: 'f' }, soon({ ...running, is: 'gone' })],
    ),
  ),
  // The client exits without closing its session.
  inOrder(
    oneOf([{ fault: 'kill', process: ZK, host: 'f' }]),
    oneOf(
      ...['', '-e'].map((flag) => [
        { host: `leader ${ZK}`, run: `zkCli.sh -timeout 20000 create ${flag} /lock` },
      ]),
    ),
    oneOf([], [wait(2)]),
    oneOf([{ expect: locked }]),
    oneOf([], [wait(5)]),
  ),
  inOrder(
    oneOf([{ fault: 'partition', between: ['f', 'rest'], for: '20s' }]),
    oneOf(
      [
        { host: `leader ${ZK}`, run: 'zkCli.sh create /new' },
        { expect: { znode: '/new', exists: false, 'seen-from': 'f' } },
      ],
      [soon(followers(1))],
    ),
    oneOf([], [wait(40)]),
  ),
);

async function run(timeline: readonly Step[], rest: object = {}) {
  const scenario = { cluster, uptime: '0s', let: { f: `any follower ${ZK}` }, timeline, ...rest };
  return (await play(scenario, { strict: true })).result;
}

/** The laws draw the same claims again and again. */
const verdicts = new Map<string, Promise<boolean>>();

function lasts(timeline: readonly Step[]): Promise<boolean> {
  return verdicts.getOrInsertComputed(JSON.stringify(timeline), () => judge(timeline));
}

/** Leaves out the notes that go by the shape of a timeline. */
async function judge(timeline: readonly Step[]): Promise<boolean> {
  const { failure, vacuous } = await run(timeline);
  expect(failure?.kind ?? 'strict', failure?.message).toBe('strict');
  return !vacuous.some(({ code }) => WATCH_NOTES.includes(code));
}

type Edit = (timeline: Step[]) => Step[];

/** The check has reacted to the restart, so the kill three minutes later is no part of its claim. */
const RECOVERY: Step[] = [
  { host: 'f', run: '(sleep 200; pkill -9 java) >/dev/null 2>&1 &' },
  { fault: 'restart', process: ZK, host: 'f' },
  wait(25),
  { expect: running },
];

async function expectSameVerdicts(edits: fc.Arbitrary<Edit>, numRuns = 40) {
  const seen = new Set<boolean>();
  const cases = fc
    .tuple(claims, edits)
    .map(([timeline, edit]) => ({ timeline, edited: edit(timeline) }));
  const changed = cases.filter(
    ({ timeline, edited }) => JSON.stringify(timeline) !== JSON.stringify(edited),
  );
  const law = fc.asyncProperty(changed, async ({ timeline, edited }) => {
    const verdict = await lasts(timeline);
    seen.add(verdict);
    expect(await lasts(edited)).toBe(verdict);
  });
  await fc.assert(law, { numRuns, endOnFailure: true });
  expect(seen.size).toBe(2);
}

const inserted = (steps: fc.Arbitrary<Step[]>) =>
  fc.tuple(steps, fc.nat(1_000)).map(
    ([added, place]): Edit =>
      (timeline) =>
        timeline.toSpliced(place % (timeline.length + 1), 0, ...added),
  );

const appended = (steps: fc.Arbitrary<Step[]>) =>
  steps.map(
    (added): Edit =>
      (timeline) => [...timeline, ...added],
  );

const eachWait =
  (replace: (seconds: number) => Step): Edit =>
  (timeline) =>
    timeline.map((step) => (step.wait ? replace(Number.parseFloat(String(step.wait))) : step));

test('an unrelated check changes no verdict', async () => {
  const hostsFile = { file: '/etc/hosts', host: 'x1' };
  const touchLater = { host: 'x1', run: '(sleep 50; touch /f) >/dev/null 2>&1 &' };
  await expectSameVerdicts(inserted(oneOf([{ expect: hostsFile }], [soon(hostsFile)])), 20);
  await expectSameVerdicts(appended(oneOf([touchLater, soon({ file: '/f', host: 'x1' })])));
});

test('an unrelated fault changes no verdict', async () => {
  const delay = { fault: 'delay', between: ['x1', 'x2'], by: '1ms' };
  const faults = oneOf([delay], [{ ...delay, for: '8s' }], [{ fault: 'power-off', host: 'x2' }]);
  await expectSameVerdicts(inserted(faults), 80);
  await expectSameVerdicts(appended(faults), 20);
});

test('splitting a wait changes no verdict', async () => {
  const split = (parts: number) =>
    eachWait((seconds) => ({ repeat: parts, steps: [wait(seconds / parts)] }));
  await expectSameVerdicts(fc.constantFrom(2, 125).map(split));
  expect([await lasts(RECOVERY), await lasts(split(125)(RECOVERY))]).toEqual([true, true]);
});

test('how a wait is spent changes no verdict', async () => {
  const sleep = (prefix: string) =>
    eachWait((seconds) => ({ host: 'x1', run: `${prefix}sleep ${seconds}` }));
  const inScript = eachWait((seconds) => ({ host: 'x1', run: `bash -c 'sleep ${seconds}; date'` }));
  const forCheck = eachWait((seconds) => ({
    steps: [
      { host: 'x1', run: `rm -f /late; (sleep ${seconds}; touch /late) >/dev/null 2>&1 &` },
      soon({ file: '/late', host: 'x1' }),
    ],
  }));

  await expectSameVerdicts(fc.constantFrom('', 'date; ').map(sleep), 15);
  await expectSameVerdicts(fc.constantFrom(sleep(''), inScript, forCheck), 25);
});

test('the edit that a note advises makes the steps themselves fail', async () => {
  const law = fc.asyncProperty(claims, async (timeline) => {
    const note = (await run(timeline)).vacuous.find(({ code }) => WATCH_NOTES.includes(code));
    fc.pre(note !== undefined);
    const [, duration] = /in the next step, with `for: (\w+)`/.exec(note!.hint!)!;
    const at = timeline.findIndex((step) => step.expect && !step.terminal);
    const edited = timeline.toSpliced(at + 1, 0, { expect: timeline[at]!.expect, for: duration });
    expect((await run(edited)).failure?.kind).toBe('expectation');
  });
  await fc.assert(law, { numRuns: 15, endOnFailure: true });
});

const noErrors = { measure: 'users.errors', is: 0 };
const REFUSE_WRITES = [wait(5), { host: 'm1', run: 'zkCli.sh setAcl -R /counters world:anyone:r' }];
const workloads = { users: { workload: 'zookeeper/counters', host: 'c1', every: '1s' } };

test.each([
  [
    { eventually: noErrors },
    'last step of the timeline, with `for: 30s`',
    { expect: noErrors, for: '30s' },
  ],
  [
    { eventually: [{ expect: noErrors, for: '30s' }] },
    'last step of the timeline, with `for: 30s`',
    { expect: noErrors, for: '30s' },
  ],
  [{ always: noErrors }, 'end the timeline with `wait: 30s`', wait(30)],
  [{ never: { ...noErrors, is: 'at least 1' } }, 'end the timeline with `wait: 30s`', wait(30)],
])('the advice for %j keeps it failing', async (final, advice, lastStep) => {
  const rest = { workloads, ...final };
  expect((await run(REFUSE_WRITES, rest)).failure?.hint).toContain(advice);
  const { failure } = await run([...REFUSE_WRITES, lastStep], rest);
  expect(failure?.kind).toMatch(/expectation|always|never/);
});
