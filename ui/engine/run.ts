/** Runs a scenario to its verdict, as `quorate run` does, and collects its chart and text report. */

import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import { memoize } from '../../core/base/util/maps.ts';
import type { CallLog } from '../../core/result/call-log.ts';
import type { RunChart } from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { SimulationOptions } from '../../core/runner/options.ts';
import { SILENT } from '../../core/runner/plugin-console.ts';
import { type Replayer, replayOptions } from '../../core/runner/replay/replay.ts';
import { isExplainedSeed } from '../../core/runner/verdict/decisive-syncs.ts';
import {
  conclude,
  preparedForVerdict,
  settleNotes,
  skippedResult,
} from '../../core/runner/verdict/verdict.ts';
import { BLANK_CHART } from '../../core/scenario/blank.ts';
import { type DecidingSettings, isSweep } from '../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { TraceReader } from '../../core/trace/trace-reader.ts';
import { maskOfFiles } from '../../report/redaction/secret-mask.ts';
import type { ScenarioReport } from '../../report/reporter.ts';
import { maskCalls, NO_CALLS } from './calls.ts';
import { isScenario, type LoadedModel } from './open-files.ts';
import type { RunProgress, RunRequest } from './protocol.ts';
import { renderRunReport } from './report-text.ts';
import { runInline } from './run-inline.ts';
import { plannedSeeds, Suite, type SuiteRun } from './suite.ts';

export interface FinishedRun {
  /** Undefined if the scenario is skipped. */
  readonly reader: TraceReader | undefined;
  readonly result: ScenarioResult;
  readonly chart: RunChart;
  readCalls(): CallLog;
  readonly text: string;
}

export interface RunWatcher {
  readonly current: { readonly stopped: boolean };
  readonly progress: (progress: RunProgress) => void;
}

/** The minimum wall-clock time between two progress updates. */
const PROGRESS_EVERY_MS = 50;

/** Caches a scenario's finished runs by seed, so that judging the last run of a file need not repeat the others. */
const settledRuns = memoize((_: ScenarioModel) => new Map<number, ScenarioReport>());

export async function runAndCollect(
  { files, model }: LoadedModel,
  request: RunRequest,
  watcher: RunWatcher,
): Promise<FinishedRun> {
  if (!isScenario(model)) {
    throw new TranslatableError(
      msg`[no-scenario-to-run] there is no scenario ${request.scenario} to run`,
    );
  }

  const { seed = plannedSeeds(files, model)[0]!, longerWait, needsVerdict = true } = request;
  const isLenient = request.isLesson && !files.reported;
  const judgedFiles = isLenient
    ? { ...files, settings: { ...files.settings, isStrict: false } }
    : files;
  const suite = new Suite(judgedFiles, model, seed);
  const { run, settings } = suite;
  const runner = new SuiteRunner(settings, watcher);
  const {
    result,
    reader,
    calls = NO_CALLS,
  } = await runner.execute(run, {
    replays: longerWait ? [longerWait] : [],
    collect: {
      timeouts: longerWait !== undefined,
      waits: true,
      calls: { withValues: true },
      aborts: Object.keys(model.cell).length > 0,
    },
  });

  const judged = needsVerdict
    ? await suite.judge(await runner.settle(run, result), (other) => runner.reportOf(other))
    : result;
  // The user has not lowered the bar for a lesson, so its verdict does not say "not strict".
  const shown: ScenarioReport = isLenient ? { ...judged, isStrict: undefined } : judged;
  const report = await renderRunReport(files.loaded, run, settings, shown);
  const readCalls = () => maskCalls(calls, maskOfFiles(files.loaded));
  return { ...report, reader, readCalls, chart: reader?.chart() ?? BLANK_CHART };
}

class SuiteRunner {
  constructor(
    private readonly settings: DecidingSettings,
    private readonly watcher: RunWatcher,
  ) {}

  async execute(
    { scenario, seed }: SuiteRun,
    options: Partial<SimulationOptions>,
  ): Promise<{ result: ScenarioResult; reader?: TraceReader; calls?: CallLog }> {
    if (scenario.skip !== undefined)
      return { result: skippedResult(scenario, { seed, executor: 'inline' }) };
    const prepared = preparedForVerdict(scenario, this.settings.isStrict);
    const ofSweep = isSweep(this.settings);
    return runInline(prepared, { ...this.hooksFor(scenario), ...options, seed, ofSweep });
  }

  async settle(run: SuiteRun, result: ScenarioResult): Promise<ScenarioReport> {
    const { scenario, seed, cut } = run;
    const { settings, watcher } = this;
    if (result.skipped !== undefined) return result;

    const replay: Replayer = async (request) => {
      const options = { ...this.hooksFor(scenario), ...replayOptions(seed, request) };
      return (await runInline(scenario, options)).result;
    };

    const settled = await settleNotes(result, scenario, {
      isStrict: settings.isStrict,
      isSweep: isSweep(settings),
      isPartial: cut !== undefined,
      isExplained: isExplainedSeed(seed, settings.seeds),
      replay,
    });

    // A replay that was stopped has confirmed nothing.
    if (watcher.current.stopped) return conclude(settled, { interrupted: true });
    const report = { ...settled, cut, seedLimits: scenario.seedLimits };
    // Cache the report without its steps, which take most of the memory and are not needed for later verdicts.
    settledRuns(run.whole).set(seed, { ...report, steps: [] });
    return report;
  }

  async reportOf(run: SuiteRun): Promise<ScenarioReport> {
    const cached = settledRuns(run.whole).get(run.seed);
    return cached ?? this.settle(run, (await this.execute(run, SILENT)).result);
  }

  private hooksFor(
    scenario: ScenarioModel,
  ): Pick<SimulationOptions, 'interrupted' | 'onStep' | 'onProgress'> {
    const { current, progress } = this.watcher;
    const stepCount = scenario.setup.length + scenario.timeline.length;

    let finishedSteps = 0;
    let reportedAt = performance.now();
    return {
      interrupted: () => current.stopped,
      onStep: ({ path, setup }) => {
        // Counts only top-level steps. Setup steps are nested one level deeper, with paths such as `0.1`.
        if (path.split('.').length === (setup ? 2 : 1)) finishedSteps++;
      },
      onProgress: (time, title) => {
        const now = performance.now();
        if (now - reportedAt < PROGRESS_EVERY_MS) return;
        reportedAt = now;
        progress({
          timeMs: time / 1_000,
          step: title,
          share: Math.min(1, finishedSteps / (stepCount + 1)),
        });
      },
    };
  }
}
