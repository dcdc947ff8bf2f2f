/**
 * Runs scenarios for tests. By default all hosts run in the test's thread, so breakpoints work and
 * plugins can be objects. Such runs execute one after another, because they share the event loop.
 * With `threads`, every host has its own thread, which ends with the run.
 */

import { setMaxListeners } from 'node:events';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { TraceEvent } from '../../core/plugin/declarations/define.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { StepResult } from '../../core/result/step.ts';
import { abortedResult } from '../../core/runner/aborted-run.ts';
import type { RunOptions } from '../../core/runner/options.ts';
import { withSeeds } from '../../core/runner/planned-run.ts';
import { placeOfRun, SuiteJudge, skippedResult } from '../../core/runner/verdict/verdict.ts';
import {
  type DecidingSettings,
  isSweep,
  loadSettingsOf,
} from '../../core/scenario/deciding-settings.ts';
import type { LoadedFiles } from '../../core/scenario/load-files.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import { keepingEnvironment } from '../../core/workers/process-globals.ts';
import type { ScenarioReport } from '../../report/reporter.ts';
import { prepareWidths } from '../../report/text/width.ts';
import { loadProject } from '../project/load-project.ts';
import { RunDeadline } from '../run/pool/deadline.ts';
import { watchdogSeconds } from '../run/pool/thread-limits.ts';
import { Watchdog } from '../run/pool/watchdog.ts';
import { type RunReport, runScenario } from '../run/run.ts';
import { runWithCommands } from '../services/run.ts';
import { outsideSecrets } from '../services/secrets/output-secrets.ts';
import { type GivenPlugin, GivenPlugins } from './object-plugins.ts';
import { checkOptions, type SharedOptions, stringifyParams } from './options.ts';
import {
  invalidScenarioError,
  noteSharedMemory,
  WrongScenario,
  warnOfMistakes,
} from './problems.ts';
import type { RunVariant } from './repeats.ts';
import { PlayedRun } from './run.ts';
import { resolveSettings } from './settings.ts';
import { runAndSettle } from './settled-run.ts';
import { INLINE_NAME, readSource, type ScenarioSource } from './source.ts';

/** The options of `play` and `playAll`. */
export interface PlayOptions<P extends readonly GivenPlugin[] = readonly []> extends SharedOptions {
  /**
   * Factories of additional plugins, such as `[() => makeStub()]`. They replace the cluster's plugins of the same name.
   * Each simulation gets a new instance, and the last one sees exactly the reported run.
   */
  readonly plugins?: P;
  /** The cluster, if the scenario names none: a path, or the content of a cluster file. */
  readonly cluster?: string | Readonly<Record<string, unknown>>;
  /** `inline`: in this thread. `threads`: one thread per host; plugins must then be files. */
  readonly executor?: 'inline' | 'threads';
  /** The name of the scenario, if the file has several. */
  readonly name?: string;
  /** How long a running cluster idles before the timeline, such as `5m` or `1m..10m`, as `--uptime` does. */
  readonly uptime?: string;
  /** The wall-clock time limit of each run. It cannot interrupt an infinite loop on the test's own thread. */
  readonly timeoutMs?: number;
  /** `false` keeps notes from deciding the verdict, as `--no-strict` does. */
  readonly strict?: boolean;
  /** The same as `strict: true`. */
  readonly strictLevel?: number;
  /**
   * The project's configuration file: its path, `true` for the nearest one from `folder`, or `false` for none. Other
   * options override it. Default: the nearest one, unless it has `applyToPlay: false`. For a scenario that is written in
   * the test, or that gets its `cluster` or `plugins` from it, the default is `false`.
   */
  readonly config?: string | boolean;
  /** Lets [programs with a `command`](docs/services.md) run as real processes on this machine. */
  readonly allowCommands?: boolean;
}

const OPTIONS: Readonly<Record<keyof PlayOptions, true>> = {
  seed: true,
  plugins: true,
  params: true,
  cluster: true,
  executor: true,
  folder: true,
  name: true,
  uptime: true,
  timeoutMs: true,
  strict: true,
  strictLevel: true,
  config: true,
  allowCommands: true,
};

/**
 * Runs one scenario. If the project sets `seeds`, it returns the first run that fails, or else the first run.
 * @throws WrongScenario if the input is invalid, or has several scenarios and `name` selects none
 */
export async function play<const P extends readonly GivenPlugin[] = readonly []>(
  source: ScenarioSource,
  options: PlayOptions<P> = {},
): Promise<PlayedRun<P>> {
  return keepingEnvironment(async () => {
    const loaded = await load(source, options);
    const [scenario, ...otherScenarios] = loaded.scenarios;
    if (otherScenarios.length > 0) {
      const names = formatList(loaded.scenarios.map(({ name }) => name));
      throw new WrongScenario(
        `the source has several scenarios; select one with \`name\`: ${names}`,
      );
    }
    return (await runAll([scenario!], loaded, options))[0]!;
  });
}

