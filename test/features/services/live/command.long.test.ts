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

const timelineOf = (steps: string) => ({
  't.yaml': `cluster: ./cluster.yaml\ntimeline: [${steps}]\n`,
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
});

test('a member that crashes fails a command that has passed, but one that it kills does not', async () => {
  const crashed = await serveWith('say crash; true').ended;
  expect(crashed.stderr).toContain('check/member-exited');
  expect(crashed.code).toBe(1);

  expect((await serveWith('step "{ fault: kill, process: Echo }"').ended).code).toBe(0);
});

test('a signal reaches the command, which can still use the cluster', async () => {
  const served = serveWith('trap "say bye; exit 5" TERM; echo ready; while sleep 0.1; do :; done');
  await waitForStdout(served, /ready/);
  served.child.kill('SIGTERM');
  expect(await served.ended).toMatchObject({ code: 5, stdout: 'ready\nbye\n' });
});

test('after SIGKILL, neither the command nor a file is left', async () => {
  const served = serveWith('echo ready; exec sleep 600');
  await waitForStdout(served, /ready/);
  served.child.kill('SIGKILL');
  // The command holds stdout open for as long as it lives.
  await served.ended;
  await vi.waitFor(() => expect(served.leftovers()).toEqual([]), { timeout: 600_000 });
});

test.each([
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
    'exec sleep 600',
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
    '{ fault: partition, between: [outside, db], for: 1s }, { expect: { count: up Echo, is: 1 }, for: 3s }';
  const { code, stderr } = await serveWith('say hello', ['--timeline', 't.yaml'], timelineOf(steps))
    .ended;
  expect(stderr).toContain('The timeline has passed');
  expect(code).toBe(0);
});

test.each([
  [['--', 'no-such-program'], 'cannot run `no-such-program`'],
  [['--', 'true'], 'needs your permission'],
  [['--allow-commands', '--record', 'a.rec'], 'which a recording does not support'],
])('%j is refused before anything starts', async (words, message) => {
  const { code, stderr } = await start(['serve', 'cluster.yaml', ...words], {}, echoProject().root)
    .ended;
  expect(stderr).toContain(message);
  expect(code).toBe(2);
});
