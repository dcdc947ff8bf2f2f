/**
 * `npm run bench`: measures the cases, then programs of others where these are installed, and keeps the
 * figures in `bench/figures.json`; a later run prints its ratio to them. `--save` replaces what was
 * measured. `--beside-others` measures only turmoil and Hadoop's test cluster, `--beside-real` only
 * `quorate serve` beside Apache's server, and `--only <pattern>` the cases whose names match it,
 * also those that take minutes. `--documented` measures the cases of docs/evidence/performance.md.
 * `--beside-software` measures only scenarios on the real ZooKeeper, Hadoop and HBase.
 * `--beside-docker` measures only the start and end of a Compose project.
 * `--beside-toxiproxy` measures only a published port of `quorate serve`.
 * `--beside-build <dist>` only compares CPU time and memory with another build, in `--pairs <n>` of runs.
 * With `--instructions` it compares instruction counts instead, and exits with 1 if a case has grown too much.
 * With `--shipped <seed>` it compares the cost of strict mode on a sample of files, also for `--executor inline`.
 * `--worst-cases <seeds>` checks the cells of `assess`, for `--cluster <path>` or two of ours.
 * Figures of two machines cannot be compared, ratios on one can.
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { timeAssess } from './assess.ts';
import { type BesideBuild, besideBuild, casesMatching, median, ownRatios } from './beside-build.ts';
import { besideDocker } from './beside-docker.ts';
import { besideMiniCluster } from './beside-mini-cluster.ts';
import { besideReal, type Compared } from './beside-real.ts';
import { besideSoftware } from './beside-software.ts';
import { besideToxiproxy } from './beside-toxiproxy.ts';
import { besideTurmoil, type TimesBeside } from './beside-turmoil.ts';
import { FIGURES } from './cases.ts';
import { DOCUMENTED_NAMES } from './documented.ts';
import { compareInstructions } from './instructions.ts';
import { CLI, SOURCES } from './places.ts';
import { type StrictCost, strictCostBeside } from './strict-cost.ts';
import { watchBesideBuild, watchCases } from './watch.ts';
import { checkWorstCases } from './worst-cases.ts';

const FILE = join(SOURCES, 'bench/figures.json');
const REPEATS = 3;

interface Kept {
  readonly node: string;
  readonly cores: number;
  readonly processor: string;
  readonly figures: Readonly<Record<string, number>>;
}

const before: Kept | undefined = existsSync(FILE)
  ? (JSON.parse(readFileSync(FILE, 'utf8')) as Kept)
  : undefined;
const figures: Record<string, number> = {};

const build = optionOf('--beside-build');
const only = optionOf('--only');
const seeds = optionOf('--worst-cases');
const shippedSeed = optionOf('--shipped');
const pairs = process.argv.includes('--pairs') ? Number(optionOf('--pairs')) : undefined;
const countsInstructions = process.argv.includes('--instructions');
if (pairs !== undefined && !(Number.isInteger(pairs) && pairs > 0))
  exitWithUsage('--pairs needs a positive whole number');
if (build === undefined && (countsInstructions || pairs || shippedSeed))
  exitWithUsage('--instructions, --pairs and --shipped need --beside-build <dist>');
if (build !== undefined && !existsSync(join(build, 'cli/main.js')))
  exitWithUsage(`${build} is not the dist directory of a build`);

if (seeds !== undefined) void printWorstCases(Number(seeds));
else if (build === undefined) void compareWithFile();
else if (shippedSeed !== undefined) printStrictCost(build, Number(shippedSeed));
else if (countsInstructions) process.exitCode = compareInstructions(build, only) ? 0 : 1;
else void compareWithBuild(build);

function exitWithUsage(problem: string): never {
  process.stderr.write(`${problem}\n`);
  process.exit(2);
}

async function printWorstCases(seeds: number): Promise<void> {
  const own = optionOf('--cluster');
  const usual = ['full-stack/conf', 'ha-hdfs/cluster.yaml'].map((path) =>
    join(SOURCES, 'clusters', path),
  );
  for (const cluster of own ? [own] : usual) {
    for await (const { row, runs, exceeding } of checkWorstCases(cluster, seeds, only)) {
      const lines = [`${exceeding.length} of ${runs} runs exceed a cell: ${row}`, ...exceeding];
      process.stdout.write(`${lines.join('\n  ')}\n`);
    }
  }
}

function printStrictCost(dist: string, seed: number): void {
  const executor = optionOf('--executor');
  const costs = strictCostBeside(dist, seed, executor ? ['--executor', executor] : []);
  const describe = ({ strictMs, plainMs }: StrictCost['total']) =>
    `${(strictMs / plainMs).toFixed(2)}x (${format(strictMs)} ms against ${format(plainMs)} ms)`;

  for (const [build, { total, worst }] of Object.entries(costs))
    process.stdout.write(
      `${build}: strict mode takes ${describe(total)}, and ${describe(worst)} for ${worst.file}\n`,
    );
}

async function compareWithBuild(dist: string): Promise<void> {
  process.stdout.write('   before      after   ratio      before       after\n');
  const cell = (value: number | undefined, unit: string) =>
    `${value === undefined ? '-' : `${format(value)} ${unit}`} `.padStart(11);
  const rows: BesideBuild[] = [];
  for (const benchCase of casesMatching(new RegExp(only ?? ''))) {
    const row = besideBuild(benchCase, dist, pairs);
    rows.push(row);
    const { name, before, after, cpuRatios } = row;
    const cpu = cell(before?.cpuMs, 'ms') + cell(after.cpuMs, 'ms');
    const memory = cell(before?.memoryMb, 'MB') + cell(after.memoryMb, 'MB');
    const ratio = before ? `${median(cpuRatios).toFixed(2)}x` : '';
    process.stdout.write(`${cpu} ${ratio.padStart(6)} ${memory} ${name}\n`);
    if (!before) continue;
    const wall = cell(before.wallMs, 'ms') + cell(after.wallMs, 'ms');
    process.stdout.write(
      `${wall} ${(after.wallMs / before.wallMs).toFixed(2).padStart(5)}x  wall-clock time\n`,
    );
    const range = `${Math.min(...cpuRatios).toFixed(2)}x to ${Math.max(...cpuRatios).toFixed(2)}x`;
    if (cpuRatios.length > 1)
      process.stdout.write(`${range.padStart(29)}  CPU time in ${cpuRatios.length} pairs\n`);
  }
  for (const watchCase of watchCases().filter(({ name }) => name.match(only ?? ''))) {
    const { beforeMs, afterMs, cpuRatio } = await watchBesideBuild(watchCase, resolve(dist), pairs);
    const ratio = `${cpuRatio.toFixed(2)}x`.padStart(6);
    process.stdout.write(
      `${cell(beforeMs, 'ms')}${cell(afterMs, 'ms')} ${ratio}  ${watchCase.name}, for each edit\n`,
    );
  }
  for (const { name, ratio } of ownRatios(rows))
    process.stdout.write(`${`${ratio.toFixed(2)}x`.padStart(29)} in this build: ${name}\n`);
  if (!new RegExp(only ?? '').test('assess')) return;
  const [before, after, table] = [
    await timeAssess(0, resolve(dist, 'cli/main.js')),
    await timeAssess(0),
    await timeAssess(0, CLI, ['--no-advice']),
  ];
  const print = (name: string, beforeMs: number, afterMs: number) =>
    process.stdout.write(
      `${cell(beforeMs, 'ms')}${cell(afterMs, 'ms')} ${(afterMs / beforeMs).toFixed(2).padStart(5)}x  assess: ${name}\n`,
    );
  print('real time of the whole report', before.endMs, after.endMs);
  print('CPU time of the whole report', before.cpuMs, after.cpuMs);
  print('real time with --no-advice, against the whole report before', before.endMs, table.endMs);
  print('CPU time with --no-advice, against the whole report before', before.cpuMs, table.cpuMs);
}

/** CPU time beside that of other simulators and test clusters. */
function compareWithOthers(): void {
  process.stdout.write('\nCPU time of a whole process: ours, theirs, how much better\n');
  for (const beside of [besideTurmoil, besideMiniCluster]) {
    try {
      beside(printBeside);
    } catch (reason) {
      process.stdout.write(`skipped: ${(reason as Error).message}\n`);
    }
  }
}

