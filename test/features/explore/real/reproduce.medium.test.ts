/** The reruns of a finding. A simulated service makes them quick, and the runner's answers can be changed to be flaky. */

import { expect, test, vi } from 'vitest';
import { stormCoverage } from '../../../../features/explore/coverage.ts';
import { reproduce } from '../../../../features/explore/real/reproduce.ts';
import { joinStorms, restOfSeries } from '../../../../features/explore/real/series.ts';
import {
  createWaitAction,
  type OpeningStorm,
  stormFaults,
} from '../../../../features/explore/storm/storm.ts';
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

test('a long storm is first cut to the last faults before its failure', async () => {
  const harmless = () => Array.from({ length: 6 }, () => pause('a', 0.1)).flat();
  const { trial, trials } = await driftTrial(...harmless(), ...pause('b', 20), ...harmless());
  const attempt = vi.spyOn(trials, 'attempt');
  const shrunk = await reproduce(trial, trials, hooks());

  const firstHosts = stormFaults(attempt.mock.calls[0]![0]).map(({ step }) => step.host);
  expect(firstHosts).toEqual(['a', 'a', 'b']);
  expect(stormFaults(shrunk.trial.storm)).toMatchObject([{ step: { host: 'b' } }]);
});

test('a failed series counts the items that ran, leaves the rest, and shrinks to one', async () => {
  const { trial: calm, trials } = await driftTrial();
  const subject = trials.subjects[0]!;
  const items = [pause('a', 1), pause('b', 20), pause('a', 1)].map(
    (actions, index): OpeningStorm => ({
      ...calm.storm,
      kind: 'opening',
      actions,
      opening: `item ${index + 1}`,
    }),
  );
  const trial = await trials.run(joinStorms(items, subject));

  const { opening } = stormCoverage(trial.storm, subject, trial.result, trial.coverage!);
  expect(opening).toEqual({ 'item 1': 1, 'item 2': 1 });
  expect(restOfSeries(trial, subject)).toBe(items[2]);
  expect((await reproduce(trial, trials, hooks())).trial.storm).toBe(items[1]);
});

test.each([
  [10, 30],
  [50, 50],
])('an item of %d s after a restart ends its watch after %d s', async (seconds, endSeconds) => {
  const { trial: calm, trials } = await driftTrial();
  const items: OpeningStorm[] = [
    { ...calm.storm, kind: 'opening', opening: 'watched', watchesRestart: true },
    {
      ...calm.storm,
      kind: 'opening',
      opening: 'other',
      actions: [createWaitAction(seconds * 1_000)],
    },
  ];
  const storm = joinStorms(items, trials.subjects[0]!);
  // This cluster has no programs, and so no `node/crashed`.
  const step = { ...storm.actions.at(-1)!.step, wait: { event: 'outbox/broke' } };
  const { result } = await trials.run({ ...storm, actions: storm.actions.with(-1, { step }) });

  const watch = result.steps.find(({ path }) => path === `${storm.actions.length}`)!;
  expect(result.passed).toBe(true);
  expect(Math.floor(watch.endMs / 10_000) * 10).toBe(endSeconds);
});
