/** Chains of faults at points, on a service whose bug is in a call that only its recovery makes. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { stormCoverage } from '../../../../features/explore/coverage.ts';
import { type ExploreOptions, explore } from '../../../../features/explore/explore.ts';
import { faultSteps } from '../../../../features/explore/finding/findings.ts';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { formatAction, type Storm, stormFaults } from '../../../../features/explore/storm/storm.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { StormRunner, type Trial } from '../../../../features/explore/trial.ts';
import { runnerInThisThread } from '../support.ts';

async function load(careful: boolean, nemesis: string): Promise<LoadedScenario[]> {
  const text = `timeline: []
cluster: { extends: test/fixtures/relay/cluster.yaml, conf: { relay.properties: { careful: ${careful} } } }
nemesis: { ${nemesis} }`;
  const { loaded } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  return loaded as LoadedScenario[];
}

async function search(
  scenarios: LoadedScenario[],
  more: Partial<ExploreOptions> = {},
  runner = runnerInThisThread(),
  onFailure = () => {},
) {
  const options = {
    ...{
      runs: 12,
      seed: 1,
      shard: undefined,
      jobs: 1,
      isGuided: true,
      hasOpening: false,
      vary: false,
    },
    ...{ verifiesDeterminism: false, isEnough: () => true, isOver: () => false },
    ...more,
  };
  const trials: Trial[] = [];
  const onStorm = (_: unknown, __: number, trial: Trial) => void trials.push(trial);
  const listener = { onStorm, onFailure, saveFile: String, removeFile() {} };
  return { ...(await explore(scenarios, runner, options, listener)), trials };
}

/** Returns a generator that knows the points of the run without a fault. */
async function afterCalmRun(nemesis: string) {
  const runner = runnerInThisThread();
  const [loaded] = await load(true, nemesis);
  const subject = await prepareScenarioUnderTest(loaded!, 0, runner, false);
  const [trials, guide] = [new StormRunner(runner, [subject]), new StormGenerator(subject)];
  guide.learn(guide.calm(), (await trials.run(guide.calm())).coverage!);
  return { trials, guide };
}

const combinationOf = (storm: Storm) => (storm.kind === 'chain' ? storm.combination : undefined);

function draw(guide: StormGenerator): Storm[] {
  return Array.from({ length: 200 }, (_, at) => guide.next(new RandomStream(1, `${at}`), true));
}

/** Returns whether a saved finding passes, and the codes of its notes. */
async function replay(text: string) {
  const runner = runnerInThisThread();
  const { scenarios } = await runner.read([['saved.yaml', text]]);
  const { result } = await runner.run(scenarios[0]!);
  return [result.passed, ...result.vacuous.flatMap(({ code }) => code ?? [])];
}

const FEW_KINDS = 'kinds: [kill, lose-answer], targets: Sender';

test('a fault is added at a call that only a recovery makes, and the finding has just these faults', async () => {
  // With a spared role, only chains inject faults at calls.
  const rules = `${FEW_KINDS}, spare: each Counter`;
  const { findings, coverage } = await search(await load(false, rules), { runs: 80 });
  expect(findings).toMatchObject([{ cause: 'relay/once', isMinimal: true }]);
  expect(findings[0]!.faults).toEqual([
    expect.stringContaining('fault: kill'),
    '{ fault: lose-answer, host: b, method: rpc/restarted }',
  ]);
  expect(findings[0]!.scenario!.text).toContain(
    '# At `rpc/restarted (relay.js:55)` of the Sender on b:',
  );
  expect(coverage.points!.Sender!['rpc/restarted (relay.js:55)']!.hit).toBeGreaterThan(0);
  const { text } = findings[0]!.scenario!;
  expect(await replay(text)).toEqual([false]);
  expect(await replay(text.replace('careful: false', 'careful: true'))).toEqual([true]);
  // A fix may also remove the call.
  const withoutCall = text.replace('method: rpc/restarted', '$&, in: removed');
  expect(await replay(withoutCall)).toEqual(
    expect.arrayContaining([true, 'check/finding-diverged']),
  );
});

test('every fault of a chain fires at its point, and the careful twin passes', async () => {
  const { passed, trials } = await search(await load(true, ''), { runs: 70 });
  expect(passed).toBe(true);
  const chains = trials.filter(({ storm }) => storm.actions.some(({ link }) => link));
  expect(chains.length).toBeGreaterThan(10);
  const lengths = chains.map(({ storm }) => stormFaults(storm).length);
  expect(Math.max(...lengths)).toBeGreaterThan(1);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(4);
  const missed = chains.flatMap(({ storm, result }) =>
    result.steps.filter(
      ({ path, verb, skipped }) =>
        skipped && verb === 'wait' && storm.actions[Number(path) - 1]?.link,
    ),
  );
  expect(missed).toEqual([]);
});

