/** A member that ends without being asked to is noticed. */

import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../../core/result/result.ts';
import { play } from '../../../support/play.ts';
import { IDLE, ONE, playMember, TWO, UNISOLATED } from '../support.ts';

const NO_CRASH = { never: { event: 'node/crashed' } };
const GONE = { expect: { count: 'Member', is: 0 }, within: '1m' };
/** Waits without a check that would expect the exit. */
const UNTIL_GONE = { host: 's1', run: 'while pgrep Member; do sleep 0.05; done' };

/** A child that is forked just as SIGTERM is sent would survive it, and delay a restart by 90 s. */
const IDLE_WITHOUT_FORK = 'echo is up; exec sleep 600';

/** Restarts a member whose second start runs `script`, and waits until that has ended. */
function playRestart(script: string, more = {}) {
  const member = { ...IDLE, command: `eval "$SCRIPT"; ${IDLE.command}` };
  const timeline = [
    { configure: 'Member', host: 's1', env: { SCRIPT: `echo again; ${script}` } },
    { fault: 'restart', process: 'Member' },
    { expect: { log: 'Member', host: 's1', contains: 'again' }, within: '1m' },
    UNTIL_GONE,
  ];
  return playMember(member, timeline, ONE, more);
}

test.each([
  ['echo is up; echo FATAL: corrupt; echo bye; exit 1', { status: 1, error: 'FATAL: corrupt' }],
  ['kill -9 $$', { status: 137, error: 'again' }],
])('`%s` is a crash', async (script, data) => {
  const run = await playRestart(script, NO_CRASH);
  expect(run.result.passed).toBe(false);
  expect(run.events('node/crashed')).toMatchObject([{ data }]);
});

test.each([
  ['exit 1', {}],
  ['exit 0', NO_CRASH],
])('`%s` gets a note', async (script, more) => {
  const run = await playRestart(script, more);
  run.expectPassed();
  expect(run.result.vacuous.map(({ code }) => code)).toContain('check/member-exited');
});

test.each([
  ['', 'again'],
  ['echo is up;', undefined],
])('only a failed start is quoted with its first line: `%s`', async (script, first) => {
  const run = await playRestart(`${script} seq 50; exit 2`);
  expect(run.events('node/crashed').map(({ data }) => data.first)).toEqual([first]);
});

test('neither a stopped member nor a failing client has crashed', async () => {
  const programs = {
    Member: { ...IDLE, command: `[ -z "$1" ] || exit 1; trap 'exit 1' TERM; ${IDLE.command}; :` },
    Client: { command: 'false' },
  };
  const timeline = [
    { host: 's1', run: 'Client > /tmp/out', exit: 1 },
    { host: 's1', run: 'Member --status', exit: 1 },
    { fault: 'stop', process: 'Member' },
    GONE,
  ];
  const cluster = { ...UNISOLATED, plugins: [], programs, hosts: ONE };
  const run = await play({ cluster, timeline, ...NO_CRASH }, { allowCommands: true });
  run.expectPassed();
  expect(run.result.vacuous.map(({ code }) => code)).not.toContain('check/member-exited');
});

test.each([
  ['./no-such-program', [{ host: 's1', run: 'true' }, GONE]],
  ['exit 3', [{ expect: { count: 'Member', is: 'at most 1' } }]],
  ['sleep 0.1; exit 4', [{ wait: '1ms' }]],
])('a member without states fails the run if it is `%s`', async (command, timeline) => {
  const { result } = await playMember({ command }, timeline);
  expect(result.failure?.message).toContain('Member on s1 exited with status');
});

test('a strict run notices a member that dies at a restart after which nothing waits for it', async () => {
  const Member = {
    ...IDLE,
    command: `mkdir \${{ dir }}/lock || { sleep 0.2; exit 1; }; ${IDLE_WITHOUT_FORK}`,
  };
  const cluster = { ...UNISOLATED, plugins: [], programs: { Member }, hosts: ONE };
  const scenario = { cluster, timeline: [{ fault: 'restart', process: 'Member' }], ...NO_CRASH };
  const { result } = await play(scenario, { allowCommands: true, strict: true });
  expect(result.vacuous.map(({ code }) => code)).toContain('check/member-exited');
  expect(result.realProcesses?.members).toMatchObject([{ exit: { code: 1 } }]);
});

async function failureOf(programs: object, timeline: readonly object[]) {
  const without = [{ warning: 'check/machine-too-slow', because: 'no limit is close' }];
  const cluster = { ...UNISOLATED, plugins: [], programs, hosts: ONE, without };
  const { result } = await play({ cluster, timeline }, { allowCommands: true, strict: true });
  return result.failure?.by ?? result.failure?.message;
}

test('a strict run watches a restarted member even if only commands follow', async () => {
  const command = `mkdir \${{ dir }}/lock || { sleep 2; exit 1; }; ${IDLE_WITHOUT_FORK}`;
  const programs = { Member: { ...IDLE, command } };
  const timeline = [
    { fault: 'restart', process: 'Member' },
    { host: 's1', run: 'echo x', expect: 'x' },
  ];
  expect(await failureOf(programs, timeline)).toBe('check/member-exited');
});

test.each([
  ['./no-such-client', 'check/script-incomplete'],
  ['/dev/null', 'check/script-incomplete'],
  ['false', undefined],
])('the refusal of the client `%s` fails by %s', async (command, code) => {
  const programs = { Member: IDLE, Client: { command } };
  const timeline = [{ host: 's1', run: 'Client 2> /dev/null || echo no', expect: 'no' }];
  expect(await failureOf(programs, timeline)).toBe(code);
});

