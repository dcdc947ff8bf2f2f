/** Derives the settings of `run` from its flags: resolves defaults and rejects conflicts. */

import type { Command } from 'commander';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import { settingFlags } from '../../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { defaultExecutor } from '../../../core/workers/default-executor.ts';
import { defaultJobs } from '../../../features/run/pool/default-jobs.ts';
import { throwConflict } from '../../flags/conflict.ts';
import type { RunFlags } from '../../flags/run-flags.ts';

const DEFAULT_STALL_RETRIES = 2;

export interface RunSettings {
  readonly seed: number | undefined;
  /** The seeds from `--seeds` or `--seed`. If undefined, each scenario uses its own seed. */
  readonly seeds: readonly number[] | undefined;
  /** The seeds of a sweep; every scenario runs with each. Empty without a sweep. */
  readonly sweep: readonly number[];
  readonly executor: 'threads' | 'inline' | 'real';
  /** Whether neither the user nor a sweep has set `executor`, so that the size of each cluster decides. */
  readonly isDefaultExecutor: boolean;
  /** Undefined if the selected runs and the machine decide; see {@link jobsFor}. */
  readonly jobs: number | undefined;
  readonly bail: boolean;
  /** How often a run may be repeated after a stall of the machine. */
  readonly stallRetries: number;
  readonly isStrict: boolean;
  /** Wall-clock limit of one run. */
  readonly timeoutMs: number | undefined;
  /** The path to write the trace to. `{seed}` in it is replaced by the run's seed. */
  readonly traceFile: string | undefined;
  /** The directory for the logs of real software or real processes. */
  readonly keepLogs: string | undefined;
  readonly verifyDeterminism: boolean;
  readonly update: boolean;
  readonly verbose: boolean;
  /** The flags that a printed command needs in order to reproduce a failure. Unrelated to `--replay`. */
  readonly replayFlags: readonly string[];
}

/** The sources of a flag's value, lowest precedence first. */
const SOURCES: readonly unknown[] = ['config', 'env', 'cli'];

/** @throws QuorateError command-line/together */
export function resolveRunSettings(flags: RunFlags, command: Command): RunSettings {
  checkConflicts(flags, command);
  const { seed, trace, timeout } = flags;

  const sweep = overrides('seed', 'seeds', command) ? [] : (flags.seeds ?? []);
  const isSweep = sweep.length > 0;
  const singleSeed = seed === undefined ? undefined : [seed];
  const isStrict = flags.strict !== false;

  return {
    seed,
    seeds: isSweep ? sweep : singleSeed,
    sweep,
    executor: flags.executor ?? (isSweep ? 'inline' : 'threads'),
    isDefaultExecutor: flags.executor === undefined && !isSweep,
    jobs: jobsFromFlags(flags),
    timeoutMs: timeout === undefined ? undefined : Math.max(1, timeout / 1_000),
    bail: flags.bail ?? false,
    stallRetries: flags.retryStalled ?? DEFAULT_STALL_RETRIES,
    isStrict,
    traceFile: trace,
    keepLogs: flags.keepLogs,
    verifyDeterminism: flags.verifyDeterminism ?? false,
    update: flags.update ?? false,
    verbose: flags.verbose ?? false,
    replayFlags: replayFlagsOf(flags, isStrict),
  };
}

/** Between rival flags, the stronger source wins: `--seed` on the command line overrides configured `seeds`. */
function overrides(flag: keyof RunFlags, rival: keyof RunFlags, command: Command): boolean {
  const precedence = (name: keyof RunFlags) => SOURCES.indexOf(command.getOptionValueSource(name));
  return precedence(flag) > precedence(rival);
}

function jobsFromFlags(flags: RunFlags): number | undefined {
  if (flags.trace !== undefined) return 1;

  const isSerial = flags.executor === 'real' || flags.break !== undefined || flags.pause;
  return flags.jobs ?? (isSerial ? 1 : undefined);
}

export function replayFlagsOf(flags: RunFlags, isStrict: boolean): string[] {
  const { maxTime, software, slack } = flags;
  const isReal = flags.executor === 'real';
  return [
    ...settingFlags({ maxTime, isStrict, software }),
    ...(flags.allowCommands ? ['--allow-commands'] : []),
    ...(isReal ? ['--executor', 'real'] : []),
    ...(isReal && slack !== undefined ? ['--slack', formatDuration(slack)] : []),
  ];
}

export function executorOf(
  { cluster }: ScenarioModel,
  { executor, isDefaultExecutor }: RunSettings,
): RunSettings['executor'] {
  return isDefaultExecutor ? defaultExecutor(cluster) : executor;
}

