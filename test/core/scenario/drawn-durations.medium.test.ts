/** Ranges in `wait` and in a fault's `for`. */

import { expect, onTestFinished, test } from 'vitest';
import { type ComparisonPlan, SIMULATION } from '../../../cli/commands/compare/comparison.ts';
import { planComparison } from '../../../cli/commands/compare/plan.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { scenarioFingerprint } from '../../../features/compare/saved-fingerprint.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { play } from '../../support/play.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { tempProject } from '../../support/temp-project.ts';

const cluster = { plugins: 'node', hosts: ['a', 'b', 'c'] };
const WAIT = { wait: '1s..10s' };
const CUT = { fault: 'partition', between: ['a', 'b'] };

async function stepsOf(scenario: object, seed = 1) {
  const { result } = await play({ cluster, ...scenario }, { seed });
  expect(result.failure).toBeUndefined();
  return result.steps;
}

test('each execution waits for its own duration, which the seed repeats', async () => {
  const scenario = {
    cluster: { ...cluster, stages: { aged: [WAIT] } },
    start: 'aged',
    timeline: [{ repeat: 3, steps: [WAIT] }, { parallel: [WAIT, WAIT] }],
    eventually: [WAIT, WAIT],
  };
  const drawn = async (seed: number) => {
    const waits = (await stepsOf(scenario, seed)).filter(({ verb }) => verb === 'wait');
    expect(waits.at(-1)!.title).toMatch(/^eventually: wait: \ds\d+ms \(1s\.\.10s\)$/);
    for (const { startMs, endMs, drawnMs } of waits) expect(endMs - startMs).toBeCloseTo(drawnMs!);
    return waits.map(({ drawnMs }) => drawnMs);
  };
  const first = await drawn(1);
  expect(await drawn(1)).toEqual(first);
  expect(new Set([...first, ...(await drawn(2))]).size).toBe(16);
});

test.each([
  ['1ms..3ms', [1, 2, 3]],
  ['1us..2us', [0.001, 0.002]],
])('`%s` includes both ends', async (wait, valuesMs) => {
  const steps = await stepsOf({ timeline: Array(20).fill({ wait }) });
  expect(new Set(steps.map(({ drawnMs }) => drawnMs))).toEqual(new Set(valuesMs));
});

test('a fault ends after the duration in its title', async () => {
  const timeline = [{ ...CUT, for: '0.1s..0.9s', as: 'cut' }, { wait: 'cut' }];
  const [fault, wait] = await stepsOf({ timeline });
  expect(fault!.title).toContain(`for: ${fault!.drawnMs}ms (100ms..900ms)`);
  expect(wait!.endMs).toBeCloseTo(fault!.drawnMs!, -1);
});

test('a range changes no other random choice', async () => {
  const choice = { choose: 1, steps: cluster.hosts.map((host) => ({ host, run: `echo ${host}` })) };
  const chosen = async (wait: object) => {
    const steps = await stepsOf({ timeline: [{ repeat: 6, steps: [wait, choice] }] });
    return steps.filter(({ verb }) => verb === 'run').map(({ title }) => title);
  };
  expect(await chosen(WAIT)).toEqual(await chosen({ wait: '1s' }));
});

test.each([
  [{ wait: '10s..1s' }, 'write `1s..10s`'],
  [{ wait: '1s..' }, 'not a valid range'],
  [{ wait: '1s...3s' }, 'not a valid range'],
  [{ wait: '1..3s' }, 'has no unit'],
  [{ ...CUT, for: '0s..1s' }, 'greater than zero'],
  [{ expect: { cluster: 'whole' }, for: '1s..2s' }, 'only a single duration'],
])('%j is rejected', async (step, error) => {
  await expect(play({ cluster, timeline: [step] })).rejects.toThrow(error);
});

test('`compare` keeps the durations of the real run when it simulates other seeds', async () => {
  const pool = new RunPool(1, 'inline');
  onTestFinished(() => pool.close());
  const { root } = tempProject({
    's.yaml': 'cluster: quorate/zookeeper\ntimeline: [wait: 1s..2s]',
  });
  const scenario = (await loadScenarios([`${root}/s.yaml`])).scenarios[0]!;
  const { played, first } = (await planComparison(scenario, 'real', pool)) as ComparisonPlan;
  const { result } = await pool.run({ scenario: played, options: { ...SIMULATION, seed: 2 } });
  expect(result.steps.at(-1)!.drawnMs).toBeCloseTo(first.steps.at(-1)!.drawnMs!);
});

test('a saved real outcome is out of date when another seed picks other durations', async () => {
  const scenario = await scenarioOf('  - wait: 1s..2s');
  expect(scenarioFingerprint({ ...scenario, seed: 2 })).not.toBe(scenarioFingerprint(scenario));
});
