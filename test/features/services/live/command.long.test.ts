/** `quorate serve … -- COMMAND`. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { start } from '../../../support/cli.ts';
import { waitForStdout } from '../../../support/serve.ts';
import { echoProject, SECRET } from './support.ts';

const STEP =
  'step() { curl -s -H "content-type: application/yaml" -d "$1" $QUORATE_CONTROL/step >/dev/null; }';
const SAY = 'say() { echo $1 | nc -N 127.0.0.1 ${QUORATE_ADDRESS_DB_7000#*:}; }';

function serveWith(script: string, flags: string[] = [], files = {}) {
  const { root } = echoProject({ 'tmp/.keep': '', ...files });
  const words = ['cluster.yaml', '--allow-commands', '--forward', 'db:7000=0', ...flags];
  const command = ['sh', '-c', `${STEP}\n${SAY}\n${script}`];
  const started = start(['serve', ...words, '--', ...command], { TMPDIR: join(root, 'tmp') }, root);
  return { ...started, root, leftovers: () => globSync('tmp/quorate*', { cwd: root }) };
}

const TOLERATE_STALLS =
  'without: { warning: check/machine-too-slow, because: other tests run too }';
const timelineOf = (steps: string) => ({
  't.yaml': `cluster: ./cluster.yaml\n${TOLERATE_STALLS}\ntimeline: [${steps}]\n`,
});

test('the command owns stdout and the exit status, and the logs are kept', async () => {
  const script =
    'say hello; step "{ fault: kil }"; curl -s $QUORATE_CONTROL/hosts >hosts; curl -s "$QUORATE_CONTROL/log?host=db" >log; exit 7';
  const { ended, root, leftovers } = serveWith(script, ['--keep-logs', 'logs']);
  const { code, stdout, stderr } = await ended;
  expect({ code, stdout }).toEqual({ code: 7, stdout: 'hello\n' });
  expect(stderr).toMatch(/1 step of the command did not pass.*kil/s);
  expect(leftovers()).toEqual([]);

  const read = (path: string) => readFileSync(join(root, path), 'utf8');
  expect(JSON.parse(read('hosts')).hosts).toMatchObject([
    {
      host: 'db',
      roles: expect.arrayContaining([expect.objectContaining({ state: 'up' })]),
      ports: { 7000: expect.stringMatching(/^127/) },
    },
    { host: 'outside' },
  ]);
  for (const text of [read('log'), read('logs/cluster/db/Echo.log')]) {
    expect(text).toContain('is up');
    expect(text).not.toContain(SECRET);
  }
  expect(read('logs/cluster/README.md')).toContain('exited with status 7');
  expect(globSync('logs/*/rerun.sh', { cwd: root })).toEqual([]);
});

test('a member that crashes fails a command that has passed, but one that it kills does not', async () => {
  const crashed = await serveWith('say crash; true').ended;
  expect(crashed.stderr).toContain('check/member-exited');
  expect(crashed.code).toBe(1);

  expect((await serveWith('step "{ fault: kill, process: Echo }"').ended).code).toBe(0);
});

const KILL = 'step "{ fault: kill, process: Echo }"';
const ARM = 'step "{ fault: kill, process: Echo, host: db, after: { event: role/state } }"';

test.each([
  [
    'a member that does not survive its restart',
    `touch corrupt; ${KILL}; step "heal: everything"`,
    'status 4',
  ],
  ['a fault that never fires', ARM, 'never occurred'],
  ['a fault that is healed before it fires', `${ARM}; step "heal: everything"`, 'before it fired'],
  [
    'a crash before the fault that should have caused it',
    'say crash; step "wait: 2s"; step "{ fault: partition, between: [outside, db] }"; step "expect: { count: Echo, is: 0 }"',
    'before the step',
  ],
])('%s is no pass', async (_, script, said) => {
  const { code, stderr } = await serveWith(script).ended;
  expect(stderr.replace(/\s+/g, ' ')).toContain(said);
  expect(code).toBe(1);
});

test('no answer and no saved step has a secret', async () => {
  const get = 'for path in trace events why; do curl -s $QUORATE_CONTROL/$path; done';
  const served = serveWith(`step "{ host: db, run: echo ${SECRET} }"; ${get}`, [
    '--save',
    's.yaml',
  ]);
  const all = (await served.ended).stdout + readFileSync(join(served.root, 's.yaml'), 'utf8');
  expect(all).toMatch(/is up.*run: echo/s);
  expect(all).not.toContain(SECRET);
});

test('a signal reaches the command, which can still use the cluster', async () => {
  const served = serveWith('trap "say bye; exit 5" TERM; echo ready; while sleep 0.1; do :; done');
  await waitForStdout(served, /ready/);
  served.child.kill('SIGTERM');
  expect(await served.ended).toMatchObject({ code: 5, stdout: 'ready\nbye\n' });
});

test('after SIGKILL, neither the command nor a file is left', async () => {
  const served = serveWith('sleep 600 & step "wait: 1ms"; echo ready; wait');
  await waitForStdout(served, /ready/);
  served.child.kill('SIGKILL');
  // The command's child holds stdout open for as long as it lives.
  await served.ended;
  await vi.waitFor(() => expect(served.leftovers()).toEqual([]), { timeout: 600_000 });
});

test.each([
  [
    'a fault that outlasts the command',
    '{ fault: pause, process: Echo, for: 5s }, { expect: { count: Echo, is: 1 }, for: 6s }',
    'true',
    'UNKNOWN',
  ],
  [
    'a fault that comes too late',
    '{ wait: 1h }, { fault: kill, process: Echo }',
    'true',
    'stopped before',
  ],
  [
    'a check that fails later',
    '{ wait: 2s }, { expect: { count: up Echo, is: 2 } }',
    'true',
    'FAIL',
  ],
  [
    'a check that fails meanwhile',
    '{ wait: 1s }, { expect: { count: up Echo, is: 2 } }',
    'sleep 600; true',
    'FAIL',
  ],
])('a timeline does not pass with %s', async (_, steps, script, said) => {
  const { code, stderr } = await serveWith(script, ['--timeline', 't.yaml'], timelineOf(steps))
    .ended;
  expect(stderr).toContain(said);
  expect(code).toBe(1);
});

test('a timeline can name the outside, and its last check outlasts the command', async () => {
  const steps =
    '{ fault: partition, between: [outside, db], for: 1s }, { expect: { count: up Echo, is: 1 }, for: 4s }';
  const { code, stderr } = await serveWith(
    'step "wait: 2s"',
    ['--timeline', 't.yaml'],
    timelineOf(steps),
  ).ended;
  expect(stderr).toContain('The timeline has passed');
  expect(code).toBe(0);
});

test.each([
  [['--', 'no-such-program'], 'cannot run `no-such-program`'],
  [['--json', '--', 'true'], 'stdout belongs to the command'],
  [['--', 'true'], 'needs your permission'],
  [['--allow-commands', '--record', 'a.rec'], 'which a recording does not support'],
])('%j is refused before anything starts', async (words, message) => {
  const { code, stderr } = await start(['serve', 'cluster.yaml', ...words], {}, echoProject().root)
    .ended;
  expect(stderr).toContain(message);
  expect(code).toBe(2);
});
