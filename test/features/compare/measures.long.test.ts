/** What `quorate compare` makes of measures, failed starts and busy machines, with saved outcomes. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeMeasure } from '../../../core/plugin/matchers/measurement.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import {
  type ComparedOutcome,
  type Duration,
  outcomeOf,
  parseMeasuredDuration,
  type SimulatedRange,
} from '../../../features/compare/outcome.ts';
import { type SavedOutcome, saveOutcome } from '../../../features/compare/saved.ts';
import { quorate } from '../../support/cli.ts';
import { play } from '../../support/ways.ts';

const ONE_SERVER = { plugins: ['zookeeper'], hosts: { m1: { roles: 'QuorumPeerMain' } } };

/** Its clients wait for about 20 s. */
const PAUSED = {
  name: 'paused',
  cluster: ONE_SERVER,
  workloads: { work: { workload: 'zookeeper/counters', host: 'm1', clients: 1, every: '1s' } },
  timeline: [
    { wait: '2s' },
    { fault: 'pause', process: 'QuorumPeerMain', host: 'm1', for: '20s' },
    { wait: '25s' },
  ],
  eventually: [
    { measure: 'work.longest-outage', is: 'at most 30s' },
    { measure: 'work.p50', is: 'at most 1s' },
  ],
};

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-measures-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Compares a scenario with its own simulation, which stands in for the real side after these changes. */
async function compareWith(
  content: object,
  measures: ComparedOutcome['measures'],
  { flags = [], ...load }: Pick<SavedOutcome, 'overload' | 'ownLoad'> & { flags?: string[] } = {},
) {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, JSON.stringify(content));
  const { scenarios, problems } = await loadScenarios([file]);
  expect(problems).toEqual([]);
  const played = outcomeOf((await play(scenarios[0]!, 1)).result);
  const outcome = { ...played, measures: { ...played.measures, ...measures } };
  saveOutcome(scenarios[0]!, {
    versions: {},
    slackMs: 600_000,
    simulationMs: 1,
    ...load,
    outcome,
  });
  return quorate(['compare', file, '--saved', ...flags]);
}

it('an outage that is a little longer, and measures that no check reads, are the same', async () => {
  const { code, stdout } = await compareWith(PAUSED, {
    'work.longest-outage': '24 s',
    'work.longest-gap': '50 s',
    'work.p99': '50 s',
    'work.acknowledged': '1',
  });
  expect(stdout).toContain(' SAME ');
  expect(code).toBe(0);
});

it('a verdict shows the seeds that it rests on, if only a later one is near the real outage', async () => {
  const steps = ['8s', '40s'].map((time) => ({ ...PAUSED.timeline[1], for: time }));
  const timeline = [{ wait: '2s' }, { choose: 1, steps }, { wait: '45s' }];
  const varying = { ...PAUSED, timeline, eventually: undefined };
  const rangeFor = async (real: string) => {
    const { stdout } = await compareWith(
      varying,
      { 'work.longest-outage': real },
      { flags: ['--json'] },
    );
    return JSON.parse(stdout)[0].ranges[0] as SimulatedRange;
  };
  const { values } = await rangeFor('500 s');
  expect(values.map(({ seed }) => seed)).toEqual([1, 2, 3, 4, 5, 6, 7]);
  const distance = ({ ms }: Duration) => Math.abs(ms - values[0]!.ms);
  const farthest = values.toSorted((a, b) => distance(b) - distance(a))[0]!;
  const real = `${farthest.ms / 1_000} s`;
  const { stdout } = await compareWith(varying, { 'work.longest-outage': real });
  expect(stdout).toMatch(
    new RegExp(
      ` SAME .*\n +work.longest-outage: simulated [\\d.]+ s to [\\d.]+ s, in [2-7] seeds; real ${real}\n`,
    ),
  );
});

it.each([
  ['work.longest-outage', '40 s', 'timing'],
  ['work.longest-outage', '900 ms', 'timing'],
  ['work.longest-outage', 'at least 21 s', 'result'],
  ['work.p50', '5 s', 'timing'],
  ['work.unexplained', '2', 'result'],
  ['work.lost', '1', 'result'],
])('a real %s of %s differs in %s, whatever the slack', async (measure, value, aspect) => {
  const { code, stdout } = await compareWith(PAUSED, { [measure]: value });
  expect(stdout).toMatch(new RegExp(` ≠ ${measure} .* ${value}\n +different `));
  expect(stdout).toContain(` DIFFERS in ${aspect} `);
  expect(code).toBe(1);
});

it('a longer outage on a busy machine proves nothing but is shown, and a shorter one differs', async () => {
  const overload = { load: 30, cores: 2 };
  const late = await compareWith(PAUSED, { 'work.longest-outage': '40 s' }, { overload });
  expect(late.stdout).toMatch(/ ≠ work.longest-outage .* 40 s\n/);
  expect(late.stdout).toMatch(/NOT COMPARED .*\n.*late in work.longest-outage.* 30 on 2 cores/);
  expect(late.code).toBe(2);
  const early = await compareWith(PAUSED, { 'work.longest-outage': '1 s' }, { overload });
  expect(early.code).toBe(1);
});

