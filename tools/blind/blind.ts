/**
 * `npm run tool -- blind SYSTEM [ERROR…] [--runs N] [--unguided] [--together] [--seed N]`: how many storms
 * `quorate explore` needs to find each historical bug and deliberate error of a system. `bugs` and `errors`
 * stand for all of their kind. Each storm that counts as a find, or that fails without any error,
 * is saved in .cache/blind.
 * The system `node` has one bug, and is measured with ten seeds.
 *
 * `--together` switches on all that have not been found yet, which takes the storms of one exploration in
 * place of one for each. An error still counts as found only if the storm fails with it alone.
 *
 * `--with TEXT` skips the storms that lack this text, such as a command without which the error cannot take
 * effect. It needs `--unguided`, since only those storms do not depend on the earlier ones.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import { diagnose } from '../../features/explore/finding/causes.ts';
import { formatFindingFile } from '../../features/explore/finding/file.ts';
import { prepareScenarioUnderTest } from '../../features/explore/open-subject.ts';
import type { Storm, StormAction } from '../../features/explore/storm/storm.ts';
import { StormGenerator } from '../../features/explore/storm/storm-generator.ts';
import { MAX_STORMS_IN_FLIGHT } from '../../features/explore/storm/storm-queue.ts';
import type { ScenarioUnderTest } from '../../features/explore/subject.ts';
import { StormRunner, type Trial } from '../../features/explore/trial.ts';
import { RunPool } from '../../features/run/pool/run-pool.ts';
import { applyClusterLayers, TrialRunner } from '../../features/trials/runner.ts';
import { BUGS } from '../docs/historical-bugs-page.ts';
import { findUnsyncedWrites } from './blind-unsynced.ts';
import { bugsOf, errorsOf, SYSTEMS } from './errors.ts';

/** The hooks of the bugs that are on by default. Such a hook turns its bug off. */
const USUAL = Object.entries(BUGS).flatMap(([name, { usual }]) =>
  usual ? name.toLowerCase() : [],
);
/**
 * Maps the bugs that release 3.3.6 still has to the failure modes that describe them. A failure that matches any other
 * failure mode does not count as finding the bug.
 */
const KNOWN_AS: Readonly<Record<string, string>> = {
  'yarn-11870': 'yarn-ha/lock-kept',
  'hdfs-17368': 'hdfs-ha/safe-mode-after-full-disk',
};
const FOLDER = '.cache/blind';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '1000' },
    seed: { type: 'string', default: '1' },
    unguided: { type: 'boolean', default: false },
    with: { type: 'string' },
    together: { type: 'boolean', default: false },
  },
});
const [system = '', ...named] = positionals;
mkdirSync(FOLDER, { recursive: true });
const pool = new RunPool(1, 'inline');
const runner = new TrialRunner(pool, FOLDER);
if (system === 'node') {
  await findUnsyncedWrites(runner, Number(flags.seed));
  process.exit();
}
if (!Object.hasOwn(SYSTEMS, system))
  throw new Error(`name one of ${Object.keys(SYSTEMS).join(', ')}, node`);

const way = flags.unguided ? 'unguided' : 'guided';
const groups: Readonly<Record<string, string[]>> = {
  bugs: bugsOf(system),
  errors: errorsOf(system),
};
const chosen = (named.length > 0 ? named : Object.keys(groups)).flatMap(
  (one) => groups[one] ?? one,
);
const unknown = chosen.find((one) => !Object.values(groups).flat().includes(one));
if (unknown) throw new Error(`${system} has no error ${unknown}`);
if (flags.with && !flags.unguided) throw new Error('--with needs --unguided');

const { loaded } = await loadScenarios([`clusters/explored/${system}.yaml`]);
const own = await prepareScenarioUnderTest(loaded[0] as LoadedScenario, 0, runner, true);
const plugins = resolve('test/fixtures/plugins/mutants.js');
/** A placeholder in each storm. `play` finds it by identity, and fills in the step that turns the errors on. */
const SWITCH: StormAction = { step: {}, isOwn: true };
const subject: ScenarioUnderTest = {
  ...own,
  written: applyClusterLayers(own.written, [{ plugins }]),
  baseStorm(random) {
    const storm = own.baseStorm(random);
    return { ...storm, actions: storm.actions.toSpliced(-1, 0, SWITCH) };
  },
};
const trials = new StormRunner(runner, [subject]);

