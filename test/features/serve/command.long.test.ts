/** `quorate serve`, started by a user or by a program, and how it exits. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { quorate, start } from '../../support/cli.ts';
import { openSession } from '../../support/handshake.ts';
import { ask } from '../../support/http.ts';
import { CLUSTER, served, serveFor, waitForStdout } from '../../support/serve.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-serve-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A scenario of the usual cluster with these steps. */
function timeline(name: string, ...steps: string[]): string {
  const path = join(folder, name);
  const lines = steps.map((step) => `  - ${step}\n`).join('');
  writeFileSync(path, `cluster: ${resolve(CLUSTER)}\ntimeline:\n${lines}`);
  return path;
}

async function takenPort(): Promise<number> {
  const server: Server = createServer();
  await new Promise<void>((ready) => server.listen(0, '127.0.0.1', ready));
  onTestFinished(() => {
    server.close();
  });
  return (server.address() as { port: number }).port;
}

/** A person's, not a program's: with the lines for eyes. */
function shown(parameters: readonly string[]) {
  const serving = start(['serve', ...parameters]);
  onTestFinished(() => {
    serving.child.kill('SIGKILL');
  });
  return serving;
}

describe('a program that starts it', () => {
  test('reads one line, connects to every server, and ends it by SIGTERM', async () => {
    const { ready, end } = await serveFor([CLUSTER]);
    expect(ready).toEqual({
      ready: true,
      connect: Object.values(ready.hosts).join(','),
      hosts: Object.fromEntries(
        ['m1', 'm2', 'm3'].map((host) => [host, expect.stringMatching(/^127\.0\.0\.1:\d+$/)]),
      ),
      control: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/[\w-]{22}$/),
    });
    const sessions = await Promise.all(Object.values(ready.hosts).map((host) => openSession(host)));
    for (const { id } of sessions) expect(id).not.toBe(0n);
    const { code, stdout, stderr } = await end();
    expect({ code, stderr, lines: stdout.split('\n').length }).toEqual({
      ...{ code: 0, stderr: '', lines: 2 },
    });
    await Promise.all(sessions.map(({ closed }) => closed));
  });

  test('opens no port that is switched off', async () => {
    const { ready } = await served([CLUSTER, '--no-control']);
    expect(ready.control).toBeUndefined();
  });
});

test('forwards further ports of a host, and gives a neighbour a name', async () => {
  const { ready } = await served([
    CLUSTER,
    '--forward',
    'm1:3888=0',
    '--neighbour',
    'z9:2181=2181',
  ]);
  expect(ready.forwarded).toEqual({ 'm1:3888': expect.stringMatching(/^127\.0\.0\.1:\d+$/) });
  const refused = await quorate(['serve', CLUSTER, '--forward', '3888']);
  expect(refused).toMatchObject({ code: 2 });
  expect(refused.stderr).toContain('`m1:3888=23888`');
});

test('a user sees the addresses and the steps, and stops it with Ctrl-C', async () => {
  const file = timeline('kill.yaml', '{ fault: kill, process: leader of zookeeper }');
  const serving = shown([CLUSTER, '--timeline', file, '--token', 'x']);
  const opening = await waitForStdout(serving, /keeps running/);
  expect(
    opening
      .replace(/127\.0\.0\.1:\d+/g, '<address>')
      .split('\n')
      .slice(0, 10),
  ).toEqual([
    `zk-ensemble   running   timeline ${file}   seed 1`,
    '  connect    <address>,<address>,<address>',
    '  m1         <address>',
    '  m2         <address>',
    '  m3         <address>',
    '  control    http://<address>   with the token',
    '  recording  none; --record <file> keeps what clients send',
    'Ctrl-C ends it.',
    expect.stringMatching(/^✓ +3\.\d+ {4}│ fault: kill, process: leader of zookeeper \(hit m\d\)$/),
    'The timeline has ended and passed; the cluster keeps running.',
  ]);
  serving.child.kill('SIGINT');
  const { code, stdout } = await serving.ended;
  expect(code).toBe(0);
  expect(stdout).toMatch(/of virtual time in .* seed 1 {3}trace [0-9a-f]{12}\n$/);
});

test('without `--token`, only the whole printed URL gives access', async () => {
  const { control = '' } = (await served([CLUSTER])).ready;
  const statusOf = async (url: string) => (await ask(url)).status;

  expect(await statusOf(`${control}/hosts`)).toBe(200);
  expect(await statusOf(control)).toBe(200);
  expect(await statusOf(`${control}x/hosts`)).toBe(401);
  expect(await statusOf(new URL('/hosts', control).href)).toBe(401);
});