function compareWithSoftware(): void {
  process.stdout.write('\nWall time of a scenario: simulated, real, how much better\n');
  for (const times of besideSoftware()) printBeside(times);
}

function compareWithDocker(): void {
  process.stdout.write('\nWall time of a Compose project: ours, Docker, how much better\n');
  try {
    printBeside(besideDocker());
  } catch (reason) {
    process.stdout.write(`skipped: ${(reason as Error).message}\n`);
  }
}

async function compareWithToxiproxy(): Promise<void> {
  process.stdout.write('\nA published port: ours, Toxiproxy, how much better\n');
  await besideToxiproxy((compared, ofDocker) => {
    const { name, unit, more } = compared;
    printCompared(compared, 'Toxiproxy');
    if (ofDocker === undefined) return;
    print("of Docker's proxy", unit, ofDocker, keep(`${name}, Docker`, more, ofDocker));
  }).catch((reason) => process.stdout.write(`skipped: ${reason.message}\n`));
}

function printCompared({ name, unit, more, ours, theirs }: Compared, peer: string): void {
  keep(`${name}, ${peer}`, more, theirs);
  const better = (more ? ours / theirs : theirs / ours).toFixed(2);
  const beside = `  ${format(theirs).padStart(9)} ${`${better}x`.padStart(7)}`;
  print(name, unit, ours, keep(name, more, ours), beside);
}