/**
 * Runs all scenarios of a source in order, for example the cells of a `matrix`.
 * @throws WrongScenario if the input is invalid
 */
export async function playAll<const P extends readonly GivenPlugin[] = readonly []>(
  source: ScenarioSource,
  options: PlayOptions<P> = {},
): Promise<PlayedRun<P>[]> {
  return keepingEnvironment(async () => {
    const loaded = await load(source, options);
    return runAll(loaded.scenarios, loaded, options);
  });
}

const SEVERITY = { pass: 0, unknown: 1, fail: 2 };

async function runAll<P extends readonly GivenPlugin[]>(
  scenarios: readonly ScenarioModel[],
  loaded: Loaded,
  options: PlayOptions<P>,
): Promise<PlayedRun<P>[]> {
  const suite = new SuiteJudge();
  const planned = withSeeds(scenarios, loaded.settings.seeds);

  const reportedRuns = new Map<ScenarioModel, PlayedRun<P>>();
  for (const [at, { scenario, seed }] of planned.entries()) {
    const place = placeOfRun(planned, at, loaded.settings);
    const run = await runOne(scenario, seed, loaded, options, (result) =>
      suite.judge(result, place),
    );
    const earlier = reportedRuns.get(scenario);
    if (!earlier || SEVERITY[run.verdict] > SEVERITY[earlier.verdict])
      reportedRuns.set(scenario, run);
  }

  return [...reportedRuns.values()];
}

interface Loaded extends Pick<LoadedFiles, 'scenarios' | 'sources' | 'registries' | 'warnings'> {
  readonly plugins: GivenPlugins;
  readonly settings: DecidingSettings;
  /** Whether the scenario is written in the test, and not in a file. */
  readonly isInTest: boolean;
}

async function load(
  source: ScenarioSource,
  options: PlayOptions<readonly GivenPlugin[]>,
): Promise<Loaded> {
  validateOptions(options);

  const { plugins: given = [], folder = process.cwd() } = options;
  const { name, text } = await readSource(source, options.cluster, folder);
  const plugins = new GivenPlugins(given);
  const isAsOnCommandLine = text === undefined && given.length === 0;
  const config = options.config ?? (isAsOnCommandLine ? undefined : false);
  const strict = options.strict ?? (options.strictLevel === undefined ? undefined : true);
  const settings = await resolveSettings({ ...options, strict }, config, folder);

  const texts = text === undefined ? undefined : new Map([[name, text]]);
  const { scenarios, problems, sources, registries, clusters, warnings } = await loadProject(
    [name],
    {
      cwd: folder,
      plugins: plugins.source(),
      texts,
      params: stringifyParams(options.params ?? {}),
      ...loadSettingsOf(settings),
    },
  );
  if (problems.length > 0) throw await invalidScenarioError(problems, sources);
  if (scenarios.length === 0 && clusters.length > 0) {
    throw new WrongScenario(`\`${name}\` is a cluster, not a scenario: it has no \`timeline:\``);
  }

  const selected = scenarios.filter(
    (scenario) => options.name === undefined || scenario.name === options.name,
  );
  const isInTest = name === INLINE_NAME;
  if (selected.length > 0)
    return { scenarios: selected, sources, registries, warnings, plugins, settings, isInTest };

  const names = formatList(scenarios.map((scenario) => scenario.name));
  throw new WrongScenario(`there is no scenario \`${options.name}\`; the scenarios are ${names}`);
}

function validateOptions(options: PlayOptions<readonly GivenPlugin[]>): void {
  checkOptions(options, OPTIONS);
  const { plugins: given = [], executor, timeoutMs = 1 } = options;
  if (typeof timeoutMs !== 'number' || !(timeoutMs > 0)) {
    throw new RangeError(`\`${timeoutMs}\` is not a valid timeoutMs; use a number above 0`);
  }

  if (executor === 'threads' && given.length > 0) {
    const why = 'plugin objects cannot be sent to other threads';
    throw new WrongScenario(
      `${why}; add the plugins to the cluster file, or use the executor \`inline\``,
    );
  }
}

/** Resolves when the most recently queued inline run has finished. Used to serialize inline runs. */
let lastInlineRun: Promise<unknown> = Promise.resolve();

function queueInlineRun<T>(start: () => Promise<T>): Promise<T> {
  const running = lastInlineRun.then(start);
  lastInlineRun = running.catch(() => {});
  return running;
}

