/**
 * Implements `quorate explore`: reads the file, explores it, and writes findings and reports.
 *
 * A storm is one generated schedule of faults. docs/contributing/explore.md describes the search.
 */

import { statSync } from 'node:fs';
import type { Command } from 'commander';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { removeOutput } from '../../../core/base/output/outputs.ts';
import { displayPath } from '../../../core/base/util/paths.ts';
import { problem } from '../../../core/plugin/values/problem.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import { InputFingerprints } from '../../../core/scenario/fingerprint/inputs.ts';
import { type CommandProgram, commandPrograms } from '../../../core/scenario/real-members.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import { portablePath } from '../../../features/explore/copy-scenario.ts';
import {
  type ExploreListener,
  type ExploreOptions,
  type ExploreResult,
  explore,
} from '../../../features/explore/explore.ts';
import { RealTrialRunner } from '../../../features/explore/real/runner.ts';
import { explorationDocument } from '../../../features/explore/report/document.ts';
import { isUsersPlugin } from '../../../features/explore/storm/role-use.ts';
import { MAX_STORMS_IN_FLIGHT } from '../../../features/explore/storm/storm-queue.ts';
import { type LoadedFiles, loadProject } from '../../../features/project/load-project.ts';
import { defaultJobs, inlineSize } from '../../../features/run/pool/default-jobs.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { realJobs } from '../../../features/services/sharing/capacity.ts';
import type { Harm } from '../../../features/trials/harm.ts';
import { requireNoProblems, TrialRunner } from '../../../features/trials/runner.ts';
import { SIGNAL_EXIT, USAGE_EXIT } from '../../../report/exit-code.ts';
import { maskOfFiles } from '../../../report/redaction/secret-mask.ts';
import { redactSources } from '../../../report/redaction/sources.ts';
import { mayRunCommands } from '../../flags/allow-commands.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { ignoreConfiguredReporters } from '../../flags/selection-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { type DocumentFlags, openDocument } from '../../output/documents.ts';
import { prepareImages } from '../../prepare-images.ts';
import { inputsOfRealRuns } from '../../real-inputs.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { saveFinding } from './output.ts';
import { Progress } from './progress.ts';

interface ExploreFlags
  extends DocumentFlags,
    Pick<RunFlags, 'software' | 'param' | 'seed' | 'shard' | 'jobs' | 'bail' | 'allowCommands'> {
  readonly runs?: number;
  /** Microseconds. */
  readonly for?: number;
  readonly out?: string;
  readonly config?: string | boolean;
  readonly opening?: boolean;
  readonly vary?: boolean;
  readonly unguided?: boolean;
  readonly verifyDeterminism?: boolean;
}

type ExploreSettings = Omit<ExploreOptions, 'isOver'>;

/**
 * The default number of storms. It is higher for user-defined roles, whose storms are several times shorter, and lower
 * for real processes, which run in wall-clock time.
 */
const DEFAULT_RUNS = { builtIn: 100, own: 500, real: 20 };

/** Twice V8's default, so that fewer objects of a storm outlive a minor collection. */
const YOUNG_GENERATION_MB = 96;

