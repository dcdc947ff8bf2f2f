/**
 * Compares the CPU time and peak memory of this build with another, such as the last release, by running
 * the same commands alternately. Other load on the machine changes CPU time by 10 % or more.
 *
 * `before` is the other build, and `after` is this one. `words` are command-line arguments.
 */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { COMMAND_PAIRS, TIMED_COMMANDS, type TimedCommand } from './commands.ts';
import {
  launchInNewProject,
  ORDINARY_SCENARIOS,
  PASSING_SCENARIO,
  readmeScenario,
} from './everyday.ts';
import { CACHE_FILLING_RUNS, type Launch, type Measured, measure } from './measure.ts';
import { BUILD } from './places.ts';
import { CLUSTERS, fileOf } from './play.ts';
import {
  busy,
  ensembleOf,
  failover,
  faultRounds,
  fullStackRackLost,
  idleHour,
  largeFile,
  rackLost,
  storm,
  withDataNodes,
} from './scenarios.ts';
import { mixedSuite, shardReports, testScriptWords, writerExample } from './suites.ts';

export interface BesideBuild {
  readonly name: string;
  /** Undefined if the other build cannot run it, or was not tried. */
  readonly before: Measured | undefined;
  readonly after: Measured;
  /** The ratio of CPU time in each pair of runs. */
  readonly cpuRatios: readonly number[];
}

const REPEATS = 3;
const THREADS = ['--executor', 'threads'] as const;
const INLINE = ['--executor', 'inline'] as const;
/** For the cases that measure the simulator. Many have no check, which a strict run would not pass. */
export const PLAIN = '--no-strict';

export interface Command {
  readonly name: string;
  /** A scenario's text or, if it has no line break, its path below `clusters`. */
  readonly yaml: string;
  readonly flags: readonly string[];
  readonly subcommand?: 'run' | 'validate';
  readonly exitCode?: number;
  readonly repeats?: number;
  /**
   * The number of unmeasured runs that come first. A new build spends a tenth of a short run on filling its bytecode
   * cache.
   */
  readonly warmUps?: number;
  /** Not tried with the other build, which may need hours for it. */
  readonly isOwnOnly?: boolean;
}

type CaseOptions = Omit<Command, 'yaml' | 'flags' | 'subcommand'>;

/** A command that is more than a run of one scenario. */
interface CustomCommand extends CaseOptions {
  readonly words: (clusters: string) => readonly string[];
  /** The arguments for the other build, if they differ from `words`. */
  readonly wordsBefore?: CustomCommand['words'];
}

/** The test script of a new project. */
interface ProjectCommand extends CaseOptions {
  readonly scenarios: readonly string[];
}

export type BenchCase = Command | CustomCommand | ProjectCommand | (TimedCommand & CaseOptions);

const merge = (seeds: number, format: 'json' | 'blob'): CustomCommand => ({
  name: `merge: ${seeds} seeds, ${format}`,
  words: (clusters) => [
    'merge-reports',
    shardReports(join(clusters, 'ha-hdfs/failover.yaml'), seeds, format),
  ],
  isOwnOnly: format === 'blob',
});

const MERGE = merge(10_000, 'blob');
const LARGEST_MERGE = merge(100_000, 'blob');

const sweep = (name: string, yaml: string, seeds: number): Command => ({
  ...{ name: `sweep: ${name}, ${seeds} seeds`, yaml },
  ...{ flags: ['--seeds', `1..${seeds}`], repeats: 1 },
});

const DEFAULT = [] as const;

const large = (name: string, yaml: string, flags: readonly string[] = INLINE): Command => ({
  ...{ name: `${name}, ${flags[1] ?? 'default'}`, yaml },
  ...{ flags: [...flags, PLAIN], repeats: 1 },
});

const RACK = large('rack lost: 200 DataNodes', rackLost(200));
const RACK_BY_DEFAULT = large('rack lost: 200 DataNodes', rackLost(200), DEFAULT);
const UNWATCHED_RACK = large('rack lost: 200 DataNodes, unwatched', rackLost(200, false));
const LARGEST_RACK = { ...large('rack lost: 2000 DataNodes', rackLost(2_000)), isOwnOnly: true };
const STACK = large('full stack: 60 workers', fullStackRackLost());
const STACK_BY_DEFAULT = large('full stack: 60 workers', fullStackRackLost(), DEFAULT);

