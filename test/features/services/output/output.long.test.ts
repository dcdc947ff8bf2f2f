/** What becomes of the output of real processes: in checks, in reports and in kept logs. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { project } from '../../../plugins/node/support.ts';
import { quorate } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';
import { IDLE, logs, ONE, playMember, TWO } from '../support.ts';

const TALKS = {
  ...IDLE,
  command: `echo "uses $DB_PASSWORD and $PAYMENT_KEY in $PWD"
echo "admin password=Generated$((40 + 2))"; ${IDLE.command}`,
};
const INHERITED = { DB_PASSWORD: 'MadeUp4711', PAYMENT_KEY: 'MadeUp4712' };
const ANY_SECRET = /MadeUp|Generated42/;
const SHOW_LOG = { host: 's1', run: 'cat /var/log/Member.log', expect: 'nothing' };

function clusterOf(Member: object) {
  return { plugins: [], 'inherit-env': Object.keys(INHERITED), programs: { Member }, hosts: ONE };
}

async function runMember(Member: object, timeline: readonly object[], flags: readonly string[]) {
  const cluster = clusterOf(Member);
  const folder = project({ 'test.yaml': JSON.stringify({ cluster, timeline }) });
  const ran = await quorate(['run', 'test.yaml', '--allow-commands', ...flags], INHERITED, folder);
  return { ...ran, folder, read: (path: string) => readFileSync(join(folder, path), 'utf8') };
}

test('no report has a secret that a process inherits or names', async () => {
  const reporters = ['pretty', 'json=r.json', 'junit=r.xml'].flatMap((one) => ['--reporter', one]);
  const flags = [...reporters, '-v', '--trace', 'r.jsonl'];
  const { stdout, folder, read } = await runMember(TALKS, [SHOW_LOG], flags);
  for (const text of [stdout, ...['r.json', 'r.xml', 'r.jsonl'].map(read)]) {
    expect(text).toContain(`uses … and … in ${folder}`);
    expect(text).not.toMatch(ANY_SECRET);
  }
});

test('checks see a secret, which the report of `play` does not show', async () => {
  for (const [name, value] of Object.entries(INHERITED)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const timeline = [logs('Up4711'), SHOW_LOG];
  const run = await play({ cluster: clusterOf(TALKS), timeline }, { allowCommands: true });
  expect(run.result.failure?.step).toBe('2');
  expect(run.report()).not.toMatch(ANY_SECRET);
});

test.each([
  [{}, 'Member on s1 is up: 12:00 is up'],
  [
    { poll: { command: 'echo version 1; echo all is up', timeout: '1m' } },
    'Member on s1 is up, answered: all is up',
  ],
])('the failure of a member with %j shows "%s", and its last line', async (keys, state) => {
  const member = { ...IDLE, command: 'echo 12:00 is up; echo last words; sleep 600', ...keys };
  const { stdout } = await runMember(member, [logs('words'), { host: 's1', run: 'false' }], []);
  expect(stdout).toContain(` ${state}\n             Member on s1 printed: last words\n`);
});

test("a failure quotes a restarted member's new error, and not its last line", async () => {
  const onRestart = 'mkdir ${{ data }}/used 2>/dev/null || echo [ERR] bad checksum';
  const member = { ...IDLE, command: `${onRestart}; echo is up; echo last words; sleep 600` };
  const timeline = [
    { fault: 'restart', process: 'Member' },
    { expect: { count: 'up Member', is: 1 }, within: '1m' },
    { host: 's1', run: 'false' },
  ];
  const { stdout } = await runMember(member, timeline, []);
  expect(stdout).toContain('Member on s1 printed: [ERR] bad checksum');
});

test('a failure lists only the latest process of each member', async () => {
  const timeline = [
    { fault: 'restart', process: 'each Member' },
    { expect: { count: 'up Member', is: 2 }, within: '1m' },
    { fault: 'pause', process: 'Member', host: 's1' },
    { fault: 'kill', process: 'Member', host: 's2' },
    { host: 's1', run: 'false' },
  ];
  const report = (await playMember(IDLE, timeline, TWO)).report();
  expect(report.match(/Member on s\d (is|was) .*/g)).toEqual(
    expect.arrayContaining([
      'Member on s1 is up, paused: is up',
      'Member on s2 was killed by SIGKILL',
    ]),
  );
  expect(report.match(/s\d printed/g)).toEqual(['s1 printed', 's2 printed']);
  expect(report).not.toContain('was stopped');
});

test('states and checks see lines and answers without their colours', async () => {
  const coloured = "printf '\\033[32mis\\033[0m up\\n'";
  const member = { ...IDLE, command: `${coloured}; sleep 600`, poll: { command: coloured } };
  (await playMember(member, [logs('is up')])).expectPassed();
});

