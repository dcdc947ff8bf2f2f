/** The lines that `quorate explore` prints while it works. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { Progress } from '../../../cli/commands/explore/progress.ts';

test('without a terminal there is a line every 10 s, also while no storm ends', () => {
  vi.useFakeTimers();
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
    vi.useRealTimers();
  });
  const progress = new Progress();
  vi.advanceTimersByTime(10_000);
  const coverage = { states: {}, transitions: {}, kinds: {}, pairs: {} };
  progress.onStorm({ storms: 1, planned: 5, failed: 0, coverage });
  progress.onFailure(2, 'it breaks');
  vi.advanceTimersByTime(10_000);
  progress.end();
  vi.advanceTimersByTime(10_000);
  expect(write.mock.calls.map(([line]) => line)).toEqual([
    expect.stringMatching(/before the first storm, 10.* s\n$/),
    expect.stringContaining('storm 2 failed'),
    expect.stringMatching(/1 of 5 storms.*storm 2 failed and is being shrunk, 20.* s\n$/),
  ]);
});