/** Runs the storm with exactly these errors. The hooks of `USUAL` are inverted, so they are named when unwanted. */
function play(storm: Storm, errors: readonly string[]): Promise<Trial> {
  const names = [...new Set(errors).symmetricDifference(new Set(USUAL))];
  const step = { fault: 'mutants/on', names: [...names, 'none'] };
  const actions = storm.actions.map((action) => (action === SWITCH ? { ...SWITCH, step } : action));
  return trials.run({ ...storm, actions });
}

/** Finds the error that makes the storm fail by itself. */
async function culpritOf(
  storm: Storm,
  failed: Trial,
  errors: readonly string[],
): Promise<{ error: string; trial: Trial } | undefined> {
  if (!failed.symptom) return undefined;
  const [only, more] = errors;
  if (more === undefined) {
    // The changed timing may expose a failure that the cluster has without the error too.
    const diagnoses = await diagnose(failed, trials);
    const own = diagnoses.find(({ cause }) => !cause || cause.id === KNOWN_AS[only!]);
    return own && { error: only!, trial: own.trial };
  }
  const half = Math.ceil(errors.length / 2);
  for (const some of [errors.slice(0, half), errors.slice(half)]) {
    const culprit = await culpritOf(storm, await play(storm, some), some);
    if (culprit) return culprit;
  }
  return undefined;
}

/**
 * Draws and judges storms as features/explore/explore.ts does, without shrinking.
 *
 * A storm is a random schedule of faults. One that fails runs again without errors (`control`), and counts only if it
 * then passes. It may expose several errors, so it is repeated without each culprit until no more are found.
 */
async function search(errors: readonly string[]): Promise<void> {
  const guide = new StormGenerator(subject);
  const draw = (number: number) =>
    guide.next(new RandomStream(Number(flags.seed), `storm/${number}`), !flags.unguided);
  const queue = Array.from({ length: MAX_STORMS_IN_FLIGHT }, (_, at) => draw(at + 1));
  let left = errors;
  for (let storms = 1; storms <= Number(flags.runs) && left.length > 0; storms++) {
    const storm = queue.shift()!;
    if (!JSON.stringify(storm).includes(flags.with ?? '')) {
      queue.push(draw(storms + MAX_STORMS_IN_FLIGHT));
      continue;
    }
    let trial = await play(storm, left);
    const control = trial.symptom && (await play(storm, []));
    if (control) await keepUnexplained(control, storms);

    while (control?.result.passed && left.length > 0) {
      const culprit = await culpritOf(storm, trial, left);
      if (!culprit) break;
      keep(culprit.error, storms, culprit.trial);
      left = left.filter((one) => one !== culprit.error);
      if (left.length > 0) trial = await play(storm, left);
    }
    if (trial.result.passed) guide.learn(storm, trial.coverage!);
    if (trial.symptom?.detail === 'during-fault') guide.avoidLossOf(storm);
    queue.push(draw(storms + MAX_STORMS_IN_FLIGHT));
  }
  for (const error of left) process.stdout.write(`${error}: not found in ${flags.runs} storms\n`);
}

async function keepUnexplained(control: Trial, stormNumber: number): Promise<void> {
  for (const { trial, cause } of await diagnose(control, trials))
    if (!cause) keep('without-errors', stormNumber, trial);
}

function keep(name: string, first: number, trial: Trial): void {
  const { title } = trial.symptom!;
  const story = { title, first, why: undefined, fix: undefined, keys: undefined };
  const file = `${FOLDER}/${system}-${way}-${flags.seed}-${first}-${name}.yaml`;
  writeFileSync(file, formatFindingFile(trial, subject, story).text);
  process.stdout.write(`${name}: storm ${first}: ${title}\n`);
}

for (const errors of flags.together ? [chosen] : chosen.map((one) => [one])) await search(errors);
await pool.close();