test('no line is lost while a process has to wait for the run', async () => {
  const step = { host: 's1', run: 'Member | wc -l', expect: '5000' };
  (await playMember({ command: 'seq -f %0200g 5000' }, [step], { s1: {} })).expectPassed();
});

test('endless output ends the run, and names the program', async () => {
  const { code, stdout } = await runMember(
    { command: 'yes $(seq -f %09999g 1)' },
    [{ wait: '10m' }],
    [],
  );
  expect(stdout).toContain('`Member` on s1 printed more than');
  expect(code).toBe(3);
});

test('`--keep-logs` saves the masked output of all starts', async () => {
  const timeline = [
    { fault: 'restart', process: 'Member' },
    { expect: { count: 'up Member', is: 1 }, within: '1m' },
  ];
  const { read } = await runMember(TALKS, timeline, ['--keep-logs', 'logs']);
  expect(read('logs/test/s1/Member.log').match(/is up/g)).toHaveLength(2);
  expect(read('logs/test/s1/Member.log')).not.toMatch(ANY_SECRET);
});

test('`--keep-logs` is rejected if nothing is real', async () => {
  const folder = project({ 'test.yaml': '{ cluster: { hosts: [s1] }, timeline: [wait: 1s] }' });
  expect((await quorate(['run', 'test.yaml', '--keep-logs', 'logs'], {}, folder)).code).toBe(2);
});

test("no report has a password that a step gives to a program's command", async () => {
  const programs = { Cli: { command: 'true redis-cli' } };
  const cluster = { programs, hosts: ['c1'], plugins: [] };
  const timeline = [
    { host: 'c1', run: 'Cli -a MadeUp4713 get k' },
    { host: 'c1', run: 'Cli -a plain get k' },
    { host: 'c1', run: 'Cli get k', env: { REDISCLI_AUTH: 'MadeUp4714' } },
    { configure: 'Cli', host: 'c1', args: ['-a', 'MadeUp4715'] },
    { host: 'c1', run: 'PGPASSWORD=MadeUp4716 Cli get k', expect: 'nothing' },
  ];
  const folder = project({ 'test.yaml': JSON.stringify({ cluster, timeline }, undefined, 1) });
  const flags = ['--allow-commands', '--reporter', 'pretty', '--reporter', 'json=r.json', '-v'];
  const { stdout } = await quorate(['run', 'test.yaml', ...flags], {}, folder);
  expect(stdout).toContain('Cli -a … get k');
  expect(stdout + readFileSync(join(folder, 'r.json'), 'utf8')).not.toMatch(/MadeUp|-a plain/);
});

async function updateTranscript(env: Record<string, string>, old: string) {
  const text = `cluster:
  inherit-env: [SHOWN_KEY, DB_PASSWORD, HEAD, TAIL]
  programs: { Show: { command: echo $SHOWN_KEY $DB_PASSWORD $HEAD$TAIL 2.1 } }
  hosts: [c1]
  plugins: []
timeline:
  - transcript: |
      root@c1:~# Show
      ${old}
`;
  const folder = project({ 'test.yaml': text });
  const flags = ['--allow-commands', '-u', '--reporter', 'json'];
  const { code, stdout } = await quorate(['run', 'test.yaml', ...flags], env, folder);
  const line = readFileSync(join(folder, 'test.yaml'), 'utf8').trim().split('\n').at(-1)!.trim();
  return { code, stdout, line };
}

test('`-u` writes an ordinary value whose variable ends in KEY', async () => {
  const updated = await updateTranscript({ SHOWN_KEY: 'orders-service' }, 'todo');
  expect(updated).toMatchObject({ code: 0, line: 'orders-service 2.1' });
});

test('`-u` writes a plain word that an inherited password happens to be', async () => {
  const updated = await updateTranscript({ DB_PASSWORD: 'postgres' }, 'todo');
  expect(updated).toMatchObject({ code: 0, line: 'postgres 2.1' });
});

test('`-u` writes neither an inherited secret nor its mask, and fails', async () => {
  const { stdout, ...updated } = await updateTranscript({ DB_PASSWORD: 'MadeUp4711' }, 'todo');
  expect(updated).toEqual({ code: 1, line: 'todo' });
  expect(stdout).not.toMatch(ANY_SECRET);
});

test('`-u` updates a line that already has an inherited secret, which the report masks', async () => {
  const { stdout, ...updated } = await updateTranscript(INHERITED, 'MadeUp4711 2.0');
  expect(updated).toEqual({ code: 0, line: 'MadeUp4711 2.1' });
  expect(stdout).not.toMatch(ANY_SECRET);
});

test('`-u` writes output that only looks like a secret', async () => {
  const updated = await updateTranscript(
    { HEAD: 'fencing_to', TAIL: 'ken=epoch-00000042' },
    'todo',
  );
  expect(updated).toMatchObject({ code: 0, line: 'fencing_token=epoch-00000042 2.1' });
});
