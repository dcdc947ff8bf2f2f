/** Each law fails for a scenario with a planted defect. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type {
  Combination,
  Scenario,
  TwinKind,
} from '../../../tools/combinations/draw/combination.ts';
import type { YamlMap } from '../../../tools/combinations/draw/model.ts';
import { tryCombination } from '../../../tools/combinations/try-combination.ts';
import { play } from '../../support/play.ts';
import { small, smallTwin } from './small-combination.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-combinations-'));
afterAll(() => rmSync(folder, { recursive: true }));

const brokenLawOf = (combination: Combination) => tryCombination(combination, folder, play);

function withStep(scenario: Scenario, before: string, planted: YamlMap): Scenario {
  const at = scenario.timeline.findIndex(({ name }) => name === before);
  return { ...scenario, timeline: scenario.timeline.toSpliced(at, 0, planted) };
}

function zkCli(command: string): YamlMap {
  const { run, host } = small.scenario.timeline.find(({ name }) => name === 'works again')!;
  return { host, run: String(run).replace(/create .*/, command), within: '1m' };
}

describe('`recovers` fails', () => {
  const crash = 'echo "QuorumPeerMain: no such state" >> $ZK_HOME/logs/zookeeper.out';
  test.each([
    ['whole', { fault: 'pause', process: 'any QuorumPeerMain' }],
    ['data kept', zkCli('set /kept coffee')],
    ['works again', zkCli('setAcl / world:anyone:r')],
    ['nothing uncaught', { host: 'any QuorumPeerMain', run: crash }],
  ])('at the step "%s"', async (name, defect) => {
    const before = name === 'data kept' ? 'checks hold at first' : name;
    const isEarly = before !== name;
    const timeline = withStep(small.scenario, before, defect)
      .timeline.filter((step) => !(isEarly && step.name === before))
      // This step fails only when its time is over, which costs CPU.
      .map((step) => (isEarly && step.name === name ? { ...step, within: '3m' } : step));
    const broken = await brokenLawOf({ ...small, scenario: { ...small.scenario, timeline } });
    expect(broken).toMatchObject({ law: 'recovers', text: expect.stringMatching(`^${name}: `) });
  });

  test('if a workload loses writes', async () => {
    const scenario = withStep(small.scenario, 'nothing uncaught', zkCli('set /counters/1 0'));
    const broken = await brokenLawOf({ ...small, scenario });
    expect(broken).toMatchObject({ law: 'recovers', text: expect.stringContaining('counters.') });
  });
});

describe('the law of a twin', () => {
  const fails = (twin: Scenario) => ({
    ...twin,
    timeline: [...twin.timeline, { expect: { znode: '/missing', exists: true } }],
  });
  const hasOtherSeed = (twin: Scenario) => ({ ...twin, seed: Number(twin.seed) + 1 });
  const alwaysHolds = (twin: Scenario) => ({
    ...twin,
    timeline: twin.timeline.toSpliced(-2, 2, { heal: 'everything' }),
  });
  const defects: [TwinKind, (twin: Scenario) => Scenario, string][] = [
    ['renamed', fails, '/missing'],
    ['reordered', fails, '/missing'],
    ['unrolled', fails, '/missing'],
    ['included', fails, '/missing'],
    ['substituted', hasOtherSeed, 'the trace differs'],
    ['threads', hasOtherSeed, 'the trace differs'],
    ['negated', alwaysHolds, 'both hold'],
  ];

  test.each(defects)('`%s` fails with a defect', async (law, plant, text) => {
    const twin = smallTwin(law);
    const broken = await brokenLawOf({
      ...small,
      twin: { ...twin, scenario: plant(twin.scenario) },
    });
    expect(broken).toMatchObject({ law, text: expect.stringContaining(text) });
  });
});
