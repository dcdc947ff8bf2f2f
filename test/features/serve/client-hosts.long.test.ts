/** `--client`: real clients whose connections originate on a simulated host. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ProgressBoard } from '../../../core/workers/progress-board.ts';
import { readRecording } from '../../../features/live/recording/read-recording.ts';
import { runScenario } from '../../../features/run/run.ts';
import { type ServedCluster, serve } from '../../../features/test-api/index.ts';
import { RawClient } from '../../support/raw-client.ts';

const CLUSTER = {
  hosts: { z1: { roles: 'QuorumPeerMain' }, s1: {}, s2: {} },
  conf: { 'zoo.cfg': { maxSessionTimeout: 600_000, '4lw.commands.whitelist': 'ruok' } },
};
const EPHEMERAL = 1;
const folder = mkdtempSync(join(tmpdir(), 'quorate-client-hosts-'));
const record = join(folder, 'clients.rec');
let cluster: ServedCluster;

beforeAll(async () => {
  cluster = await serve(CLUSTER, { clients: ['s1', 's2'], record });
});
afterAll(async () => {
  await cluster.close();
  rmSync(folder, { recursive: true });
});

async function clientOn(host: string): Promise<RawClient> {
  const client = await RawClient.open(cluster.clients[host]!);
  await client.session(600_000);
  return client;
}

const exists = (znode: string, is: boolean) =>
  cluster.step({ expect: { znode, exists: is }, within: '1m' });

test('a partition cuts off one client, whose request arrives after the heal', async () => {
  const [first, second] = [await clientOn('s1'), await clientOn('s2')];
  const cut = await cluster.partition('s1', 'rest');
  const delayed = first.create(1, '/cut', '');
  await second.create(1, '/other', '');
  await cluster.step({ expect: { znode: '/cut', exists: false }, for: '100ms' });
  await cut.heal();
  expect((await delayed).error).toBe(0);
});

test('`owner` and `expire-session` know the sessions of a host', async () => {
  await (await clientOn('s1')).create(1, '/first', '', EPHEMERAL);
  await (await clientOn('s2')).create(1, '/second', '', EPHEMERAL);
  await cluster.step({ expect: { znode: '/first', owner: 's1' } });
  await cluster.step({ fault: 'expire-session', host: 's1' });
  await exists('/first', false);
  await cluster.step({ expect: { znode: '/second', owner: 's2' } });
});

test.each([
  ['fail-call', false],
  ['lose-answer', true],
])('`%s` resets the connection of the call that it names', async (fault, isApplied) => {
  const [first, second] = [await clientOn('s1'), await clientOn('s2')];
  await cluster.step({ fault, host: 's1', method: 'create', path: `/${fault}*` });
  expect((await second.create(1, `/${fault}-other-host`, '')).error).toBe(0);
  expect((await first.create(1, `/other-path-${fault}`, '')).error).toBe(0);
  await expect(first.create(2, `/${fault}`, '')).rejects.toThrow('ended');
  await exists(`/${fault}`, isApplied);
});

test('`hold-call` holds a request until it is healed', async () => {
  const client = await clientOn('s1');
  await cluster.step({ fault: 'hold-call', host: 's1', method: 'create', as: 'held' });
  const held = client.create(1, '/held', '');
  await cluster.step({ expect: { znode: '/held', exists: false }, for: '100ms' });
  await cluster.step({ heal: 'held' });
  expect((await held).error).toBe(0);
});

test('a request never overtakes the fault whose step has just ended', async () => {
  const slow = await serve({ ...CLUSTER, network: { latency: '1ms' } }, { clients: ['s1'] });
  onTestFinished(() => slow.close().then(() => {}));

  for (let round = 0; round < 20; round++) {
    const client = await RawClient.open(slow.clients.s1!);
    await client.session();
    await slow.step({ fault: 'fail-call', host: 's1', method: 'create' });
    await expect(client.create(1, `/round-${round}`, '')).rejects.toThrow('ended');
  }
});

test('a four-letter command passes through', async () => {
  const client = await RawClient.open(cluster.clients.s1!);
  client.socket.write('ruok\n');
  expect(await client.rest()).toBe('imok');
});

test('the recording replays to the same trace, and has the calls of each host', async () => {
  await cluster.close();
  const { scenario, seed, traceHash, ...outside } = readRecording(record);
  const { result, calls } = await runScenario(scenario, {
    seed,
    outside,
    executor: 'inline',
    collect: { calls: true },
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
  expect(result.traceHash).toBe(traceHash);
  expect(calls!.calls.find(({ paths }) => paths[0] === '/lose-answer')).toMatchObject({
    method: 'create',
    from: { host: 's1' },
    to: { host: 'z1' },
    outcome: 'lost',
  });
});

test('a client needs a host of the cluster', async () => {
  await expect(serve(CLUSTER, { clients: ['s3'] })).rejects.toMatchObject({
    code: 'serve/no-client-host',
  });
});
