/**
 * Short failures of all systems, each with its expected cause. `quorate explore` found and shrank
 * those in `explored`. `EVERY_FINDING=1` also runs those in `slow`, and tests all blamed steps by experiment.
 */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { IMPORT_SOURCE } from '../../../../core/plugin/loading/loader.ts';
import type { ScenarioResult } from '../../../../core/result/result.ts';
import { DISK_FILES } from '../../../../core/scenario/load/disk-files.ts';
import { Sources } from '../../../../core/scenario/load/sources.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { allSteps, type ScenarioModel, type Step } from '../../../../core/scenario/model.ts';
import { ProgressBoard } from '../../../../core/workers/progress-board.ts';
import { runScenario } from '../../../../features/run/run.ts';
import { ClusterKeys } from '../../../../features/why/cluster-keys.ts';
import { FailedCheck } from '../../../../features/why/failed-check.ts';
import { withoutSteps } from '../../../../features/why/steps.ts';
import { failureReasons } from '../../../../report/failure/failure.ts';
import { drawShortFailure } from '../../../../report/failure/short-failure.ts';
import { styleFor } from '../../../../report/text/style.ts';
import { timeoutsAfterEffect } from '../../../../tools/combinations/timeout-law.ts';
import { flawsOf, labelsOf } from './findings.ts';

const FOLDER = 'test/fixtures/findings';
const FILES = globSync(
  `${FOLDER}/${process.env.EVERY_FINDING ? '**/' : '{,explored/,mistakes/}'}*.yaml`,
).sort();
const QUICK = /\/mistakes\/|findings\/zk-/;

test('the fixtures include at least thirty storm findings', () => {
  expect(FILES.filter((file) => file.includes('/explored/')).length).toBeGreaterThanOrEqual(30);
});

async function run(scenario: ScenarioModel): Promise<ScenarioResult> {
  const { result } = await runScenario(scenario, {
    seed: scenario.seed ?? 1,
    executor: 'inline',
    perThread: 1,
    windows: 'reach',
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
  return result;
}

async function failedRun(file: string) {
  const { scenarios, problems, loaded, sources } = await loadScenarios([file]);
  expect(problems).toEqual([]);
  const scenario = scenarios[0]!;
  const result = await run(scenario);
  expect(result.failure).toBeDefined();
  const { cluster } = loaded.find((item) => 'cluster' in item)!;
  const keys = new ClusterKeys(
    cluster,
    new Sources(DISK_FILES, process.cwd(), sources),
    IMPORT_SOURCE,
  );
  return { scenario, keys, result, steps: result.steps, failure: result.failure! };
}

/** Runs the scenario without each step and key that the chain blames. The check must then hold, or fail in another way. */
async function blamedInVain({
  scenario,
  keys,
  steps,
  failure,
}: Awaited<ReturnType<typeof failedRun>>) {
  const check = new FailedCheck(failure, steps);
  const short = check.shorten(scenario);
  const isBlamed = ({ at }: Pick<Step, 'at'>) =>
    at.line !== check.step?.line &&
    failure.causes.some(({ place }) => place?.file === at.file && place.line === at.line);
  const flaws: string[] = [];
  const judge = async (name: string, without: ScenarioModel | undefined) => {
    const outcome = without ? check.outcomeIn(await run(without)) : 'no-evidence';
    if (outcome === 'fails') flaws.push(`${name} does not matter`);
    if (outcome === 'no-evidence') flaws.push(`no evidence for ${name}`);
  };
  const written = allSteps(scenario.timeline);
  const resultOf = ({ at, title }: Step) =>
    steps.find((ran) => !ran.setup && ran.line === at.line && ran.title === title);
  const ran = new Map(written.map((step) => [step, resultOf(step)]));
  for (const step of written.filter(isBlamed)) {
    const rounds = written.filter(({ at }) => at.file === step.at.file && at.line === step.at.line);
    const line = { steps: rounds, ran: rounds, at: step.at };
    await judge(step.title, withoutSteps(short, [line], ran));
  }
  for (const candidate of keys.candidates()) {
    // One line may set several keys.
    const isNamed = failure.causes.some(({ sentence }) => sentence.startsWith(`${candidate.key} `));
    if (isNamed && candidate.places.some(isBlamed))
      await judge(candidate.key, await keys.without(short, [candidate]));
  }
  return flaws;
}

test.each(FILES)('the report for %s names its cause, and no unrelated daemon', async (file) => {
  const failed = await failedRun(file);
  const text = readFileSync(file, 'utf8');
  const report = failureReasons(failed.failure).join('\n');
  expect(flawsOf(text, failed.failure), report).toEqual(labelsOf(text, 'flaw'));
  const options = { style: styleFor(false), columns: 80, readFile: () => text };
  const screen = drawShortFailure(failed.result, options).join('\n');
  for (const pattern of labelsOf(text, 'screen')) expect(screen).toMatch(new RegExp(pattern));
  expect(timeoutsAfterEffect(failed.failure.causes), report).toEqual([]);
  if (process.env.EVERY_FINDING || QUICK.test(file))
    expect(await blamedInVain(failed), report).toEqual([]);
});

/** These wait for an effect of their fault, so leaving the fault out cannot make them pass. */
const AWAIT_THEIR_FAULT = ['**/paused-leader.yaml', '**/too-short.yaml'];
/** Its fault is innocent. The chain only says where the row's region has been, and marks no cause. */
const INNOCENT_FAULT = '**/rejected-put.yaml';
const SIMPLE = globSync('test/fixtures/failures/*.yaml', {
  ignore: ['**/cluster.yaml', INNOCENT_FAULT, ...AWAIT_THEIR_FAULT],
}).sort();

test.each(SIMPLE)('each step that the report for %s blames affects the failure', async (file) => {
  expect(await blamedInVain(await failedRun(file))).toEqual([]);
});
