/** The user's own commands as evidence: which failures the report lists, and what it then leaves out. */

import { expect, test } from 'vitest';
import { drawShortFailure } from '../../../report/failure/short-failure.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';

const CLUSTER = { hosts: { m1: { roles: ['QuorumPeerMain'] }, m2: {} } };
const FAILING_CHECK = { expect: { file: '/absent', host: 'm1' } };

async function runOf(timeline: object[], cluster: object = CLUSTER) {
  const run = await play({ cluster, timeline });
  const lines = drawShortFailure(
    run.result,
    plainFormat(() => undefined),
  );
  return { failure: run.expectFailed(), screen: lines.join('\n') };
}

async function failedCommandsOf(step: object) {
  const { failure } = await runOf([{ host: 'm1', ...step }, { wait: '1s' }, FAILING_CHECK]);
  expect(failure.step).toBe('3');
  return failure.failedCommands ?? [];
}

test.for([
  [
    'cat /no; true',
    { command: 'cat /no', exitCode: 1, error: 'cat: /no: No such file or directory' },
  ],
  ['cat /no && echo ok; true', { command: 'cat /no' }],
  ['cat /no | wc -l', { command: 'cat /no' }],
  ['cat /no >/dev/null 2>&1; true', { error: expect.stringContaining('/no') }],
  ['cat /first /last; true', { error: 'cat: /first: No such file or directory' }],
  ['cd /no; true', { command: 'cd /no' }],
  ['(sleep 0.5; cat /no) >/tmp/log 2>&1 &', { isInBackground: true, step: '1' }],
  ['grep -q nothing /etc/hosts &', { exitCode: 1, isInBackground: true }],
  ['for i in 1 2 3; do cat /no$i; done; true', { count: 3 }],
  ['main() { cat /no; true; }; main || exit 1', { command: 'cat /no' }],
  ['cd /no; [ -f /x ]; echo $?', { command: 'cd /no' }],
  ['cat /no1; cat /no2 || true', { command: 'cat /no1' }],
  ['ssh m2 cat /no; true', { hosts: ['m2'], command: 'cat /no' }],
  [
    'echo create /a/b | zkCli.sh; true',
    { command: 'create /a/b', error: 'Node does not exist: /a/b' },
  ],
] as const)('lists the failure in `%s`', async ([run, failure]) => {
  expect(await failedCommandsOf({ run })).toMatchObject([failure]);
});

test.for([
  { run: 'cat /no || true' },
  { run: 'cat /no && true || true' },
  { run: '! cat /no' },
  { run: 'if cat /no; then :; fi' },
  { run: 'cat /no; echo $?' },
  { run: 'cat /no 2>/dev/null; true' },
  { run: 'cat /no | cat; echo ${PIPESTATUS[0]}' },
  { run: 'for i in 1 2; do zkCli.sh get /r && break; zkCli.sh create /r x; done' },
  { run: 'cat /no & wait $! || true' },
  { run: 'cat /no; touch /no; cat /no' },
  { run: 'ssh m2 cat /no || true' },
  { run: 'grep -q nothing /etc/hosts; true' },
  { run: 'sleep 9 & kill $!' },
  { run: 'cat /no', exit: 1 },
  { run: 'cat /no; true', expect: { stderr: { matches: 'No s.ch' } } },
  { run: 'cat /no; true', expect: { stderr: { contains: 'No such file' } } },
  {
    run: 'echo >>/n; cat /no$(wc -l </n); [ $(wc -l </n) = 2 ] || exit_later=1; touch /no2; [ $(wc -l </n) = 2 ]',
    within: '5s',
  },
])('leaves out the failure in %j', async (step) => {
  expect(await failedCommandsOf(step)).toEqual([]);
});

test.for([
  ['hdfs dfs -lss /', '-lss: Unknown command'],
  ['hdfs dsf', 'ERROR: dsf is not COMMAND nor fully qualified CLASSNAME.'],
  ['mapred job -lsit', 'Usage: job <command> <args>'],
])('quotes the error of `%s`, and not a line of its help', async ([run, error]) => {
  const cluster = { hosts: { m1: { roles: ['NameNode', 'ResourceManager'] } } };
  const inForeground = await runOf([{ host: 'm1', run }], cluster);
  expect(inForeground.screen).toContain(`${error}\n`);

  const job = { host: 'm1', run: `${run} >/tmp/log 2>&1 &` };
  const inBackground = await runOf([job, { wait: '5s' }, FAILING_CHECK], cluster);
  expect(inBackground.failure.failedCommands).toMatchObject([{ error }]);
});