function printBeside({ name, oursMs, theirsMs }: TimesBeside): void {
  keep(`${name}, theirs`, false, theirsMs);
  const better = `${(theirsMs / oursMs).toFixed(2)}x`;
  const theirs = `  ${format(theirsMs).padStart(9)} ${better.padStart(7)}`;
  print(name, 'ms', oursMs, keep(name, false, oursMs), theirs);
}

async function compareWithFile(): Promise<void> {
  const asked = [
    '--beside-real',
    '--beside-others',
    '--beside-software',
    '--beside-docker',
    '--beside-toxiproxy',
    '--documented',
  ].filter((one) => process.argv.includes(one));
  const isAsked = (part: string) => asked.length === 0 || asked.includes(part);
  if (isAsked('--documented')) {
    const wanted = FIGURES.filter(({ name, isLong = false }) => {
      if (asked.length > 0) return DOCUMENTED_NAMES.includes(name);
      return only === undefined ? !isLong : new RegExp(only).test(name);
    });
    for (const { name, unit, more, measure, repeats = REPEATS } of wanted) {
      const measured: number[] = [];
      for (let at = 0; at < repeats; at++) measured.push(await measure());
      const value = median(measured);
      print(name, unit, value, keep(name, more, value));
    }
  }
  if (only === undefined && isAsked('--beside-others')) compareWithOthers();
  if (only === undefined && isAsked('--beside-real')) {
    process.stdout.write("\nquorate serve beside Apache's server: ours, theirs, how much better\n");
    const skipped = await besideReal((compared) => printCompared(compared, 'Apache'));
    if (skipped !== undefined) process.stdout.write(`skipped: ${skipped}\n`);
  }
  if (only === undefined && isAsked('--beside-docker')) compareWithDocker();
  if (only === undefined && isAsked('--beside-toxiproxy')) await compareWithToxiproxy();
  if (asked.includes('--beside-software')) compareWithSoftware();
  if (process.argv.includes('--save') || !before) {
    const kept: Kept = {
      node: process.version,
      cores: cpus().length,
      processor: cpus()[0]?.model.trim() ?? 'unknown',
      figures: { ...before?.figures, ...figures },
    };
    writeFileSync(FILE, `${JSON.stringify(kept, null, 2)}\n`);
  } else {
    process.stdout.write(
      '\nratios at the end: above 1 is better than what bench/figures.json has\n',
    );
  }
}

function optionOf(name: string): string | undefined {
  const at = process.argv.indexOf(name);
  return at === -1 ? undefined : process.argv[at + 1];
}

/** Stores a figure, and formats its ratio to the saved one. */
function keep(name: string, more: boolean, value: number): string {
  figures[name] = Math.round(value * 10) / 10;
  const kept = before?.figures[name];
  return kept === undefined ? '' : `  ${(more ? value / kept : kept / value).toFixed(2)}x`;
}

function print(name: string, unit: string, value: number, ratio: string, beside = ''): void {
  process.stdout.write(
    `${format(value).padStart(12)}${beside} ${unit.padEnd(10)} ${name}${ratio}\n`,
  );
}

function format(value: number): string {
  return value >= 100 ? Math.round(value).toLocaleString('en') : value.toFixed(1);
}