export function countRealRuns(runs: readonly PlannedRun[]): number {
  return runs.filter(({ scenario }) => commandPrograms(scenario.cluster).length > 0).length;
}

/** The threads to start with. Real processes follow the wall clock, so `SideBySide` adds their threads one by one. */
export function jobsFor(runs: readonly PlannedRun[], settings: RunSettings): number {
  if (countRealRuns(runs) > 0) return 1;
  const sizeOf = ({ scenario }: PlannedRun) => ({
    hosts: scenario.cluster.hosts.length,
    hasHostThreads: settings.verifyDeterminism || executorOf(scenario, settings) === 'threads',
  });
  return settings.jobs ?? defaultJobs({ sizes: runs.map(sizeOf), maxJobs: runs.length });
}

/** The cores that remain for replays, which run inline. `--jobs` limits runs and replays together. */
export function spareJobsFor(runs: readonly PlannedRun[], settings: RunSettings): number {
  if (!settings.isStrict || countRealRuns(runs) > 0) return 0;

  const sizes = runs.map(({ scenario }) => ({
    hosts: scenario.cluster.hosts.length,
    hasHostThreads: false,
  }));
  const capacity = settings.jobs ?? defaultJobs({ sizes, maxJobs: Infinity });
  return Math.max(0, capacity - Math.min(runs.length, jobsFor(runs, settings)));
}

function checkConflicts(flags: RunFlags, command: Command): void {
  const isOnCommandLine = (flag: keyof RunFlags) => command.getOptionValueSource(flag) === 'cli';
  const { seeds = [], jobs = 1, trace, update, verifyDeterminism } = flags;

  const rejectAny = (givenFlag: string, incompatible: readonly (keyof RunFlags)[], why: string) => {
    const conflicting = incompatible.find((flag) => flags[flag]);
    if (conflicting) throwConflict(givenFlag, toFlagName(conflicting), why);
  };

  const interactiveFlag = flags.break !== undefined ? '--break' : flags.pause && '--pause';
  if (interactiveFlag) {
    rejectAny(interactiveFlag, REPEATING_FLAGS, 'an interactive run cannot be repeated');
    rejectAny(
      interactiveFlag,
      ['watch'],
      'an interactive run cannot be restarted by a file change',
    );
  }
  if (flags.executor === 'real') {
    rejectAny(
      '--executor real',
      CONFLICTS_WITH_REAL,
      'real software cannot be paused or repeated exactly',
    );
  }

  const notReplayed =
    flags.replay === undefined ? undefined : CONFLICTS_WITH_REPLAY.find(isOnCommandLine);
  if (notReplayed) {
    throwConflict('--replay', toFlagName(notReplayed), 'the recording determines what runs');
  }
  if (update && seeds.length > 1) {
    const why = 'each seed may print different output';
    throwConflict('--update', '--seeds', why, 'Choose one seed, with `--seed`.');
  }
  if (update)
    rejectAny('--update', ['why', 'whyRuns'], 'transcripts are updated from a single run');

  if (update && verifyDeterminism) {
    const why = 'transcripts are updated from a single run';
    throwConflict('--update', '--verify-determinism', why, 'Run them one after the other.');
  }
  if (isOnCommandLine('seed') && isOnCommandLine('seeds'))
    throwConflict('--seed', '--seeds', 'both choose the seeds');

  if (trace !== undefined && isOnCommandLine('jobs') && jobs > 1) {
    const why = 'a trace is written one run at a time';
    throwConflict('--trace', '--jobs', why, 'Omit `--jobs`.');
  }
  if (trace !== undefined && seeds.length > 1 && !trace.includes('{seed}')) {
    const why = 'one file would hold the events of all seeds';
    throwConflict('--trace', '--seeds', why, 'Use one file per seed: `--trace lab-{seed}.jsonl`.');
  }
  if (flags.watch) rejectAny('--watch', ['printConfig'], 'nothing would run');

  if (verifyDeterminism && isOnCommandLine('executor')) {
    const why = 'every kind of executor is tried';
    throwConflict('--verify-determinism', '--executor', why, 'Omit `--executor`.');
  }
}

const REPEATING_FLAGS = ['verifyDeterminism', 'why', 'whyRuns'] as const;
const CONFLICTS_WITH_REAL = ['break', 'pause', 'replay', 'update', ...REPEATING_FLAGS] as const;
const CONFLICTS_WITH_REPLAY = [
  'keepLogs',
  'name',
  'tag',
  'seed',
  'seeds',
  'uptime',
  'param',
  'software',
  'maxTime',
  'update',
  'break',
  'pause',
  'watch',
  'lastFailed',
  ...REPEATING_FLAGS,
] as const;

/** Converts `maxTime` to `--max-time`. */
export function toFlagName(flag: string): string {
  return `--${flag.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
