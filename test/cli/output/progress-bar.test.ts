/** The progress of `assess` and `rehearse`, on a clock that the test moves. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ProgressBar } from '../../../cli/output/progress-bar.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function open(isTTY: boolean) {
  const pool = { finishedRuns: 2 };
  const written: string[] = [];
  const bar = new ProgressBar(pool, { isTTY, columns: 100, write: (text) => written.push(text) });
  bar.begin('testing each failure', 20);
  return { bar, pool, written };
}

test('without a terminal, a line comes after each 10 s of silence, even if no run ends', () => {
  const { bar, pool, written } = open(false);
  vi.advanceTimersByTime(5_000);
  bar.print('a row');
  vi.advanceTimersByTime(14_000);
  pool.finishedRuns = 7;
  vi.advanceTimersByTime(6_000);
  bar.close();
  vi.advanceTimersByTime(60_000);
  expect(written).toEqual([
    'a row\n',
    '     ... testing each failure: 0 of about 20 runs, 15 s so far\n',
    '     ... testing each failure: 5 of about 20 runs, 52 s left\n',
  ]);
});

test('on a terminal, a bar is drawn in place, is never full before the end, and is wiped', () => {
  const { bar, pool, written } = open(true);
  pool.finishedRuns = 32;
  vi.advanceTimersByTime(30_000);
  bar.close();
  expect(written.slice(-2)).toEqual([
    '\r\u001b[2K [###################.] testing each failure: 30 runs done, 30 s so far',
    '\r\u001b[2K',
  ]);
});

test('the time left counts down between runs, and gives way to the time spent when it is over', () => {
  const { bar, pool, written } = open(false);
  vi.advanceTimersByTime(8_750);
  pool.finishedRuns = 7;
  vi.advanceTimersByTime(32_000);
  bar.close();
  const times = written.map((line) => line.trim().split(', ')[1]);
  expect(times).toEqual(['26 s left', '16 s left', '6 s left', '40 s so far']);
});

test.each([0, 3, 19, 25])('no line repeats while the count stays at %i runs', (runs) => {
  const { bar, pool, written } = open(false);
  vi.advanceTimersByTime(60_000);
  pool.finishedRuns += runs;
  vi.advanceTimersByTime(600_000);
  bar.close();
  expect(written).toEqual([...new Set(written)]);
});
