/**
 * `npm run mutation`: Stryker changes the code that decides verdicts in small ways, and this counts the changes
 * that a test notices. docs/contributing/tests.md explains the flags.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { globSync } from 'tinyglobby';
import { groupBy } from '../../core/base/util/lists.ts';
import { instrument } from './instrument.ts';
import {
  COVERAGE,
  FOLDER,
  JOB,
  JOURNAL,
  type Job,
  type Mutant,
  readJournal,
  record,
} from './job.ts';
import { isNoticed, percentOf, type Score, scoreOf } from './scores.ts';
import { MUTATION_TARGETS } from './targets.ts';

const AIM_PERCENT = 90;

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: 'string', default: '1' },
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string' },
    survivors: { type: 'boolean', default: false },
    tests: { type: 'string', multiple: true },
  },
});
const names = positionals.length > 0 ? positionals : Object.keys(MUTATION_TARGETS);
const [oneIn, seed] = [Number(values.sample), Number(values.seed)];
const isCount = (value: number) => Number.isInteger(value) && value >= 1;
if (
  names.some((name) => !(name in MUTATION_TARGETS)) ||
  ![oneIn, seed, Number(values.seconds ?? 1)].every(isCount)
) {
  const targets = Object.keys(MUTATION_TARGETS).join('|');
  const flags = '[--sample N] [--seed N] [--seconds N] [--survivors] [--tests FILES]';
  process.stderr.write(`usage: npm run mutation -- [${targets}]… ${flags}\n`);
  process.exit(2);
}

/** The seeds 1 to N divide the mutants into N samples that do not overlap. */
const isSampled = ({ key }: Mutant) => (Number.parseInt(key, 16) + seed) % oneIn === 0;

const filesOf = (name: string) => globSync(MUTATION_TARGETS[name]!.sources).sort();
const testsOf = (name: string) => values.tests ?? MUTATION_TARGETS[name]!.tests;

/** Long tests count only where the pattern names them. */
function findTests(pattern: string): string[] {
  const ignore = pattern.includes('.long') ? [] : ['**/*.{long,meta}.test.ts'];
  return globSync(pattern, { absolute: true, ignore });
}

/** The targets have the same tests. */
async function createJob(targets: readonly string[]): Promise<Job> {
  const { code, mutants } = await instrument(targets.flatMap(filesOf));
  return {
    code,
    mutants: mutants.filter(isSampled),
    tests: [...new Set(testsOf(targets[0]!).flatMap(findTests))].sort(),
    limitMs: values.seconds === undefined ? undefined : 1_000 * Number(values.seconds),
  };
}

/** Starts the tests again after each mutant that hangs or damages their process. @throws if they cannot start */
function runJob(job: Job): void {
  writeFileSync(JOB, JSON.stringify(job));
  rmSync(COVERAGE, { force: true });
  const earlier = readJournal();
  for (const mutant of job.mutants)
    if (!values.survivors || !isNoticed(earlier(mutant))) record(mutant, 'pending');
  const vitest = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--config',
    'tools/mutation/vitest.config.ts',
  ];
  while (job.mutants.map(readJournal()).includes('pending')) {
    const before = readFileSync(JOURNAL, 'utf8');
    const { stderr } = spawnSync(process.execPath, vitest, { encoding: 'utf8' });
    if (readFileSync(JOURNAL, 'utf8') === before) throw new Error(stderr);
  }
}

/** Prints the score, and writes the survivors to a file. */
function report(name: string, job: Job): Score {
  const statusOf = readJournal();
  const files = filesOf(name);
  const mutants = job.mutants.filter(({ file }) => files.includes(file));
  const counted = mutants.filter((mutant) => statusOf(mutant) !== 'only at load');
  const survivors = counted.filter((mutant) => !isNoticed(statusOf(mutant)));
  const short = (code: string) => code.replace(/\s+/g, ' ').slice(0, 100);
  const lines = survivors.map(
    (one) =>
      `${one.file}:${one.place} ${statusOf(one)}: ${short(one.original)} => ${short(one.replacement)}\n`,
  );
  writeFileSync(`${FOLDER}/${name}.txt`, lines.join(''));
  const score = scoreOf(mutants.map(statusOf));
  const killed = `${score.killed} of ${score.counted} killed, ${percentOf(score)} %`;
  const leftOut = `${mutants.length - counted.length} left out, which run only at load`;
  process.stdout.write(
    `${name.padEnd(10)} ${killed}; ${score.crashed} crashed the runner; ${leftOut}\n`,
  );
  return score;
}

mkdirSync(FOLDER, { recursive: true });
execFileSync(process.execPath, ['tools/build/bundle.mjs'], { stdio: 'inherit' });
appendFileSync(JOURNAL, '');
for (const targets of groupBy(names, (name) => testsOf(name).join())) {
  const job = await createJob(targets);
  runJob(job);
  for (const name of targets) {
    const score = report(name, job);
    if (percentOf(score) < AIM_PERCENT) process.exitCode = 1;
  }
}
process.stdout.write(`The survivors are listed in ${FOLDER}/*.txt\n`);
