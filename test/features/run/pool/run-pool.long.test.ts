/** What the listeners and the signal of a run see of its end. */

import { getEventListeners } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { RunPool } from '../../../../features/run/pool/run-pool.ts';

test('a finished run leaves no listener on the signal that its replays share', async () => {
  const texts = new Map([['a.yaml', 'cluster: { hosts: [m1] }\ntimeline: [wait: 1s]\n']]);
  const { scenarios } = await loadScenarios(['a.yaml'], { texts });
  const pool = new RunPool(1, 'inline');
  onTestFinished(() => pool.close());
  const { signal } = new AbortController();
  const options = { seed: 1, executor: 'inline' } as const;
  const { result } = await pool.run({ scenario: scenarios[0]!, options, signal });
  expect(result.passed).toBe(true);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('steps are reported even if the result reaches a busy main thread together with them', async () => {
  const texts = new Map([['a.yaml', 'cluster: { hosts: [m1] }\ntimeline: [wait: 1s]\n']]);
  const { scenarios } = await loadScenarios(['a.yaml'], { texts });
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorate-pool-'));
  await using pool = new RunPool(1, 'inline');
  const options = { seed: 1, executor: 'inline', collect: { trace: true } } as const;
  const request = { scenario: scenarios[0]!, options };
  const { result } = await pool.run(request);

  for (let round = 0; round < 20; round++) {
    const steps: string[] = [];
    const traceFile = join(folder.path, `${round}.trace`);
    const running = pool.run({ ...request, traceFile, onStep: ({ path }) => steps.push(path) });
    // The worker writes the trace last. Until then, this thread reads no message.
    while (!existsSync(traceFile));
    await running;
    expect(steps).toEqual(result.steps.map(({ path }) => path));
  }
});
