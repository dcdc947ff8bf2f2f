/** Which stalls put a verdict in doubt. The processes are real, but the test decides when the machine has stalled. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { verdictOf } from '../../../../core/result/verdict.ts';
import { applyNotes, preparedForVerdict } from '../../../../core/runner/verdict/verdict.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { ProgressBoard } from '../../../../core/workers/progress-board.ts';
import { runWithCommands } from '../../../../features/services/run.ts';
import { StallJudge } from '../../../../features/services/stalls/judge.ts';
import { type Stall, StallMeter } from '../../../../features/services/stalls/meter.ts';
import { ThrottleMeter } from '../../../../features/services/stalls/throttling.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { IDLE, ONE, UNISOLATED } from '../support.ts';

const UP = { count: 'up Member', is: 1 };
const TWO_UP = { count: 'up Member', is: 2 };
const WAIT = { wait: '300ms' };
const [KILL, HEAL] = [{ fault: 'kill', process: 'Member' }, { heal: 'everything' }];
const programs = { Member: IDLE, Echo: { command: 'echo' } };

interface Stalled {
  /** Since the start of the timeline. */
  readonly fromMs?: number;
  readonly toMs?: number;
  readonly lagMs?: number;
  readonly durationMs?: number;
  /** Adds the watch, which takes real time. The notes decide the verdict either way. */
  readonly strict?: true;
  /** The stall is that of a CPU quota. */
  readonly isThrottled?: true;
}

