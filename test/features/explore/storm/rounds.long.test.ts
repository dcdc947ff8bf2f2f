/** The rounds against a user's own service, as they are drawn. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { isWithinBudget } from '../../../../features/explore/storm/budget.ts';
import {
  formatAction,
  pacedWaitsOf,
  type Storm,
  stormFaults,
} from '../../../../features/explore/storm/storm.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import type { ScenarioUnderTest } from '../../../../features/explore/subject.ts';
import { runnerInThisThread } from '../support.ts';

async function open(nemesis: string, cluster = 'leases/monotonic'): Promise<ScenarioUnderTest> {
  const text = `{ cluster: test/fixtures/${cluster}.yaml, timeline: [], nemesis: {${nemesis}} }`;
  const { loaded } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  return prepareScenarioUnderTest(loaded[0] as LoadedScenario, 0, runnerInThisThread(), false);
}

function draw(subject: ScenarioUnderTest): Storm[] {
  const generator = new StormGenerator(subject);
  return Array.from({ length: 300 }, (_, at) =>
    generator.next(new RandomStream(1, `${at}`), false),
  );
}

const isRound = (storm: Storm) => pacedWaitsOf(storm) !== undefined;

test('all storms of an own service go at the pace of its failover', async () => {
  const subject = await open('');
  // A lease lasts for 3.9 s after its last renewal, and caches ask once a second.
  expect(subject.own?.pace.failoverMs).toBeGreaterThan(2_900);
  expect(subject.own?.pace.failoverMs).toBeLessThan(5_000);
  const storms = draw(subject).filter(isRound);
  expect(storms).toHaveLength(300);
  expect(storms.some(({ uptimeUs }) => uptimeUs)).toBe(true);
  for (const storm of storms.filter(({ kind }) => kind !== 'swarm'))
    expect(stormFaults(storm).length).toBeLessThanOrEqual(8);
  expect(storms.flatMap(stormFaults).map(formatAction).join('\n')).toMatch(
    /partition, between: \[holding Cache, \[k1, m1, m2\]\] }\n.*clock, host: holding Cache, behind/,
  );
});

test('rounds keep to the rules of the storms', async () => {
  const subject = await open('except: [clock, pause], spare: [k1, any Cache], faults: 5');
  const storms = draw(subject).filter(isRound);
  expect(storms.length).toBeGreaterThan(10);
  for (const storm of storms) {
    const faults = stormFaults(storm);
    expect(faults.length).toBeLessThanOrEqual(5);
    expect(faults.map(formatAction).join()).not.toMatch(/clock|pause|Keeper|each Cache[^,]/);
    expect(isWithinBudget(storm, subject.nemesis.spare!, subject.cluster)).toBe(true);
  }
});

const drawnFaults = (subject: ScenarioUnderTest) =>
  draw(subject).flatMap(stormFaults).map(formatAction).join('\n');

test('a role without a disk gets no fault there, and loses its storage instead', async () => {
  const subject = await open('', 'pointer/writer');
  expect(Object.keys(subject.workloads)).toEqual(['pings']);
  expect(subject.notes.map(({ text }) => text).join()).toContain(
    "Only your plugin's workload runs",
  );
  const faults = drawnFaults(subject);
  expect(faults).toContain('power-off, host: [z1, w1] }');
  expect(faults).not.toMatch(/disk.*(w1|Writer)|w1.*call: (write|fsync|rename)|torn/);
});

test('a system that the service never reaches gets no fault, unless the rules name it', async () => {
  const subject = await open('', 'pointer/logger');
  expect(subject.notes.map(({ text }) => text).join()).toContain('No faults target `zookeeper`');
  expect(drawnFaults(subject)).not.toMatch(/QuorumPeerMain|host: z1|expire-session|method/);
  expect(drawnFaults(await open('targets: [z1, w1]', 'pointer/logger'))).toMatch(
    /host: z1|QuorumPeerMain/,
  );
});
