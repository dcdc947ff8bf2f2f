/**
 * A thread can be held up between its store and its notify. The notify then wakes the other side
 * when there is nothing new to read.
 */

import { MessageChannel, Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { CoordinatorMailbox, HostsMailbox } from '../../../core/workers/mailbox.ts';

function mailboxes() {
  const { port1, port2 } = new MessageChannel();
  const shared = CoordinatorMailbox.memory();
  const run = new CoordinatorMailbox({ shared, port: port1 });
  const hosts = new HostsMailbox({ shared, port: port2 });
  return { run, hosts, turn: new Int32Array(shared, 0, 1) };
}

test('a late notification is not mistaken for a response', async () => {
  const { run, hosts, turn } = mailboxes();
  const answer = run.answer();
  const woken = Atomics.waitAsync(turn, 0, turn[0]!).value;
  expect(Atomics.notify(turn, 0)).toBe(2);
  await woken;
  hosts.answer(Uint8Array.of(7));
  expect(await answer).toEqual(Uint8Array.of(7));
});

test('a late notification is not mistaken for a request', async () => {
  const { run, hosts, turn } = mailboxes();
  hosts.answer(Uint8Array.of(7));
  const closes = `
    const { turn } = require('node:worker_threads').workerData;
    for (let wakes = 0; wakes < 2; ) wakes += Atomics.notify(turn, 0);
    const closed = new Int32Array(turn.buffer, 8, 1);
    Atomics.store(closed, 0, 1);
    Atomics.store(turn, 0, 2);
    Atomics.notify(turn, 0);`;
  const worker = new Worker(closes, { eval: true, workerData: { turn } });
  expect(hosts.next()).toBeUndefined();
  await worker.terminate();
  run.close();
});
