/** A real run may be late because its JVMs start slowly, but only after a step that starts one. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { compareRuns } from '../../../features/compare/compare.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { tempProject } from '../../support/temp-project.ts';
import { play } from '../../support/ways.ts';

const SERVER = { process: 'QuorumPeerMain', host: 'm1' };
const STEPS = {
  restart: [{ wait: '1s' }, { fault: 'restart', ...SERVER }],
  kill: [{ fault: 'kill', ...SERVER }, { heal: 'everything' }],
  pause: [{ fault: 'pause', ...SERVER }, { heal: 'everything' }],
};

/** The real side is the simulated one, but its second step takes `delayMs` longer. */
async function compareDelayed(fault: keyof typeof STEPS, delayMs: number, outage?: string) {
  const content = {
    name: fault,
    cluster: { plugins: ['zookeeper'], hosts: { m1: { roles: 'QuorumPeerMain' } } },
    workloads: { work: { workload: 'zookeeper/counters', host: 'm1', clients: 1, every: '1s' } },
    timeline: [...STEPS[fault], { expect: { cluster: 'whole' }, within: '1m' }, { wait: '5s' }],
  };
  const project = tempProject({ 'a.yaml': JSON.stringify(content) });
  const [scenario] = (await loadScenarios([`${project.root}/a.yaml`])).scenarios;
  const simulated = outcomeOf((await play(scenario!, 1)).result);
  const steps = simulated.steps.map((step, at) => ({
    ...step,
    startMs: step.startMs + (at > 2 ? delayMs : 0),
    endMs: step.endMs + (at >= 2 ? delayMs : 0),
  }));
  const measures = { ...simulated.measures, ...(outage && { 'work.longest-outage': outage }) };
  return compareRuns(scenario!, {
    simulated,
    real: { ...simulated, steps, measures },
    slackMs: 30_000,
  });
}

test.each(['restart', 'kill'] as const)(
  'a slow start after a %s is reported, and is no difference',
  async (fault) => {
    expect(await compareDelayed(fault, 20_000)).toMatchObject({
      differences: [],
      slowStarts: [{ step: '3' }],
    });
    expect((await compareDelayed(fault, 1_000)).slowStarts).toBeUndefined();
  },
);

test.each([
  ['pause', 20_000],
  ['restart', 60_000],
] as const)('after a %s, JVM start-up does not explain %d ms', async (fault, delayMs) => {
  expect((await compareDelayed(fault, delayMs)).differences).toMatchObject([{ what: 'time' }]);
});

test.each([
  ['restart', '20 s', true],
  ['restart', '60 s', undefined],
  ['restart', 'at least 20 s', undefined],
  ['pause', '20 s', undefined],
] as const)(
  'after a slow %s, an outage of %s differs, and start-up can explain it: %s',
  async (fault, outage, expected) => {
    const { differences } = await compareDelayed(fault, 20_000, outage);
    expect(differences.find(({ what }) => what === 'measure')!.isSlowStart).toBe(expected);
  },
);