/** Each small cluster with a client at work, and the same for ten times as long. */
const BUSY = [
  { cluster: 'hdfs-ha', workload: 'append', minutes: 4 },
  { cluster: 'hbase', workload: 'rows', minutes: 10 },
  { cluster: 'zookeeper', workload: 'counters', minutes: 8 },
].map(({ cluster, workload, minutes }) => {
  const lasting = (length: number) =>
    large(`busy: ${cluster}, ${length} min`, busy(cluster, workload, length));
  return { short: lasting(minutes), long: { ...lasting(10 * minutes), isOwnOnly: true } };
});

const strictCase = (name: string, yamls: readonly string[], isStrict = true): CustomCommand => ({
  name: `strict: ${name}, ${isStrict ? 'strict' : 'plain'}`,
  words: () => [
    ...['run', ...yamls.map((yaml) => fileOf(yaml)), ...INLINE, '--jobs', '1'],
    ...(isStrict ? [] : [PLAIN]),
  ],
  warmUps: 1,
});

const PLAIN_SUITE = strictCase('12 scenarios', ORDINARY_SCENARIOS, false);
const STRICT_SUITE = strictCase('12 scenarios', ORDINARY_SCENARIOS);
const FEW_ROUNDS = strictCase('3 rounds', [faultRounds(3)]);
const MANY_ROUNDS = strictCase('30 rounds', [faultRounds(30)]);

/** Commands of this build whose CPU times are compared with each other. */
const PAIRS = [
  [LARGEST_MERGE, MERGE],
  [STRICT_SUITE, PLAIN_SUITE],
  [MANY_ROUNDS, FEW_ROUNDS],
  [RACK, UNWATCHED_RACK],
  [LARGEST_RACK, RACK],
  [RACK_BY_DEFAULT, RACK],
  [STACK_BY_DEFAULT, STACK],
  ...BUSY.map(({ short, long }) => [long, short] as const),
  ...COMMAND_PAIRS,
] as const;

const LABS = ['zk-ensemble', 'ha-hdfs', 'yarn-ha', 'full-stack'].flatMap((folder) =>
  [INLINE, THREADS].map(
    (flags): Command => ({
      name: `lab: ${folder}, ${flags[1]}`,
      yaml: `${folder}/lab.yaml`,
      flags,
      warmUps: folder === 'full-stack' ? 0 : 3,
    }),
  ),
);

/** The commands that docs/evidence/performance.md lists. */
export const SHOWN_COMMANDS: readonly Command[] = [
  sweep('failover.yaml', 'ha-hdfs/failover.yaml', 200),
  sweep('random-faults.yaml', 'full-stack/random-faults.yaml', 10),
  sweep('a storm of HDFS', storm(), 20),
  ...[INLINE, THREADS].map((flags) => ({
    ...{ name: `large file: 300 MiB are put, ${flags[1]}`, yaml: largeFile() },
    flags: [...flags, PLAIN],
  })),
  RACK,
  RACK_BY_DEFAULT,
  UNWATCHED_RACK,
  LARGEST_RACK,
  STACK,
  STACK_BY_DEFAULT,
  ...BUSY.flatMap(({ short, long }) => [short, long]),
];

const README = { yaml: readmeScenario(), flags: DEFAULT, warmUps: CACHE_FILLING_RUNS };
const PASSING = { ...README, yaml: PASSING_SCENARIO };

const CASES: readonly BenchCase[] = [
  { ...README, name: 'everyday: readme, inline', flags: INLINE, exitCode: 1 },
  { ...README, name: 'everyday: readme, threads', exitCode: 1 },
  { ...README, name: 'everyday: readme, validate', subcommand: 'validate' },
  { ...PASSING, name: 'everyday: passing, inline', flags: INLINE },
  { ...PASSING, name: 'everyday: passing, threads' },
  { name: 'everyday: a project of 12 scenarios', scenarios: ORDINARY_SCENARIOS, warmUps: 1 },
  {
    name: "suite: 20 mixed scenarios, a new project's test script against plain `quorate run`",
    words: (clusters) => [...testScriptWords(), ...mixedSuite(clusters)],
    wordsBefore: (clusters) => ['run', ...mixedSuite(clusters)],
    warmUps: 1,
  },
  { name: 'writer.yaml, threads', yaml: writerExample(), flags: THREADS, warmUps: 1 },
  PLAIN_SUITE,
  STRICT_SUITE,
  FEW_ROUNDS,
  MANY_ROUNDS,
  merge(2_000, 'json'),
  MERGE,
  LARGEST_MERGE,
  ...LABS,
  ...[INLINE, THREADS].flatMap((flags) => [
    { name: `HDFS fails over, ${flags[1]}`, yaml: failover(), flags },
    { name: `an idle hour of 3 servers, ${flags[1]}`, yaml: idleHour(), flags: [...flags, PLAIN] },
  ]),
  {
    name: 'HDFS fails over, 50 seeds on one thread',
    yaml: failover(),
    flags: ['--seeds', '1..50', '-j', '1'],
  },
  { name: 'an ensemble of 50 starts and elects', yaml: ensembleOf(50), flags: INLINE },
  { name: '100 DataNodes start', yaml: withDataNodes(100), flags: [...INLINE, PLAIN] },
  { name: '300 DataNodes start', yaml: withDataNodes(300), flags: [...INLINE, PLAIN] },
  ...SHOWN_COMMANDS,
  ...TIMED_COMMANDS,
];