export async function exploreCommand(
  path: string,
  flags: ExploreFlags,
  command: Command,
): Promise<number> {
  const startedAtMs = performance.now();
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
    throw new QuorateError('explore/not-one-file', { path });

  const loaded = await loadFile(path, flags);
  const interruption = new SignalHandler();
  const problems =
    loaded.problems.length > 0
      ? loaded.problems
      : await refusedCommands(loaded, flags, interruption.abortSignal);
  if (interruption.signal) return SIGNAL_EXIT[interruption.signal];
  if (problems.length > 0)
    return new CommandOutput(flags.color).rejectFiles({ ...loaded, problems });

  await inputsOfRealRuns(loaded);
  const isReal = hasRealProcesses(loaded);
  const folder = findingsFolder(flags);
  const report = openDocument(ignoreConfiguredReporters(command, flags));
  const settings = resolveSettings(loaded, flags);
  const { seed, shard } = settings;

  // Real storms get their threads as the machine has room for them.
  const pool = new RunPool(isReal ? 1 : settings.jobs, 'inline', YOUNG_GENERATION_MB);
  interruption.onSignal = () => pool.stopAll();
  const durationMs = (flags.for ?? Infinity) / 1_000;
  const isOver = () =>
    interruption.signal !== undefined || performance.now() - startedAtMs > durationMs;
  const id = explorationId(loaded, settings, flags);

  const progress = new Progress();
  const runner = isReal
    ? new RealTrialRunner(pool, folder, maskOfFiles(loaded))
    : new TrialRunner(pool, folder);
  try {
    const scenarios = await scenariosOf(path, await filesToExplore(path, loaded, flags), runner);
    const listener = createListener(progress, flags, isReal);
    const explored = await explore(
      scenarios,
      runner,
      { ...settings, isOver, hasTimeLimit: flags.for !== undefined },
      listener,
    ).finally(() => progress.end());

    const { signal } = interruption;
    const hasUnacceptedFinding = explored.findings.some(({ accepted }) => accepted === undefined);
    const exploration = {
      path,
      cluster: (loaded.clusters[0] ?? loaded.scenarios[0]?.cluster)?.name,
      folder,
      seed,
      shard,
      id,
      interrupted: Boolean(signal),
      wallTimeMs: performance.now() - startedAtMs,
      ...(isReal && { hasRealProcesses: true }),
      ...explored,
      passed: explored.passed && !signal,
      ...redacted(explored, loaded),
    };
    await report(explorationDocument(exploration, maskOfFiles(loaded)));

    if (signal && !hasUnacceptedFinding) return SIGNAL_EXIT[signal];
    if (explored.findings.some(({ logsError }) => logsError !== undefined)) return USAGE_EXIT;
    return exploration.passed ? 0 : 1;
  } finally {
    pool.stopAll();
    await pool.close();
    if (runner instanceof RealTrialRunner) runner.close();
  }
}

function loadFile(
  path: string,
  flags: ExploreFlags,
  texts?: ReadonlyMap<string, string>,
): Promise<LoadedFiles> {
  return loadProject([path], { params: flags.param, software: flags.software, texts });
}

/** Storms run on the reduced form of an inline cluster, since that form is what a saved finding contains. */
async function filesToExplore(
  path: string,
  loaded: LoadedFiles,
  flags: ExploreFlags,
): Promise<LoadedFiles> {
  // Real processes need their real passwords.
  if (hasRealProcesses(loaded)) return loaded;

  const inline = redactSources(loaded, { only: loaded.scenarios.map(({ file }) => file) });
  return inline.isChanged ? requireNoProblems(await loadFile(path, flags, inline.files)) : loaded;
}

function findingsFolder({ out = 'findings' }: ExploreFlags): string {
  const path = displayPath(process.cwd(), out);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new QuorateError('command-line/unwritable', { path, why: 'it is not a directory' });
  return path;
}

function resolveSettings(loaded: LoadedFiles, flags: ExploreFlags): ExploreSettings {
  const sizes = [...loaded.registries.keys()].map(inlineSize);
  const maxJobs = MAX_STORMS_IN_FLIGHT;
  const jobs = hasRealProcesses(loaded)
    ? realJobs(flags)
    : (flags.jobs ?? defaultJobs({ sizes, maxJobs }));

  return {
    runs: flags.runs ?? (flags.for === undefined ? defaultRuns(loaded) : Infinity),
    seed: flags.seed ?? 1,
    shard: flags.shard,
    jobs: Math.min(maxJobs, jobs),
    isGuided: !flags.unguided,
    hasOpening: flags.opening ?? true,
    vary: flags.vary ?? false,
    isEnough: ({ accepted }) => flags.bail === true && accepted === undefined,
    verifiesDeterminism: flags.verifyDeterminism ?? false,
  };
}

/** Equal for all shards of one exploration. */
function explorationId(
  loaded: LoadedFiles,
  { seed, runs, isGuided, vary, hasOpening }: ExploreSettings,
  flags: ExploreFlags,
): string {
  const settings = [seed, runs, isGuided, vary, flags.param, flags.software];
  return new InputFingerprints().ofShards(loaded, hasOpening ? [...settings, 'opening'] : settings);
}