/** By default, a stall of 1 s falls into the first `WAIT`. */
async function playStalled(scenario: object, stalled: Stalled = {}) {
  const { fromMs = 100, toMs = 200, lagMs = 1_000, durationMs = lagMs, strict = false } = stalled;
  const attach = vi.spyOn(StallJudge.prototype, 'attach');
  const stallsIf = (isSeen: boolean) => (): Stall[] => {
    const { startedAt } = attach.mock.lastCall![0];
    const [fromUs, toUs] = [startedAt + fromMs * 1_000, startedAt + toMs * 1_000];
    return isSeen ? [{ fromUs, toUs, lagUs: lagMs * 1_000, durationUs: durationMs * 1_000 }] : [];
  };
  const { isThrottled = false } = stalled;
  const spies = [
    attach,
    vi.spyOn(StallMeter.prototype, 'startNewList').mockImplementation(stallsIf(!isThrottled)),
    vi.spyOn(ThrottleMeter.prototype, 'startNewList').mockImplementation(stallsIf(isThrottled)),
  ];
  onTestFinished(() => spies.forEach((spy) => void spy.mockRestore()));

  const cluster = { ...UNISOLATED, plugins: [], programs, hosts: ONE };
  const { root } = tempProject({ 'test.yaml': JSON.stringify({ cluster, ...scenario }) });
  const { scenarios, problems } = await loadScenarios([`${root}/test.yaml`]);
  expect(problems).toEqual([]);

  // `play` would run the built code, which the spies do not reach.
  const { result } = await runWithCommands(preparedForVerdict(scenarios[0]!, strict), {
    seed: 1,
    executor: 'inline',
    progressMemory: ProgressBoard.forLanes(scenarios[0]!.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep() {},
    onProgress() {},
  });
  expect(spies[1]).toHaveBeenCalled();

  const isStall = ({ code }: { code?: string | undefined }) => code === 'check/machine-too-slow';
  const notes = result.vacuous.filter(isStall);
  const verdict = verdictOf(applyNotes(result, isStall));
  return { result, notes, verdict, isRepeatable: result.realProcesses!.isRepeatable === true };
}

const WHOLE_RUN = { fromMs: 0, toMs: 600_000 };

test.each<[string, object, Stalled?]>([
  [
    'a limit that is met with time to spare',
    { timeline: [KILL, HEAL, { expect: UP, within: '1m' }] },
    WHOLE_RUN,
  ],
  ['a wait before a long limit', { timeline: [WAIT, { expect: UP, within: '1m' }] }],
  ['a wait before another action', { timeline: [WAIT, HEAL, { expect: UP }] }],
  [
    'a wait before the `since` of a check',
    {
      timeline: [
        { ...WAIT, as: 'idle' },
        { expect: UP, within: '10ms', since: 'idle' },
      ],
    },
  ],
  ['a wait before the first action', { timeline: [WAIT, KILL] }],
  [
    'a wait before a fault, which gets only a little longer',
    { timeline: [HEAL, { wait: '1s' }, KILL] },
    { lagMs: 400 },
  ],
  ['a fault that is never healed', { timeline: [KILL, WAIT] }],
  ['the time before `for`', { timeline: [WAIT, { expect: UP, within: '1m', for: '10ms' }] }],
  ['the time before a group', { timeline: [WAIT, { steps: [{ wait: '10ms' }], always: UP }] }],
  ['less than 0.2 s', { timeline: [WAIT], always: UP }, { lagMs: 150 }],
  ['a wait, without lag', { timeline: [WAIT, { expect: UP }] }, { lagMs: 0, durationMs: 1_000 }],
  [
    'a long `took`',
    { timeline: [{ host: 's1', run: 'Echo', expect: { took: 'at most 1m' } }] },
    WHOLE_RUN,
  ],
  [
    'an excused check',
    {
      timeline: [WAIT],
      always: { ...UP, without: { warning: 'check/machine-too-slow', because: 'testing' } },
    },
  ],
])('a stall in %s changes nothing', async (_, scenario, stalled) => {
  const { verdict, notes, isRepeatable } = await playStalled(scenario, stalled);
  expect([verdict, notes, isRepeatable]).toEqual(['pass', [], false]);
});

const UNTIL_WAIT_ENDS = { toMs: 300, lagMs: 0, durationMs: 1_000 };
const MORE_TIME = 'got more time';
const HIDDEN = 'could not observe';

test.each<[string, string, object, Stalled?]>([
  [
    'expect: count',
    MORE_TIME,
    { timeline: [KILL, HEAL, { expect: UP, within: '1m' }] },
    { ...WHOLE_RUN, lagMs: 61_000 },
  ],
  ['expect: count', MORE_TIME, { timeline: [WAIT, { expect: UP }] }],
  ['expect: count', MORE_TIME, { timeline: [{ expect: UP, at: '300ms' }] }],
  [
    'run: Echo',
    MORE_TIME,
    {
      timeline: [
        { host: 's1', run: 'sleep 0.3' },
        { host: 's1', run: 'Echo' },
      ],
    },
  ],
  [
    'run: Echo',
    MORE_TIME,
    { timeline: [{ host: 's1', run: 'Echo', expect: { took: 'at most 1m' } }] },
    { ...WHOLE_RUN, lagMs: 61_000 },
  ],
  [
    'run: sleep',
    HIDDEN,
    { timeline: [{ host: 's1', run: 'sleep 0.3', expect: { took: 'at least 200ms' } }] },
  ],
  [
    'wait: ',
    HIDDEN,
    {
      timeline: [
        { fault: 'pause', process: 'Member', for: '300ms', as: 'pause' },
        { wait: 'pause', within: '200ms..1m' },
      ],
    },
    { lagMs: 0, durationMs: 1_000 },
  ],
  ['expect: count', HIDDEN, { timeline: [{ expect: UP, for: '300ms' }] }],
  ['always: count', HIDDEN, { timeline: [WAIT], always: UP }],
  ['never: count', HIDDEN, { timeline: [{ steps: [WAIT], never: TWO_UP }] }],
  [
    'whenever',
    HIDDEN,
    { timeline: [WAIT], whenever: { when: UP, ...{ ['then' as string]: UP }, within: '1m' } },
  ],
  ['fault: kill', 'lasted longer', { timeline: [KILL, WAIT, HEAL] }],
  [
    'fault: pause',
    'lasted longer',
    {
      timeline: [
        { fault: 'pause', process: 'Member', for: '300ms', as: 'pause' },
        { wait: 'pause' },
      ],
    },
  ],
  ['fault: kill', 'came later', { timeline: [HEAL, WAIT, KILL] }],
  ['fault: kill', 'came later', { timeline: [WAIT, HEAL, WAIT, KILL] }, UNTIL_WAIT_ENDS],
  [
    'wait: ',
    MORE_TIME,
    {
      timeline: [
        WAIT,
        HEAL,
        { fault: 'pause', process: 'Member', for: '50ms', as: 'pause' },
        { wait: 'pause', within: '500ms' },
      ],
    },
    UNTIL_WAIT_ENDS,
  ],
  ['fault: kill', 'came later', { timeline: [{ host: 's1', run: 'Echo' }, KILL] }, WHOLE_RUN],
])('a pass of `%s` is in doubt: %s (%#)', async (subject, reason, scenario, stalled) => {
  const { verdict, notes, isRepeatable } = await playStalled(scenario, stalled);
  expect([verdict, isRepeatable]).toEqual([stalled?.lagMs === 0 ? 'pass' : 'unknown', true]);
  expect(notes).toMatchObject([
    { check: expect.stringContaining(subject), hint: expect.stringContaining(reason) },
  ]);
});

test('a strict run knows that a check was true long before its wait ended', async () => {
  const without = { warning: 'check/did-not-last', because: 'the test is short' };
  const timeline = [HEAL, { wait: '1500ms' }, { expect: { ...UP, without } }];
  const stall = { fromMs: 1_000, toMs: 1_100 };

  expect((await playStalled({ timeline }, { ...stall, strict: true })).notes).toEqual([]);
});

test('a stall in a run without lag only informs', async () => {
  const stalled = { lagMs: 0, durationMs: 1_000, strict: true } as const;
  const { verdict, notes } = await playStalled(
    { timeline: [{ expect: UP, for: '300ms' }] },
    stalled,
  );
  expect([verdict, notes.length]).toEqual(['pass', 1]);
});

const AT_DEADLINE = { fromMs: 550, toMs: 650, lagMs: 250 };
const MISSED = { expect: TWO_UP, within: '600ms' };
const SLOW_COMMAND = { host: 's1', run: 'sleep 0.3', expect: { took: 'at most 10ms' } };
const WRONG_ANSWER = { host: 's1', run: 'Echo red', expect: 'blue' };

test.each<[string, 'certain' | 'noted' | 'repeatable', object, Stalled]>([
  ['a deadline, long after a short stall', 'certain', { timeline: [MISSED] }, { lagMs: 250 }],
  ['a deadline, after a longer fault', 'noted', { timeline: [KILL, WAIT, HEAL, MISSED] }, {}],
  ['a deadline that falls into a stall', 'repeatable', { timeline: [MISSED] }, AT_DEADLINE],
  ['a limit that was mostly a stall', 'repeatable', { timeline: [MISSED] }, {}],
  [
    'a check without a limit, just after a stall',
    'noted',
    { timeline: [WAIT, HEAL, { expect: TWO_UP }] },
    {},
  ],
  [
    'a check long after a stall',
    'certain',
    { timeline: [{ wait: '2300ms' }, HEAL, { expect: TWO_UP }] },
    {},
  ],
  ['`always`', 'noted', { timeline: [WAIT, KILL, WAIT], always: UP }, {}],
  [
    '`for`',
    'noted',
    { timeline: [{ parallel: [{ expect: UP, for: '1m' }, { steps: [WAIT, KILL] }] }] },
    {},
  ],
  [
    'a slow command and a wrong answer',
    'noted',
    { timeline: [{ wait: '1ms' }], eventually: [SLOW_COMMAND, WRONG_ANSWER] },
    {},
  ],
  [
    'a right answer that is late',
    'repeatable',
    { timeline: [{ host: 's1', run: 'sleep 0.3; echo red', expect: 'red', within: '150ms' }] },
    {},
  ],
  ["a command's wrong answer", 'noted', { timeline: [WRONG_ANSWER] }, WHOLE_RUN],
  [
    'a slow command',
    'repeatable',
    { timeline: [{ host: 's1', run: 'sleep 0.3', expect: { took: 'at most 10ms' } }] },
    {},
  ],
])('the failure of %s is %s', async (_, doubt, scenario, stalled) => {
  const { verdict, notes, isRepeatable } = await playStalled(scenario, stalled);
  expect(verdict).toBe(doubt === 'repeatable' ? 'unknown' : 'fail');
  expect([notes.length > 0, isRepeatable]).toEqual([doubt !== 'certain', doubt === 'repeatable']);
});

function storeScenario(read: string, check: object) {
  const operations = {
    add: { run: 'Add ${{ server }} ${{ value }}' },
    read: { run: 'Read ${{ server }}' },
  };
  const workload = { model: 'set', every: '50ms', timeout: '1m', 'catch-up': '0s', operations };
  const store = {
    Member: { ...IDLE, workload },
    Add: { command: 'sh -c \'echo $1 >>"${{ data }}/items"\'' },
    Read: { command: `touch "\${{ data }}/items"; ${read}; :` },
  };
  return {
    cluster: { ...UNISOLATED, plugins: [], programs: store, hosts: { ...ONE, c1: {} } },
    workloads: { users: { workload: 'node/clients', host: 'c1' } },
    timeline: [
      { expect: { measure: 'users.acknowledged-writes', is: 'at least 3' }, within: '10m' },
    ],
    eventually: check,
  };
}

const READ_ALL = 'cat "${{ data }}/items"';

test.each([
  ['users.lost', 0, false],
  ['users.acknowledged', 'at least 1', false],
  ['users.max', 'at most 10m', false],
  ['users.max', 'at most 1m', true],
  ['users.errors', 0, true],
])('after 1 minute of lag, is `%s is %s` in doubt? %s', async (measure, is, isInDoubt) => {
  const scenario = storeScenario(READ_ALL, { measure, is });
  const { result, notes } = await playStalled(scenario, { ...WHOLE_RUN, lagMs: 60_000 });
  expect([result.passed, notes.length]).toEqual([true, isInDoubt ? 1 : 0]);
});

test('a metric that exceeds its limit by less than the stall is in doubt', async () => {
  const scenario = storeScenario(READ_ALL, { measure: 'users.max', is: 'at most 1us' });
  const { result, isRepeatable } = await playStalled(scenario, { ...WHOLE_RUN, lagMs: 60_000 });
  expect([result.passed, isRepeatable]).toEqual([false, true]);
});

test('no stall puts a lost write in doubt', async () => {
  const scenario = storeScenario('echo', { measure: 'users.lost', is: 0 });
  const { result, notes, isRepeatable } = await playStalled(scenario, WHOLE_RUN);
  expect([result.passed, notes, isRepeatable]).toEqual([false, [], false]);
  expect(result.workloads[0]!.measures.lost!.value).toBeGreaterThan(0);
});

test('a run that loses a write as `fails` expects can still be repeated for another doubt', async () => {
  const scenario = { ...storeScenario('echo', UP), always: UP, fails: { by: 'lost-writes' } };
  const { result, isRepeatable } = await playStalled(scenario, WHOLE_RUN);
  expect([result.passed, isRepeatable]).toEqual([true, true]);
});

test.each([
  ['a missed limit', { expect: TWO_UP, within: '300ms' }, 'unknown'],
  ['a check that must last', { expect: UP, for: '300ms' }, 'pass'],
])('under a CPU quota, %s', async (_, step, expected) => {
  const throttled = { ...WHOLE_RUN, lagMs: 0, durationMs: 1_000, isThrottled: true } as const;
  const { result, verdict, isRepeatable } = await playStalled({ timeline: [step] }, throttled);

  const isMissed = expected === 'unknown';
  expect([verdict, isRepeatable]).toEqual([expected, isMissed]);
  expect(result.realProcesses!.hasFailedByTiming ?? false).toBe(isMissed);
});
