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
    savingLanes: [],
  });
  await executor.start();
  abort.abort();
  await setImmediate();
  await expect(executor.window([{ lane: 1, end: 1, inbox: [] }])).rejects.toMatchObject({
    code: 'executor/thread-died',
  });
  await executor.stop();
});

/** Counts the threads that load it in the first cell of its specification, and their saves of bytecode in the second. */
const countingFactory = (isReusable: boolean) => `
  let isNew = true;
  export const hostFactory = {
    async build(counts) {
      if (isNew) Atomics.add(counts, 0, 1);
      isNew = false;
      globalThis[Symbol.for('quorate.keepBytecode')] = () => Atomics.add(counts, 1, 1);
      return [];
    },
    isThreadReusable: () => ${isReusable},
  };`;

test.each([
  { isReusable: false, threads: 4 },
  { isReusable: true, threads: 2 },
])(
  'two runs of two hosts start $threads threads if reusable is $isReusable, and one host saves bytecode',
  async ({ isReusable, threads }) => {
    const counts = new Int32Array(new SharedArrayBuffer(8));
    for (let run = 0; run < 2; run++) {
      const executor = new ThreadsExecutor({
        hostFactoryUrl: `data:text/javascript,${encodeURIComponent(countingFactory(isReusable))}`,
        specification: counts,
        hosts: new Map([
          [1, 'm1'],
          [2, 'm2'],
        ]),
        perThread: 1,
        progressBoard: ProgressBoard.forLanes(3),
        savingLanes: [2],
      });
      await executor.start();
      await executor.stop();
    }

    expect([...counts]).toEqual([threads, 2]);
  },
);
