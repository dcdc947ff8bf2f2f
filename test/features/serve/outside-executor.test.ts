/** Real I/O runs between the events of hosts that share its thread, never during one. */

import { expect, test } from 'vitest';
import type { Executor, WindowResult } from '../../../core/simulator/kernel/executor.ts';
import type { Lane } from '../../../core/simulator/kernel/lane.ts';
import { SocketLaneExecutor } from '../../../core/workers/outside-executor.ts';

const HOST = 1;
const OUTSIDE = 2;

test('pending outside work runs before a host starts an asynchronous event', async () => {
  const order: string[] = [];
  const hosts = {
    window: async () => {
      order.push('a host begins');
      await Promise.resolve();
      order.push('a host ends');
      return [{ lane: HOST } as WindowResult];
    },
  } as unknown as Executor;
  const outside = {
    index: OUTSIDE,
    next: Number.POSITIVE_INFINITY,
    detail: '',
    run: () => void order.push('the outside'),
    takeOutbox: () => [],
    takeTrace: () => new Uint8Array(),
  } as unknown as Lane;
  const requests = [HOST, OUTSIDE].map((lane) => ({ lane, end: 1, inbox: [] }));
  const results = await new SocketLaneExecutor(hosts, [outside]).window(requests);
  expect(results.map(({ lane }) => lane)).toEqual([HOST, OUTSIDE]);
  expect(order).toEqual(['the outside', 'a host begins', 'a host ends']);
});