/** The arguments of `quorate` for a command. */
export function wordsOf(
  { yaml, flags, subcommand = 'run' }: Command,
  clusters = CLUSTERS,
): string[] {
  const isPath = !yaml.includes('\n');
  const file = isPath ? join(clusters, yaml) : fileOf(yaml.replaceAll('$CLUSTERS', clusters));
  return [subcommand, file, ...flags];
}

export function casesMatching(pattern: RegExp): BenchCase[] {
  return CASES.filter(({ name }) => pattern.test(name));
}

/** @param dist the `dist` folder of the other build. Both builds run the `clusters` next to it, if any. */
export function launchesOf(benchCase: BenchCase, dist: string): Record<'before' | 'after', Launch> {
  const other = resolve(dist);
  if ('launch' in benchCase)
    return { before: benchCase.launch(other), after: benchCase.launch(BUILD) };
  if ('scenarios' in benchCase) {
    const { scenarios } = benchCase;
    return {
      before: launchInNewProject(other, scenarios),
      after: launchInNewProject(BUILD, scenarios),
    };
  }
  const theirs = resolve(dist, '../clusters');
  const clusters = existsSync(theirs) ? theirs : CLUSTERS;
  const words = 'words' in benchCase ? benchCase.words(clusters) : wordsOf(benchCase, clusters);
  const wordsBefore = ('words' in benchCase && benchCase.wordsBefore?.(clusters)) || words;
  const { exitCode } = benchCase;
  return {
    before: { build: other, words: wordsBefore, exitCode },
    after: { build: BUILD, words, exitCode },
  };
}

/** @param pairs how often both builds run the case, instead of its own `repeats` */
export function besideBuild(benchCase: BenchCase, dist: string, pairs?: number): BesideBuild {
  const { name, isOwnOnly, repeats = REPEATS, warmUps = 0 } = benchCase;
  const launches = launchesOf(benchCase, dist);
  const count = isOwnOnly ? repeats : (pairs ?? repeats);
  const runs = Array.from({ length: warmUps + count }, () => ({
    before: isOwnOnly ? undefined : measureIfAccepted(launches.before),
    after: measure(launches.after),
  })).slice(warmUps);
  const runsBefore = runs.flatMap(({ before }) => before ?? []);
  return {
    name,
    before: runsBefore[0] && medians(runsBefore),
    after: medians(runs.map(({ after }) => after)),
    cpuRatios: runs.flatMap(({ before, after }) => (before ? after.cpuMs / before.cpuMs : [])),
  };
}

function measureIfAccepted(launch: Launch): Measured | undefined {
  try {
    return measure(launch);
  } catch {
    // An older build may reject a scenario that uses newer features.
    return undefined;
  }
}

/** The ratios of CPU time within this build, for the pairs that were measured. */
export function ownRatios(rows: readonly BesideBuild[]): { name: string; ratio: number }[] {
  const cpuMs = new Map(rows.map(({ name, after }) => [name, after.cpuMs]));
  return PAIRS.filter((pair) => pair.every(({ name }) => cpuMs.has(name))).map(([one, other]) => ({
    name: `${one.name} / ${other.name}`,
    ratio: cpuMs.get(one.name)! / cpuMs.get(other.name)!,
  }));
}

function medians(runs: readonly Measured[]): Measured {
  return {
    cpuMs: median(runs.map(({ cpuMs }) => cpuMs)),
    wallMs: median(runs.map(({ wallMs }) => wallMs)),
    memoryMb: median(runs.map(({ memoryMb }) => memoryMb)),
  };
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
}
