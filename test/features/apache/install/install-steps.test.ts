/** The progress of an installation. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { runInstallSteps } from '../../../../features/apache/install/install-steps.ts';

test('an installation counts its missing steps and reports a slow one; a second prints nothing', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'quorate-install-'));
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(cache, { recursive: true });
  });
  const steps = Object.entries({ cached: 0, slow: 70_000, quick: 1_000 }).map(([title, ms]) => ({
    title,
    directory: join(cache, title),
    mounts: { [title]: join(cache, title) },
    make: async () => void vi.advanceTimersByTime(ms),
  }));
  mkdirSync(steps[0]!.directory);
  const lines: string[] = [];
  for (const mounts of [{}, {}]) {
    await runInstallSteps(steps, mounts, (line) => lines.push(line));
    expect(Object.keys(mounts)).toEqual(['cached', 'slow', 'quick']);
  }
  expect(lines).toEqual([
    expect.stringContaining('in 2 steps'),
    '  step 1 of 2: slow',
    '  step 1 of 2: still running after 30 s',
    '  step 1 of 2: still running after 60 s',
    '  step 2 of 2: quick',
    'the real software is installed',
  ]);
});

test('a failed download ends the installation, unless it is optional', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'quorate-install-'));
  onTestFinished(() => rmSync(cache, { recursive: true }));
  const failure = new QuorateError('real/fetch-failed', { name: 'examples', why: 'not found' });
  const directory = join(cache, 'examples');
  const step = {
    title: 'examples',
    directory,
    mounts: { examples: directory },
    make: () => Promise.reject(failure),
  };
  const mounts = {};
  const lines: string[] = [];
  await runInstallSteps([{ ...step, isOptional: true }], mounts, (line) => lines.push(line));
  expect(mounts).toEqual({});
  expect(lines.join('\n')).toContain('not found');
  await expect(runInstallSteps([step], mounts, () => {})).rejects.toBe(failure);
});