async function runOne<P extends readonly GivenPlugin[]>(
  scenario: ScenarioModel,
  seed: number,
  { sources, registries, plugins, warnings, settings, isInTest }: Loaded,
  options: PlayOptions<P>,
  judge: (result: ScenarioReport) => ScenarioReport,
): Promise<PlayedRun<P>> {
  const { executor: requestedExecutor = 'inline' } = options;
  if (scenario.skip !== undefined) {
    const result = judge(skippedResult(scenario, { seed, executor: requestedExecutor }));
    return new PlayedRun<P>({ result, trace: [], kinds: [], readFile: () => undefined });
  }

  const [realProgram] = commandPrograms(scenario.cluster);
  if (realProgram && options.allowCommands !== true)
    throw new QuorateError('services/not-allowed', { name: realProgram.name });

  const executor = realProgram ? 'inline' : requestedExecutor;
  const registry = registries.get(scenario.cluster);

  const start = () =>
    runAndSettle({
      scenario,
      seed,
      settings,
      isInTest,
      plugins,
      // With `threads`, the user's code must stay out of the test's thread in replays too.
      run: (model, variant) =>
        runWithTimeout(model, { ...variant, seed, executor }, options.timeoutMs),
    });

  const running = executor === 'inline' ? queueInlineRun(start) : start();
  const { result: settled, trace, calls } = await running;

  const { seedLimits } = scenario;
  const result = judge({ ...settled, ...(isSweep(settings) && { seedLimits }) });
  await prepareWidths(JSON.stringify(result), ...sources.values());

  const events = registry?.events.keys() ?? [];
  const secretSources = result.realProcesses ? [outsideSecrets(scenario), result] : [];

  return new PlayedRun<P>({
    result: withReplayCall(result, seed),
    trace: toTraceEvents(trace, scenario),
    calls,
    kinds: [...events],
    warnings: [...warnings, ...warnOfMistakes(result)],
    notes: noteSharedMemory(plugins.definitions, scenario),
    inputs: [sources, scenario, ...secretSources],
    readFile: (file) => sources.get(file),
  });
}

/** Makes a failure show the call of `play` that repeats it. */
function withReplayCall(result: ScenarioReport, seed: number): ScenarioReport {
  const replay = result.failureOfSeeds ? 'play(…)' : `play(…, { seed: ${seed} })`;
  return { ...result, failure: result.failure && { ...result.failure, replay } };
}

async function runWithTimeout(
  scenario: ScenarioModel,
  options: RunVariant & Pick<RunOptions, 'seed' | 'executor'>,
  timeoutMs: number | undefined,
): Promise<RunReport> {
  const startedAt = performance.now();
  const steps: StepResult[] = [];
  const watchdog = new Watchdog(scenario, watchdogSeconds());

  // The watchdog can terminate only host threads, and must not mistake a breakpoint in the test's thread for a loop.
  if (options.executor !== 'threads') watchdog.stop();
  const { abort } = watchdog;
  // Lift the listener limit, because every host thread adds a listener to the signal.
  setMaxListeners(0, abort.signal);

  const deadline = new RunDeadline(timeoutMs, () => abort.abort());
  try {
    const run = commandPrograms(scenario.cluster).length > 0 ? runWithCommands : runScenario;
    const { result, trace, calls, clientObservations } = await run(scenario, {
      ...options,
      progressMemory: watchdog.board.shared,
      interrupted: () => deadline.error !== undefined,
      abort: abort.signal,
      onStep: (step) => void steps.push(step),
      onProgress: () => {},
    });
    return { result: deadline.applyTo(scenario, result), trace, calls, clientObservations };
  } catch (reason) {
    const error = watchdog.error ?? deadline.error;
    if (!error) throw reason;
    const times = { timeMs: steps.at(-1)?.endMs ?? 0, wallTimeMs: performance.now() - startedAt };
    return { result: abortedResult({ scenario, options, error, steps, ...times }), trace: [] };
  } finally {
    watchdog.stop();
    deadline.stop();
  }
}

/** Converts trace records to events with the names of hosts and programs. */
function toTraceEvents(trace: readonly TraceRecord[], { cluster }: ScenarioModel): TraceEvent[] {
  const hosts = ['the timeline', ...cluster.hosts.map(({ name }) => name)];
  const programs = new Map<string, string>();
  return trace.map(({ time, lane, sequence, pid, kind, data, cause }) => {
    const process = `${lane}/${pid}`;
    if (kind === 'process/started') programs.set(process, data.program);

    return {
      time,
      hostIndex: lane,
      host: hosts[lane]!,
      sequence,
      pid,
      process: programs.get(process) ?? '',
      kind,
      data,
      cause: cause && { hostIndex: cause.lane, sequence: cause.sequence },
    };
  });
}
