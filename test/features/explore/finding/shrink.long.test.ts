/** A storm with many faults shrinks cheaply to what its bug needs, and does not hide a second cause. */

import { expect, test, vi } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { FindingCollector, faultSteps } from '../../../../features/explore/finding/findings.ts';
import { shrink } from '../../../../features/explore/finding/shrink.ts';
import { SmallestStorm } from '../../../../features/explore/finding/smallest-storm.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  type Plain,
  type StormAction,
  stormFaults,
} from '../../../../features/explore/storm/storm.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { project } from '../../assess/project.ts';
import { runnerInThisThread } from '../support.ts';

/** The server on `b` cannot start again. */
const PLUGIN = `export default {
  name: 'fragile', summary: 'Serves',
  roles: { Server: {
    summary: 'Serves', states: ['serving'],
    async main(sys) {
      if (sys.host.name === 'b' && sys.disk.exists('/root/started')) return;
      sys.disk.append('/root/started', 'x');
      await sys.disk.fsync('/root/started');
      sys.state('serving');
      await sys.forever();
    },
  } },
};`;
const HOSTS = ['a', 'b', 'c'];

/** The server on `b` cannot start in the second half of any second. */
const RACY_PLUGIN = PLUGIN.replace(
  "sys.disk.exists('/root/started')",
  '$& && sys.clock.wall() % 1_000 >= 500',
);

async function open(plugin = PLUGIN) {
  const { folder } = project({
    'p.js': plugin,
    'a.yaml': `cluster:
  plugins: ./p.js
  hosts: { a: { roles: Server }, b: { roles: Server }, c: { roles: Server } }
timeline: []
nemesis: { within: 10s }`,
  });
  const [loaded] = (await loadScenarios([`${folder}/a.yaml`])).loaded as LoadedScenario[];
  const runner = runnerInThisThread();
  const trials = new StormRunner(runner, [
    await prepareScenarioUnderTest(loaded!, 0, runner, false),
  ]);
  const run = (actions: StormAction[]) =>
    trials.run({ kind: 'round', subject: 0, seed: 1, keys: [], paced: {}, actions });
  return { trials, run };
}

function fault(kind: string, hosts: string[], options: Plain): StormAction {
  return { kind, step: { fault: kind, ...options }, victims: [{ hosts, hitsOne: false }] };
}

function kill(host: string): StormAction {
  return fault('kill', [host], { process: 'Server', host });
}

function healed(...faults: StormAction[]): StormAction[] {
  return faults.flatMap((action) => [
    action,
    createWaitAction(1_000),
    HEAL_EVERYTHING_ACTION,
    createWaitAction(1_000),
  ]);
}

function harmless(count: number): StormAction[] {
  return healed(...Array.from({ length: count }, () => kill('a')));
}

test('30 faults shrink to one for the cost of a few storms', async () => {
  const { trials, run } = await open();
  const failed = await run([...harmless(19), ...healed(kill('b')), ...harmless(10)]);
  const attempt = vi.spyOn(trials, 'attempt');
  const { trial, isMinimal } = await shrink(failed, trials, () => {});

  expect(trial.storm.actions).toEqual([kill('b')]);
  expect(isMinimal).toBe(true);
  const stepsRun = attempt.mock.calls.flatMap(([storm]) => storm.actions).length;
  expect(stepsRun).toBeLessThan(3 * failed.storm.actions.length);
});

test.each([
  ['power-off', { host: HOSTS, torn: true, for: '8s' }, { host: 'b', for: '1s' }],
  ['power-off', { host: 'each Server' }, { host: 'b' }],
  ['kill', { process: 'each Server' }, { process: 'Server', host: 'b' }],
])('a %s with %j keeps only %j', async (kind, options, needed) => {
  const { trials, run } = await open();
  const { trial } = await shrink(await run(healed(fault(kind, HOSTS, options))), trials, () => {});
  expect(stormFaults(trial.storm)).toEqual([fault(kind, ['b'], needed)]);
});

test('a fault that only shifts the timing of a race is removed', async () => {
  const { trials, run } = await open(RACY_PLUGIN);
  // The wait belongs to the fault, as the steps that place a fault at a point do, and is removed with it.
  const link = { role: 'Server', point: 'send' };
  const delayed = (ms: number) => [
    ...[createWaitAction(ms), kill('a')].map((action) => ({ ...action, link })),
    kill('b'),
  ];
  expect((await run([kill('b')])).symptom).toBeUndefined();
  const failed = await run(delayed(500));
  expect(failed.symptom).toBeDefined();

  const { trial } = await shrink(failed, trials, () => {});
  expect(stormFaults(trial.storm).map(({ step }) => step)).toEqual([kill('b').step]);
});

test('a check does not lose the healing that justifies it', async () => {
  const { trials, run } = await open();
  const check: StormAction = {
    step: { expect: { cluster: 'whole' }, within: '10s' },
    phase: 'after-healing',
  };
  const failed = await run([...healed(kill('a')), check, ...healed(kill('b')), check]);
  const best = new SmallestStorm(failed, trials, () => {});

  expect(await best.tryChange({ actions: [kill('a'), check] })).toBe(false);
  expect(await best.tryChange({ actions: [...healed(kill('b')), check] })).toBe(true);
});

test('a duplicate does not hide a later failure with another symptom', async () => {
  const { trials, run } = await open();
  const findings = new FindingCollector(trials, {
    onFailure() {},
    saveFile: String,
    removeFile() {},
  });
  const check: StormAction = {
    step: { expect: { cluster: 'whole' }, within: '10s' },
    phase: 'after-healing',
  };
  const powerOff = fault('power-off', ['c'], { host: 'c' });
  const brokenStep = { step: { host: 'c', run: 'false' } };

  const known = [...harmless(5), ...healed(kill('b')), check];
  for (const actions of [known, [...known, ...healed(powerOff), brokenStep]])
    await findings.add({ trial: await run(actions), cause: undefined }, 1);
  expect(findings.all).toHaveLength(2);
});

test('a duplicate is not shrunk, and does not hide a cause with other faults', async () => {
  const { trials, run } = await open();
  const onFailure = vi.fn();
  const findings = new FindingCollector(trials, { onFailure, saveFile: String, removeFile() {} });
  for (const culprit of [kill('b'), kill('b'), fault('power-off', ['b'], { host: 'b' })])
    await findings.add(
      { trial: await run([...harmless(5), ...healed(culprit)]), cause: undefined },
      1,
    );

  expect(onFailure).toHaveBeenCalledTimes(2);
  expect(findings.all.map(({ cause }) => cause.split('-after-')[1])).toEqual(['kill', 'power-off']);
});

test('the list of faults omits a held call only if it places one of them', () => {
  const link = { role: 'Server', point: 'rpc/copy' };
  const hold = { step: { fault: 'hold-call', method: 'rpc/copy' }, link };
  const stepsOf = (...actions: StormAction[]) =>
    faultSteps({ kind: 'long', isRepeated: false, subject: 0, seed: 1, keys: [], actions });

  expect(stepsOf(hold, { ...kill('b'), link })).toEqual([
    expect.stringMatching(/kill.*at `rpc\/copy` of the Server$/),
  ]);
  expect(stepsOf(hold, kill('b'))).toEqual([
    expect.stringContaining('hold-call'),
    expect.stringContaining('kill'),
  ]);
});