test('the sweep tries every known combination before it repeats one', async () => {
  const { guide } = await afterCalmRun('');
  const { known } = guide.chains;
  const tried = draw(guide).flatMap((storm) => combinationOf(storm) ?? []);
  expect(known.length).toBeGreaterThan(10);
  expect(tried.slice(0, known.length).sort()).toEqual(known.sort());
});

test('a caller is paused both before its request leaves and before it reads the answer', async () => {
  const { guide } = await afterCalmRun('kinds: [pause, hold-call], targets: Sender');
  const holds = draw(guide)
    .filter((storm) => stormFaults(storm)[0]!.kind === 'pause')
    .flatMap(({ actions }) => actions.filter(({ step }) => step.fault === 'hold-call'));
  expect(new Set(holds.map(({ step }) => step.for))).toEqual(new Set([undefined, '10ms']));
});

test('the coverage lists untried combinations, but none that the rules forbid', async () => {
  const { combinations = {} } = (await search(await load(true, FEW_KINDS), { runs: 3 })).coverage;
  expect(new Set(Object.values(combinations))).toEqual(new Set([0, 1]));
  expect(Object.keys(combinations).join()).not.toMatch(/pause|fail-call|peer/);
});

test('chains keep to the rules of the storms', async () => {
  const rules = 'except: [pause, fail-call], targets: b, faults: 2, outage: 0s';
  const { trials } = await search(await load(true, rules), { runs: 28 });
  const faults = trials.map(({ storm }) => stormFaults(storm));
  expect(faults.flat().filter(({ link }) => link).length).toBeGreaterThan(6);
  expect(Math.max(...faults.map(({ length }) => length))).toBe(2);
  expect(faults.flat().map(formatAction).join()).not.toMatch(/pause|fail-call|Counter|host: a/);
});

test.each(['except: hold-call', 'kinds: [kill, pause]', 'spare: b'])(
  'with `%s`, no call of b is held, not even to place another fault',
  async (rules) => {
    const { guide } = await afterCalmRun(rules);
    const steps = draw(guide).flatMap(({ actions }) => actions.map(formatAction));
    expect(steps.join()).toContain('fault: kill');
    expect(steps.filter((step) => step.includes('hold-call, host: b'))).toEqual([]);
  },
);

test('rules that allow only faults at calls are an error if no target makes a call', async () => {
  await expect(search(await load(true, 'kinds: lose-answer, targets: a'))).rejects.toMatchObject({
    code: 'explore/nothing-to-strike',
  });
});

test('a finding lists one step for each fault, with the point at which it struck', async () => {
  const { guide } = await afterCalmRun('kinds: [kill, hold-call]');
  const chain = draw(guide).find(({ actions }) =>
    actions.some(
      ({ link, step }) => link?.point === 'rpc/ping (relay.js:57)' && step.process === 'Counter',
    ),
  )!;
  expect(faultSteps(chain)).toHaveLength(stormFaults(chain).length);
  expect(faultSteps(chain).slice(0, 1)).toEqual([
    '{ fault: kill, process: Counter, host: a } # at `rpc/ping (relay.js:57)` of the Sender on b',
  ]);
});

test('a fault whose call never comes counts neither for its kind nor for its point', async () => {
  const { trials, guide } = await afterCalmRun('kinds: lose-answer');
  const chain = guide.next(new RandomStream(1, 'first'), true);
  const countsWith = async (nth: number) => {
    const actions = chain.actions.map((action) =>
      action.kind ? { ...action, step: { ...action.step, nth } } : action,
    );
    const { storm, result, coverage } = await trials.run({ ...chain, actions });
    const { kinds, points, combinations } = stormCoverage(
      storm,
      trials.subjects[0]!,
      result,
      coverage!,
    );
    expect(combinations).toEqual(nth === 1 ? { [combinationOf(chain)!]: 1 } : {});
    return [kinds, points!.Sender!['rpc/ping (relay.js:57)']];
  };
  expect(await countsWith(1)).toEqual([{ 'lose-answer': 1 }, { seen: 1, hit: 1 }]);
  expect(await countsWith(99)).toEqual([{}, { seen: 1, hit: 0 }]);
});

test('the report of an interrupted search names the lines of the saved file', async () => {
  const runner = runnerInThisThread();
  const run = runner.run.bind(runner);
  const interrupt = () => {
    runner.run = async (...all) => {
      const output = await run(...all);
      return { ...output, result: { ...output.result, interrupted: true } };
    };
  };
  const { findings } = await search(await load(false, FEW_KINDS), { runs: 40 }, runner, interrupt);
  const { reasons, scenario, isMinimal } = findings[0]!;
  expect(isMinimal).toBe(false);
  const places = [...reasons.join('\n').matchAll(/(\S+\.yaml):(\d+)/g)];
  expect(places.length).toBeGreaterThan(0);
  for (const [, file, line] of places) {
    expect(file).toBe(scenario!.file);
    expect(scenario!.text.split('\n')[Number(line) - 1]).toMatch(/fault:|heal:/);
  }
});
