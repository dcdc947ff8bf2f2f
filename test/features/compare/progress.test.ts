/** The progress lines of a real run. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { RealProgress } from '../../../cli/commands/compare/progress.ts';
import type { StepResult } from '../../../core/result/step.ts';

test('a new step is reported within ten seconds, and a long one every minute', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const steps = [
    { path: '1', setup: true },
    { path: '1', setup: false, line: 4, title: 'wait: 1h' },
  ] as StepResult[];
  const lines: string[] = [];
  const progress = new RealProgress({ name: 'idle', steps }, 3_650_000, (line) => lines.push(line));
  vi.advanceTimersByTime(25_000);
  progress.finished(steps[0]!);
  vi.advanceTimersByTime(100_000);
  progress.stop();
  vi.advanceTimersByTime(100_000);
  expect(lines).toEqual([
    'running on the real software, about 1 h 1 min: idle',
    '  10 s of about 1 h 1 min   starting the cluster',
    '  30 s of about 1 h 1 min   line 4, wait: 1h',
    '  90 s of about 1 h 1 min   line 4, wait: 1h',
  ]);
});
