/** The reruns of a finding. A simulated service makes them quick, and the runner's answers can be changed to be flaky. */

import { expect, test, vi } from 'vitest';
import { reproduce } from '../../../../features/explore/real/reproduce.ts';
import { stormFaults } from '../../../../features/explore/storm/storm.ts';
import { driftTrial, pause } from '../outbox.ts';

const hooks = () => ({ isOver: () => false, onSmaller: vi.fn(), onOtherFailure: vi.fn() });

test('a fault that is not needed is removed, and the rest is rerun five times', async () => {
  const { trial, trials } = await driftTrial(...pause('a', 5), ...pause('b', 20));
  const listeners = hooks();
  const shrunk = await reproduce(trial, trials, listeners);
  expect(stormFaults(shrunk.trial.storm)).toMatchObject([{ step: { host: 'b' } }]);
  expect(shrunk.reproduction).toEqual({ reruns: 5, failed: 5 });
  expect(listeners.onSmaller).toHaveBeenCalledExactlyOnceWith(shrunk.trial);
});

test('when the time is up, there is one rerun and no shrinking', async () => {
  const { trial, trials } = await driftTrial(...pause('a', 5), ...pause('b', 20));
  const shrunk = await reproduce(trial, trials, { ...hooks(), isOver: () => true });
  expect(shrunk).toEqual({ trial, reproduction: { reruns: 1, failed: 1 } });
});

test('an inconclusive rerun does not count, and another failure is passed on', async () => {
  const { trial, trials } = await driftTrial(...pause('b', 20));
  const other = { ...trial, symptom: { ...trial.symptom!, name: 'other' } };
  vi.spyOn(trials, 'attempt')
    .mockResolvedValueOnce({ ...trial, symptom: undefined, doubt: { kind: 'no-verdict', why: '' } })
    .mockResolvedValueOnce(other);
  const listeners = hooks();
  expect((await reproduce(trial, trials, listeners)).reproduction).toEqual({
    reruns: 4,
    failed: 3,
  });
  expect(listeners.onOtherFailure).toHaveBeenCalledExactlyOnceWith(other);
});

test('long runs use up the budget', async () => {
  const { trial, trials } = await driftTrial(...pause('b', 20));
  const result = { ...trial.result, wallTimeMs: 200_000 };
  vi.spyOn(trials, 'attempt').mockResolvedValue({ ...trial, result });
  expect((await reproduce(trial, trials, hooks())).reproduction.reruns).toBe(2);
});