test('steps sent to the control endpoint are printed too', async () => {
  const serving = shown([CLUSTER]);
  const [, control = ''] = /control +(\S+)/.exec(await waitForStdout(serving, /Ctrl-C/)) ?? [];
  const headers = { 'content-type': 'application/yaml' };
  await ask(`${control}/step`, { headers, body: '{ host: m2, run: hostname }' });
  expect(await waitForStdout(serving, /│ m2/)).toContain('m2 │ root@m2:~# hostname\n');
  serving.child.kill('SIGTERM');
  expect((await serving.ended).code).toBe(0);
});

test('a failed timeline is printed immediately, and exits with 1', async () => {
  const file = timeline('broken.yaml', '{ host: m1, run: hostname, expect: m2 }');
  const { code, stdout } = await quorate(['serve', CLUSTER, '--timeline', file]);
  expect(code).toBe(1);
  expect(stdout).toContain(' FAIL  broken > run: hostname');
  expect(stdout).toContain('expected  m2\n   last saw  m1\n');
  expect(stdout).not.toContain('keeps running');
  const silent = await quorate(['serve', CLUSTER, '--timeline', file, '--json']);
  expect(silent).toMatchObject({ code: 1, stderr: expect.stringContaining(' FAIL ') });
});

test('--port applies to the first host, and the other hosts get the next ports', async () => {
  const { ready } = await served([CLUSTER, '--port', 'm2=0', '--port', 'm3=0']);
  const port = Number(ready.hosts.m1!.split(':')[1]);
  const taken = await quorate(['serve', CLUSTER, '--port', `${port}`]);
  expect(taken.code).toBe(2);
  expect(taken.stderr).toContain(`cannot open port ${port} for m1`);
});

test('a session is recorded with its steps, and replays to the same trace', async () => {
  const recording = join(folder, 'encounter.rec');
  const { ready, end } = await serveFor([CLUSTER, '--record', recording]);
  const session = await openSession(ready.hosts.m1!);
  const step = (body: string) =>
    ask(`${ready.control}/step`, { headers: { 'content-type': 'application/yaml' }, body });
  const waiting = step('{ wait: { event: zookeeper/session-expired }, within: 60s }');
  await step('{ fault: expire-session }');
  expect((await waiting).status).toBe(200);
  await session.closed;
  expect((await step('{ host: m1, run: hostname, expect: m3 }')).status).toBe(422);
  expect((await end()).code).toBe(0);
  const { code, stdout, stderr } = await quorate(['run', '--replay', recording]);
  expect({ code, stdout }).toMatchObject({ code: 0 });
  expect(stdout + stderr).toContain('the trace matches the recording');
});

test('a failed start is printed too', async () => {
  const cluster = join(folder, 'stage.yaml');
  const stage = '{ from: running, steps: [{ host: z1, run: hostname, expect: z2 }] }';
  writeFileSync(cluster, `hosts: { z1: {} }\nstages: { broken: ${stage} }\n`);
  const { code, stdout } = await quorate(['serve', cluster, '--start', 'broken']);
  expect(code).toBe(1);
  expect(stdout).toContain('expected  z2\n   last saw  z1\n');
});

describe('invalid requests', () => {
  test('a control port that is in use', async () => {
    const port = await takenPort();
    const { code, stderr } = await quorate(['serve', CLUSTER, '--control', `${port}`]);
    expect(code).toBe(2);
    expect(stderr).toContain(`cannot open port ${port} for the control endpoint`);
  });

  const lonely = join(folder, 'lonely.yaml');
  writeFileSync(lonely, 'name: lonely\nplugins: [linux]\nhosts: { c1: {} }\n');
  const other = join(folder, 'other.yaml');
  writeFileSync(other, `cluster: ${lonely}\ntimeline: [{ host: c1, run: hostname }]\n`);
  const steps = timeline('steps.yaml', '{ host: m1, run: hostname }');

  test.each([
    [[lonely], 'no host of'],
    [[CLUSTER, '--port', 'm1=x'], '`m1=x` is not a valid port'],
    [[CLUSTER, '--token', ''], '`` is not a valid token'],
    [[CLUSTER, '--token', 'ключ'], '`ключ` is not a valid token'],
    [[CLUSTER, '--timeline', other], 'uses a different cluster'],
    [[CLUSTER, '--timeline', steps, '--start', 'bare'], 'cannot be used together'],
    [[CLUSTER, '--record', join(lonely, 'x.rec')], 'cannot be written'],
    [[], "missing required argument 'file'"],
  ])('%j: %s', async (parameters, message) => {
    const told = await quorate(['serve', ...parameters]);
    expect(told).toMatchObject({ code: 2, stdout: '' });
    expect(told.stderr).toContain(message);
  });
});