function createListener(
  progress: Progress,
  { verbose }: ExploreFlags,
  isReal: boolean,
): ExploreListener {
  return {
    onStorm(totals, number, trial) {
      if (verbose) progress.list(number, trial);
      progress.onStorm(totals);
    },
    onFailure: (number, title, draft) =>
      progress.onFailure(number, title, isReal ? draft : undefined),
    saveFile: saveFinding,
    removeFile: removeOutput,
  };
}

function commandsOf({ registries }: LoadedFiles): CommandProgram[] {
  return [...registries.keys()].flatMap(commandPrograms);
}

function hasRealProcesses(loaded: LoadedFiles): boolean {
  return commandsOf(loaded).length > 0;
}

/** If the commands may run, it also checks that this machine can isolate them, and unpacks their images. */
async function refusedCommands(
  loaded: LoadedFiles,
  flags: ExploreFlags,
  signal: AbortSignal,
): Promise<Problem[]> {
  const [program] = commandsOf(loaded);
  if (!program) return [];
  const { name, command } = program;
  if (flags.verifyDeterminism)
    return [problem('services/unsupported', { name, what: '`--verify-determinism`' }, command.at)];
  if (!mayRunCommands(flags)) return [problem('services/not-allowed', { name }, command.at)];

  const { checkIsolationOfStorms } = await import('../../check-isolation.ts');
  const clusters = [...loaded.registries.keys()];
  const cluster = clusters.find((candidate) => commandPrograms(candidate).length > 0)!;
  const nemeses = loaded.scenarios.map(({ nemesis }) => nemesis);
  const obstacles = await checkIsolationOfStorms(cluster, nemeses);
  return obstacles.length > 0 ? obstacles : prepareImages(clusters, signal);
}

function defaultRuns(loaded: LoadedFiles): number {
  if (hasRealProcesses(loaded)) return DEFAULT_RUNS.real;
  return DEFAULT_RUNS[hasOwnRoles(loaded) ? 'own' : 'builtIn'];
}

function hasOwnRoles({ registries }: LoadedFiles): boolean {
  const roles = [...registries.values()].flatMap((registry) => [...registry.roles.values()]);
  return roles.some(({ plugin }) => isUsersPlugin(plugin));
}

/** Returns the scenarios to explore. A cluster file is treated as a scenario without steps. */
async function scenariosOf(
  path: string,
  loaded: LoadedFiles,
  runner: TrialRunner,
): Promise<LoadedScenario[]> {
  const [cluster] = loaded.clusters;
  const fileCount = loaded.clusters.length + new Set(loaded.scenarios.map(({ file }) => file)).size;
  if (fileCount !== 1) throw new QuorateError('explore/not-one-file', { path });

  const text =
    cluster &&
    JSON.stringify({ cluster: portablePath(runner.directory, cluster.file), timeline: [] });
  const files = text ? await runner.read([['(cluster).yaml', text]], cluster.software) : loaded;

  return files.loaded.flatMap((item) =>
    'cluster' in item ? [{ ...item, model: { ...item.model, file: path } }] : [],
  );
}

/** Redacts secrets from the findings, since log lines can quote the user's files. */
function redacted({ findings, otherHarms }: ExploreResult, loaded: LoadedFiles) {
  if (findings.length === 0 && !otherHarms) return {};

  const mask = maskOfFiles(loaded);
  const { redact } = redactSources(loaded, { mask });
  const redactHarm = <H extends Harm>(harm: H): H => ({
    ...harm,
    text: redact([harm.text]).join(' '),
  });

  return {
    findings: mask.inData(findings).map((finding, index) => ({
      ...finding,
      // Leave the scenario unmasked, since it must still reproduce the failure.
      scenario: findings[index]!.scenario,
      reasons: redact(finding.reasons),
      harms: finding.harms?.map(redactHarm),
    })),
    otherHarms: mask.inData(otherHarms)?.map(redactHarm),
  };
}