it('a load that the run caused itself is named, and does not prevent a verdict', async () => {
  const ownLoad = { load: 9, cores: 2 };
  const { code, stdout } = await compareWith(
    PAUSED,
    { 'work.longest-outage': '40 s' },
    { ownLoad },
  );
  expect(stdout).toMatch(/ DIFFERS in timing .*own JVMs caused a load of 9/s);
  expect(code).toBe(1);
});

it('nothing is compared if both sides fail during start-up', async () => {
  const cluster = { ...ONE_SERVER, stages: { broken: [{ host: 'm1', run: 'false' }] } };
  const scenario = { name: 'broken', cluster, start: 'broken', timeline: [{ wait: '1s' }] };
  const { code, stdout } = await compareWith(scenario, {}, { flags: ['--json'] });
  expect(JSON.parse(stdout)).toMatchObject([
    {
      verdict: 'cannot be played',
      why: expect.stringContaining('both sides failed during start-up'),
      real: { outcome: { passed: false } },
    },
  ]);
  expect(code).toBe(2);
});

/** Fails if the seed picks m1 of three hosts. */
const BY_CHANCE = {
  name: 'by chance',
  cluster: { hosts: { 'm[1:3]': { roles: 'QuorumPeerMain' } } },
  timeline: [
    { fault: 'kill', process: 'any QuorumPeerMain' },
    { expect: { process: 'QuorumPeerMain', host: 'm1', is: 'running' } },
  ],
};

/** Saves an outcome as the real one, and compares the scenario with it. */
async function compareWithOutcome(
  content: object,
  choose: (seeds: ComparedOutcome[]) => ComparedOutcome,
) {
  const file = join(folder, 'chance.yaml');
  writeFileSync(file, JSON.stringify(content));
  const [scenario] = (await loadScenarios([file])).scenarios;
  const seeds: ComparedOutcome[] = [];
  for (let seed = 1; seed <= 10; seed++)
    seeds.push(outcomeOf((await play(scenario!, seed)).result));
  saveOutcome(scenario!, { versions: {}, slackMs: 0, simulationMs: 1, outcome: choose(seeds) });
  return { seeds, ...(await quorate(['compare', file, '--saved'])) };
}

const unlikeFirst = (seeds: ComparedOutcome[]) =>
  seeds.filter(({ passed }) => passed !== seeds[0]!.passed);

it('a result that only other seeds have is the same, and the verdict counts them', async () => {
  const { seeds, stdout, code } = await compareWithOutcome(
    BY_CHANCE,
    (all) => unlikeFirst(all)[0]!,
  );
  const others = unlikeFirst(seeds);
  expect(stdout).toContain(' SAME ');
  expect(stdout).toContain(
    `the real result is that of ${others.length} of 10 seeds, and not of seed 1; the rest is compared with seed ${seeds.indexOf(others[0]!) + 1}`,
  );
  expect(code).toBe(0);
});

it('a seed that chooses other steps does not make a result the same', async () => {
  const steps = ['true', 'false'].map((run) => ({ host: 'm1', run }));
  const choosing = {
    name: 'choosing',
    cluster: { hosts: ['m1'] },
    timeline: [{ choose: 1, steps }],
  };
  const { stdout, code } = await compareWithOutcome(choosing, (all) => unlikeFirst(all)[0]!);
  expect([code, stdout.includes('seeds')]).toEqual([1, false]);
});

it('a result that no seed has differs, and shows first the errors of the daemon that ended', async () => {
  const calm = { ...BY_CHANCE, timeline: [{ wait: '1s' }] };
  const logged = (host: string, level: 'WARN' | 'ERROR', atMs: number) => ({
    ...{ host, program: 'QuorumPeerMain' },
    entries: [{ atMs, level, text: `trouble on ${host}` }],
  });
  const { stdout, code } = await compareWithOutcome(calm, ([first]) => ({
    ...first!,
    passed: false,
    failure: { step: '1', said: ['it failed'] },
    steps: first!.steps.map((step) => ({
      ...step,
      states: step.states?.filter((line) => !line.startsWith('m3 ')),
    })),
    errors: [logged('m1', 'WARN', 900), logged('m2', 'ERROR', 500), logged('m3', 'WARN', 100)],
  }));
  expect(stdout).toMatch(/DIFFERS .*\n +the real result is that of 0 of 10 seeds\n/);
  expect(stdout.match(/[\d.]+ s │ .*/g)).toEqual([
    '0.1 s │ WARN trouble on m3',
    '0.5 s │ ERROR trouble on m2',
    '0.9 s │ WARN trouble on m1',
  ]);
  expect(code).toBe(1);
});

it('each duration that a report shows is read back within its rounding', async () => {
  const property = fc.property(fc.integer({ min: 0, max: 2 ** 40 }), (micros) => {
    const { ms } = parseMeasuredDuration(describeMeasure(micros, 'duration'))!;
    expect(Math.abs(ms - micros / 1_000)).toBeLessThan(5.001);
  });
  await fc.assert(property, { seed: 1 });
});