test('the note names every member of the program that has exited', async () => {
  const member = { ...IDLE, command: `[ -z "$CRASH" ] || exit 7; ${IDLE.command}` };
  const timeline = [
    { configure: 'Member', host: ['s1', 's2'], env: { CRASH: 'yes' } },
    ...['s2', 's1'].flatMap((host) => [
      { fault: 'restart', process: 'Member', host },
      { ...UNTIL_GONE, host },
    ]),
  ];
  const { result } = await playMember(member, timeline, TWO);
  const note = result.vacuous.find(({ code }) => code === 'check/member-exited');
  expect(note?.why).toContain('Member on s1, s2 exited with status 7,');
});

/** Those that fail a strict run. */
const exitNotes = ({ vacuous }: ScenarioResult) =>
  vacuous
    .filter(({ code, effect }) => code === 'check/member-exited' && effect !== 'informs')
    .map(({ why }) => why);

test.each([
  { count: 'Member', is: 0 },
  { process: 'Member', host: 's1', is: 'gone' },
  { event: 'node/crashed', status: 3 },
])('the check %j expects an exit, even one at the start', async (check) => {
  const run = await playMember({ command: 'exit 3' }, [{ expect: check, within: '1m' }]);
  run.expectPassed();
  expect(exitNotes(run.result)).toEqual([]);
});

test('a check does not excuse an exit that came before its cause', async () => {
  const rulesOf = async (gone: object) => {
    const timeline = [
      { host: 's1', run: 'pgrep Member; date', as: 'first' },
      { expect: { log: 'Member', host: 's1', contains: 'bye' }, within: '1m' },
      UNTIL_GONE,
      { wait: '100ms' },
      { host: 's1', run: 'touch /tmp/drain' },
      gone,
    ];
    const cluster = { programs: { Member: { command: 'sleep 1; echo bye; exit 3' } }, hosts: ONE };
    const run = await play({ cluster, timeline }, { allowCommands: true, strict: true });
    return run.result.vacuous.filter(({ effect }) => effect !== 'informs').map(({ code }) => code);
  };

  expect(await rulesOf(GONE)).toContain('check/member-exited');
  expect(await rulesOf({ ...GONE, since: 'first' })).not.toContain('check/member-exited');
});

test('a check that any one exit satisfies excuses none of several', async () => {
  const timeline = [
    { ...UNTIL_GONE, host: ['s1', 's2'] },
    { expect: { count: 'Member', is: 'at most 1' } },
  ];
  const { result } = await playMember({ command: 'exit 3' }, timeline, TWO);
  expect(exitNotes(result)).toEqual([expect.stringContaining('Member on s1, s2 exited')]);
});

test('a check that a member has left its only state expects the exit', async () => {
  const member = {
    ...IDLE,
    command: 'echo is up; until [ -e ${{ data }}/go ]; do sleep 0.05; done',
  };
  const programs = { Member: member, Go: { command: 'touch ${{ data }}/go' } };
  const timeline = [
    { host: 's1', run: 'Go' },
    { expect: { count: 'up Member', is: 0 }, within: '1m' },
  ];
  const cluster = { ...UNISOLATED, plugins: [], programs, hosts: ONE };
  const run = await play({ cluster, timeline }, { allowCommands: true });
  run.expectPassed();
  expect(exitNotes(run.result)).toEqual([]);
});

test('`ready-within` is rejected for a member without states', async () => {
  const member = { command: 'sleep 600', 'ready-within': '2m' };
  await expect(playMember(member, [GONE])).rejects.toThrow('no effect without `states`');
});

test('a check that expects the exit of one member does not excuse another', async () => {
  const member = { ...IDLE, command: `[ -z "$CRASH" ] || exit 7; ${IDLE.command}` };
  const timeline = [
    { configure: 'Member', host: ['s1', 's2'], env: { CRASH: 'yes' } },
    { fault: 'restart', process: 'each Member' },
    { ...UNTIL_GONE, host: ['s1', 's2'] },
    { expect: { process: 'Member', host: 's1', is: 'gone' } },
  ];
  const { result } = await playMember(member, timeline, TWO);
  expect(exitNotes(result)).toEqual([expect.stringContaining('Member on s2 exited')]);
});

test.each([
  [[{ expect: { role: 'Member', host: 'each running Member', is: 'up' } }]],
  [[{ fault: 'stop', process: 'each Member' }, GONE]],
  [[{ fault: 'power-off', host: 's1' }, { expect: { count: 'Member', is: 1 } }]],
])('%j would pass without a crash too, so it excuses none', async (steps) => {
  const member = {
    command: `[ -z "$CRASH" ] || exit 7; ${IDLE.command}`,
    states: { ...IDLE.states, draining: 'is draining' },
  };
  const timeline = [
    { configure: 'Member', host: 's1', env: { CRASH: 'yes' } },
    { fault: 'restart', process: 'Member', host: 's1' },
    UNTIL_GONE,
    ...steps,
  ];
  const run = await playMember(member, timeline, TWO);
  run.expectPassed();
  expect(exitNotes(run.result)).toEqual([expect.stringContaining('Member on s1 exited')]);
});

test('`whenever` expects an exit, but `sometimes`, which a later moment could satisfy, does not', async () => {
  const timeline = [{ host: 's1', run: 'touch /tmp/go' }, UNTIL_GONE, { wait: '1s' }];
  const playWith = (monitor: object) => playMember({ command: 'exit 3' }, timeline, ONE, monitor);
  const when = { file: '/tmp/go', host: 's1', exists: true };
  // biome-ignore lint/suspicious/noThenProperty: a keyword of scenarios
  const run = await playWith({ whenever: { when, then: GONE.expect, within: '1m' } });
  run.expectPassed();
  expect(exitNotes(run.result)).toEqual([]);
  expect(exitNotes((await playWith({ sometimes: GONE.expect })).result)).toHaveLength(1);
});
