/** Independent replays borrow the cores that no job uses. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SpareThreads } from '../../../../cli/commands/run/spare-threads.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Runs batches of tasks with these durations at once, as one job each. */
async function runBatches(spare: number, ...batchesMs: number[][]) {
  const seen = { mostRunning: 0, threads: batchesMs.length };
  const pool = { growTo: (size: number) => Object.assign(seen, { threads: size }) };
  const threads = new SpareThreads(pool, batchesMs.length, spare);

  let running = 0;
  const task = (ms: number) => async () => {
    seen.mostRunning = Math.max(seen.mostRunning, ++running);
    await new Promise((resolve) => setTimeout(resolve, ms));
    running--;
    return ms;
  };
  const results = Promise.all(batchesMs.map((batch) => threads.runAll(batch.map(task))));
  await vi.runAllTimersAsync();

  expect(await results).toEqual(batchesMs);
  return seen;
}

test('short replays start no thread', async () => {
  expect(await runBatches(3, [300, 300, 300])).toEqual({ mostRunning: 1, threads: 1 });
});

test('long replays run side by side, and their results keep their order', async () => {
  expect(await runBatches(3, [5_000, 2_000, 10])).toEqual({ mostRunning: 3, threads: 3 });
});

test('all jobs together borrow no more than the spare cores', async () => {
  const batch = [2_000, 2_000, 2_000];
  expect(await runBatches(1, batch, batch)).toEqual({ mostRunning: 3, threads: 3 });
  expect(await runBatches(0, batch)).toEqual({ mostRunning: 1, threads: 1 });
});
