/** What a client on this machine sees of a real member. A `wait` step is the time in which it must see nothing. */

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { serve } from '../../../../features/test-api/index.ts';
import { play } from '../../../support/play.ts';
import { ask, closed, dial, echoProject, SECRET, UP } from './support.ts';

const A_WHILE = { wait: '300ms' };

/** Saves the watch of a restarted member. */
const UNWATCHED = { without: { warning: 'check/member-exited', because: 'only ports are tested' } };

async function serveEcho(options = {}, cluster = {}) {
  const { root } = echoProject({}, cluster);
  const forward = { db: { 7000: 0, '7000/udp': 0 } };
  const stack = await serve('cluster.yaml', {
    folder: root,
    allowCommands: true,
    forward,
    ...options,
  });
  return Object.assign(stack, { root, address: stack.forwarded['db:7000']! });
}

const portOf = (address: string) => Number(address.split(':')[1]);

test('bytes, half-closes, resets and datagrams pass, and only on 127.0.0.1', async () => {
  await using stack = await serveEcho();
  const sent = randomBytes(8 << 20);
  const echoed = await buffer(
    connect({ port: portOf(stack.address), allowHalfOpen: true }).end(sent),
  );
  expect(echoed.equals(sent)).toBe(true);

  const client = await dial(stack.address);
  client.write('reset\n');
  await closed(client);
  expect(client.heard).toEqual(['ECONNRESET']);

  const udpPort = portOf(stack.forwarded['db:7000/udp']!);
  const answers = ['one', 'two'].map(async (text) => {
    await using socket = createSocket('udp4');
    socket.send(text, udpPort, '127.0.0.1');
    return String((await once(socket, 'message'))[0]);
  });
  expect(await Promise.all(answers)).toEqual(['one', 'two']);

  await expect(dial(stack.address.replace('.1:', '.2:'))).rejects.toThrow('ECONNREFUSED');
});

test('each fault is in force when its step is answered, and ends with its heal', async () => {
  await using stack = await serveEcho();
  const faults = [() => stack.pause('db'), () => stack.partition('outside', 'db')];

  for (const inject of [...faults, ...faults, ...faults]) {
    const old = await dial(stack.address);
    await ask(old, 'a');

    const fault = await inject();
    old.write('b');
    const fresh = await dial(stack.address);
    fresh.write('c');
    await stack.step(A_WHILE);
    expect([old.heard, fresh.heard]).toEqual([['a'], []]);

    const answers = Promise.all([once(old, 'data'), once(fresh, 'data')]);
    await fault.heal();
    expect((await answers).join()).toBe('b,c');
  }
});

test('a killed member refuses, unless a partition hides that, and serves again after a start', async () => {
  await using stack = await serveEcho({}, UNWATCHED);
  const old = await dial(stack.address);
  await ask(old, 'a');

  await stack.kill('db');
  await expect(dial(stack.address)).rejects.toThrow('ECONNREFUSED');
  await closed(old);

  const cut = await stack.partition('db', 'rest');
  const hanging = await dial(stack.address);
  await stack.step(A_WHILE);
  expect(hanging.heard).toEqual([]);
  await cut.heal();
  await expect(dial(stack.address)).rejects.toThrow('ECONNREFUSED');

  await stack.start('db');
  await stack.step(UP);
  expect(await ask(await dial(stack.address), 'b')).toBe('b');
});

test.each([{ host: ['db'] }, { host: ['db', 'outside'] }])(
  'a power cut of $host sends no FIN',
  async ({ host }) => {
    await using stack = await serveEcho({}, UNWATCHED);
    const old = await dial(stack.address);
    await ask(old, 'a');

    await stack.step({ fault: 'power-off', host, synced: true });
    const fresh = await dial(stack.address);
    await stack.step(A_WHILE);
    expect([old.heard, fresh.heard]).toEqual([['a'], []]);

    await stack.step({ heal: 'everything' });
    await stack.step(UP);
    old.write('b');
    await closed(old);
    expect(old.heard).toEqual(['a', 'ECONNRESET']);
    expect(await ask(await dial(stack.address), 'c')).toBe('c');
  },
);

test('two stacks run side by side, and a port that is taken is named', async () => {
  await using one = await serveEcho();
  await using other = await serveEcho();
  await one.kill('db');
  expect(await ask(await dial(other.address), 'a')).toBe('a');

  await using stranger = createServer().listen(0, '127.0.0.1');
  await once(stranger, 'listening');
  const { port } = stranger.address() as { port: number };
  await expect(serveEcho({ forward: { db: { 7000: port } } })).rejects.toThrow(
    `cannot publish \`db:7000\` on port ${port}: it is already in use`,
  );
});

test('a crash fails the close, and the log has no secret', async () => {
  const stack = await serveEcho();
  const [line] = await stack.log('db');
  expect(line).toMatch(/^is up, /);
  expect(line).not.toContain(SECRET);

  const client = await dial(stack.address);
  client.write('crash\n');
  await closed(client);
  await expect(stack.close()).rejects.toThrow('check/member-exited');
});

test('the steps that have passed are saved with their timing, and run as a scenario', async () => {
  await using stack = await serveEcho();
  const long = stack.step({ wait: '2s' });
  const cut = await stack.partition('outside', 'db');
  await expect(
    stack.step({ expect: { count: 'up Echo', is: 2 }, within: '500ms' }),
  ).rejects.toThrow();
  await cut.heal();
  await long;
  await stack.step(UP);

  stack.save('tests/sent.yaml');
  const file = join(stack.root, 'tests/sent.yaml');
  expect(readFileSync(file, 'utf8')).toMatch(/parallel:.*wait: 2s.*partition.*wait: .*heal: /s);
  expect(readFileSync(file, 'utf8')).not.toContain('is: 2');
  expect((await play(file, { allowCommands: true, strict: false })).verdict).toBe('pass');
});

test('real members need permission', async () => {
  await expect(serveEcho({ allowCommands: undefined })).rejects.toThrow('needs your permission');
});

test('an answer that cuts an upload off still arrives', async () => {
  await using stack = await serveEcho();
  // Unlike Node, Python reads on after a failed write.
  const script = `
import contextlib, socket
for _ in range(30):
    with socket.create_connection(("127.0.0.1", ${portOf(stack.address)})) as client:
        with contextlib.suppress(OSError): client.sendall(b"refuse" * 500_000)
        print(client.recv(2).decode(), end="")`;
  const { stdout } = await promisify(execFile)('python3', ['-c', script]);
  expect(stdout).toBe('no'.repeat(30));
});

test.each([
  { fault: 'power-off', host: 'db', synced: true },
  { fault: 'kill', process: 'Echo' },
  { fault: 'stop', process: 'Echo' },
])('a $fault right after a crash does not hide it', async (fault) => {
  const stack = await serveEcho();
  await stack.step(UP);
  const client = await dial(stack.address);
  client.write('crash\n');
  await closed(client);

  await stack.step(fault).catch(() => {});
  await expect(stack.close()).rejects.toThrow('check/member-exited');
});
