/** The replays of one run share its abort signal. */

import { getEventListeners } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { RunPool } from '../../../../features/run/pool/run-pool.ts';

test('a finished run leaves no listener on its signal', async () => {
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
