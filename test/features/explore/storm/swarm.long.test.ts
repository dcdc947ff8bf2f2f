/** Swarm storms, on a service whose bugs need many faults or are undone by a restart. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import type { Point } from '../../../../core/trace/point.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import {
  drawnFaults,
  isHold,
  parseMicrosOrZero,
  type Storm,
  totalWaitUs,
} from '../../../../features/explore/storm/storm.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { withSwarm } from '../../../../features/explore/storm/swarm.ts';
import { StormRunner } from '../../../../features/explore/trial.ts';
import { explorer, runnerInThisThread } from '../support.ts';

function scenario(bug: string, nemesis = ''): string {
  return `cluster:
  plugins: [${JSON.stringify(resolve('test/fixtures/ticker/ticker.ts'))}]
  conf: { ticker.properties: { bug: "${bug}" } }
  hosts: { a: { roles: Ticker }, b: { roles: Ticker } }
never: { event: ticker/broke }
timeline: []
nemesis: { ${nemesis} }`;
}

async function swarms(text: string, count: number, points: readonly Point[] = []) {
  const runner = runnerInThisThread();
  const { loaded } = await runner.read([['a.yaml', text]]);
  const subject = await prepareScenarioUnderTest(
    loaded.find((one) => 'cluster' in one)!,
    0,
    runner,
    false,
  );
  const storms = Array.from({ length: count }, (_, index) => {
    const random = new RandomStream(1, `${index}`);
    return withSwarm(subject.baseStorm(random), subject.own!, { subject, random, points });
  });
  return { storms, trials: new StormRunner(runner, [subject]) };
}

const kindsOf = (storm: Storm) => [...new Set(drawnFaults(storm).map(({ kind }) => kind))];

test('a storm strikes many times with few kinds, and storms differ in those', async () => {
  const { storms } = await swarms(scenario('none'), 50);
  expect(storms.flatMap(drawnFaults).length / storms.length).toBeGreaterThan(12);
  expect(Math.max(...storms.map((storm) => kindsOf(storm).length))).toBeLessThanOrEqual(3);
  expect(new Set(storms.flatMap(kindsOf)).size).toBeGreaterThan(5);
});

test('an explicit `faults` limits it, even if that equals the default', async () => {
  const { storms } = await swarms(scenario('none', 'faults: 8'), 10);
  expect(Math.max(...storms.map((storm) => drawnFaults(storm).length))).toBe(8);
});

test('with `spare`, it waits for its victims to return and still strikes many times', async () => {
  const text = `${scenario('none', 'kinds: [kill, power-off], spare: any Ticker')}
always: { count: Ticker, is: at least 1 }`;
  const { storms, trials } = await swarms(text, 6);
  expect(Math.max(...storms.map((storm) => drawnFaults(storm).length))).toBeGreaterThan(12);
  for (const storm of storms) expect((await trials.run(storm)).symptom).toBeUndefined();
});

test.each(['time: 5m', 'events: 600'])('it stays within the limit `%s`', async (limit) => {
  const text = scenario('none', 'kinds: pause, spare: any Ticker').replace(
    'cluster:',
    `cluster:\n  limits: { ${limit} }`,
  );
  const { storms, trials } = await swarms(text, 6);
  for (const storm of storms) expect((await trials.run(storm)).symptom).toBeUndefined();
});

test('it has at most one command that must be undone, since several could remove every member', async () => {
  const { storms } = await swarms(scenario('none', 'kinds: [pause, drain]'), 10);
  const counts = storms.map(({ actions }) => actions.filter(({ undo }) => undo).length);
  expect(Math.max(...counts)).toBe(1);
});

test('a pause during a call outlasts a failover, and ends before the next strike', async () => {
  const call = { kind: 'request', role: 'Ticker', state: 'leading', name: 'rpc/copy', path: '' };
  const { storms, trials } = await swarms(scenario('none'), 30, [call as Point]);
  const failoverUs = trials.subjects[0]!.own!.pace.failoverMs * 1_000;
  const stepsFromHolds = storms.flatMap(({ actions }) =>
    actions.flatMap((action, at) => (isHold(action) ? [actions.slice(at)] : [])),
  );
  expect(stepsFromHolds.length).toBeGreaterThan(10);

  for (const [hold, , pause, ...later] of stepsFromHolds) {
    const pauseUs = parseMicrosOrZero(pause!.step.for);
    const untilNextFault = later.slice(
      0,
      later.findIndex(({ kind }) => kind),
    );
    expect(pause!.link).toEqual({ role: 'Ticker', point: 'rpc/copy' });
    expect(pause!.link).toBe(hold!.link);
    expect(pauseUs).toBeGreaterThan(failoverUs);
    expect(totalWaitUs(untilNextFault)).toBeGreaterThanOrEqual(pauseUs);
  }
});

test('some storms set a fault on each member for the calls that the service makes', async () => {
  const call = { host: 'a', role: 'Ticker', kind: 'request', name: 'setData', path: '/lease' };
  const { storms } = await swarms(scenario('none', 'kinds: [kill, fail-call]'), 20, [
    call as Point,
  ]);
  const sequences = storms.map(({ actions }) =>
    actions.map(({ step }) => `${step.fault} on ${step.host}`).join(', '),
  );
  expect(sequences).toContainEqual(expect.stringContaining('fail-call on a, fail-call on b'));
});

test('a stuck member is noticed before a later kill frees it', async () => {
  const { storms, trials } = await swarms(scenario('stuck', 'kinds: pause'), 6);
  const killAll = { kind: 'kill', step: { fault: 'kill', process: 'each Ticker' } };
  const phases = [];
  for (const storm of storms)
    phases.push((await trials.run({ ...storm, actions: [...storm.actions, killAll] })).phase);
  expect(phases).toContain('after-healing');
});

test('a bug that needs six pauses is found during the opening, and keeps only those', async () => {
  const here = explorer({ 'a.yaml': scenario('leak', 'kinds: pause') });
  const { findings, coverage } = await here.explore('a.yaml', '--bail', '--runs', '30');
  expect(findings[0]!.faults).toEqual(Array(6).fill(expect.stringContaining('pause')));
  expect(Object.values(coverage.opening!)).toContain(0);
});

test('the correct service has no finding', async () => {
  const here = explorer({ 'a.yaml': scenario('none') });
  expect(await here.explore('a.yaml', '--runs', '15')).toMatchObject({ code: 0, storms: 30 });
});

test('the kills after a command share a seed, so that each hits a member with another task', async () => {
  const { trials } = await swarms(scenario('none', 'kinds: [kill, hand-over]'), 0);
  const generator = new StormGenerator(trials.subjects[0]!);
  const calm = { storm: generator.calm(), points: [] };
  const seeds = generator
    .opening(calm, new RandomStream(1, 'opening'))
    .flatMap((storm) => (kindsOf(storm).includes('hand-over') ? storm.seed : []));
  expect(seeds).toEqual([seeds[0], seeds[0]]);
});

test('the opening kills each member after a command', async () => {
  const here = explorer({ 'a.yaml': scenario('none', 'kinds: [kill, hand-over]') });
  const { coverage } = await here.explore('a.yaml', '--runs', '10');
  expect(coverage.opening).toMatchObject({
    'hand-over, then kill of Ticker on a': 1,
    'hand-over, then kill of Ticker on b': 1,
  });
});
