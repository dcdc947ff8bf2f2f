/** The executor of host threads, with a thread that has no machines. */

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ProgressBoard } from '../../../core/workers/progress-board.ts';
import { ThreadsExecutor } from '../../../core/workers/threads.ts';

test('a thread that ends between two windows fails the next one', async () => {
  const abort = new AbortController();
  const executor = new ThreadsExecutor({
    hostFactoryUrl: 'data:text/javascript,export const hostFactory = { build: async () => [] }',
    specification: undefined,
    hosts: new Map([[1, 'm1']]),
    perThread: 1,
    progressBoard: ProgressBoard.forLanes(2),
    abort: abort.signal,
    stateless: false,
  });
  await executor.start();
  abort.abort();
  await setImmediate();
  await expect(executor.window([{ lane: 1, end: 1, inbox: [] }])).rejects.toMatchObject({
    code: 'executor/thread-died',
  });
  await executor.stop();
});