test('an expectation excuses only the error that it needs', async () => {
  const step = { run: 'cat /book; echo ok', expect: { output: { contains: 'ok' } } };
  expect(await failedCommandsOf(step)).toMatchObject([{ command: 'cat /book' }]);
});

test.for([
  ['echo usage: x; echo Error: no target', 'Error: no target'],
  ['echo as admin; echo Usage: x', 'Usage: x'],
  ['echo Usage of /: 97%; echo ERROR: full', 'ERROR: full'],
])('finds the error of `%s`', async ([script, error]) => {
  const run = `bash -c '{ ${script}; } >&2; exit 1' >/tmp/log 2>&1; true`;
  expect(await failedCommandsOf({ run })).toMatchObject([{ error }]);
});

test('a trap that reads the status handles nothing', async () => {
  const run = `bash -ec 'trap "rc=\\$?" EXIT; cat /no' &`;
  expect((await failedCommandsOf({ run }))[0]).toMatchObject({ command: 'cat /no' });
});

test("shows a failed command before the faults, but does not repeat the failed step's error", async () => {
  const fault = { fault: 'kill', process: 'QuorumPeerMain', host: 'm1' };
  const { screen } = await runOf([fault, { host: 'm1', run: 'cat /first; cat /last' }]);

  expect(screen).toMatch(/commands .*`cat \/first`[\s\S]*was killed/);
  expect(screen).not.toContain('`cat /last`');
});

test('shows the error of a command that exits with 0 and prints nothing else', async () => {
  const step = { host: 'm1', run: 'echo cannot open it >&2', expect: { stdout: 'data' } };
  expect((await runOf([step])).screen).toMatch(/commands .*\n +cannot open it/);
});

test.for([
  'zkCli.sh create /a/b $(echo tulip); true',
  'zkCli.sh create /a b $(echo tu)lip >/tmp/log 2>&1; true',
  `sudo bash -c 'echo "error: bad token $(echo tu)lip" >&2; exit 1' >/tmp/log 2>&1; true`,
  `bash -c 'echo "login failed with $(echo tu)lip" >&2; exit 1' >/dev/null 2>&1; true`,
  `bash -xc 'echo $(echo tu)lip --fail; exit 1' >/tmp/log 2>&1 &`,
])('keeps the data of `%s` out of the report', async (run) => {
  const failures = await failedCommandsOf({ run });
  expect(failures).not.toEqual([]);
  expect(JSON.stringify(failures.map(({ error }) => error))).not.toContain('tulip');
  expect(failures[0]!.command).not.toMatch(/^create .*tulip/);
});

test('says that a command is off the PATH of ssh', async () => {
  const cluster = { hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const timeline = [{ host: 'm1', run: 'ssh m1 zkCli.sh; true' }];
  const run = await play({ cluster, timeline }, { strict: true });
  const failure = run.expectFailed('check/script-incomplete');

  expect(failure.hint).toContain('On m1, it is installed but not on the PATH');
  expect(failure.hint).toMatch(/\/root\/zookeeper-[\d.]+\/bin\/zkCli.sh/);
});

test("lists the scenario's own settings, without their secrets", async () => {
  const conf = {
    'zoo.cfg': { tickTime: 500, 'ssl.keyStore.password': 'tulip-7Q', licence: 'tulip' },
  };
  const { screen } = await runOf([FAILING_CHECK], { ...CLUSTER, conf });

  expect(screen).toContain('conf: zoo.cfg, set tickTime: 500');
  expect(screen).not.toContain('tulip');
});

test('lists a setting that is empty', async () => {
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.aux-services': '' } };
  const cluster = { hosts: { m1: { roles: ['ResourceManager', 'NodeManager'] } }, conf };
  const { screen } = await runOf([FAILING_CHECK], cluster);
  expect(screen).toContain('set yarn.nodemanager.aux-services: ""');
});

test('says what ended a state that the check expected to last', async () => {
  const looking = { expect: { role: 'QuorumPeerMain', host: 'm1', is: 'looking' } };
  const { screen } = await runOf(
    [{ fault: 'partition', between: ['m1', 'rest'], for: '20s' }, { wait: '30s' }, looking],
    { extends: 'quorate/zookeeper' },
  );
  expect(screen).toMatch(/no daemon is down.*\n +→ 2\d\.\d+ s QuorumPeerMain on m1: is follower/);
});
