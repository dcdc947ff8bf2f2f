/** Executes the selected runs in the pool, and passes their results to the reporters in order. */

import type { RunInfo, RunSummary, ScenarioReport } from '../../../core/report/reporter.ts';
import { OrderedScheduler, type TaskHooks } from '../../../core/runner/pool/ordered-scheduler.ts';
import {
  type PlannedRun,
  replayCommand,
  scenarioRef,
  whyOffer,
} from '../../../core/runner/pool/planned-run.ts';
import type { RunPool } from '../../../core/runner/pool/run-pool.ts';
import type { CustomRunner } from '../../../core/runner/pool/run-worker.ts';
import { HARM_PENDING } from '../../../core/runner/verdict/pending-jobs.ts';
import {
  judgeRun,
  preparedForLevel,
  SuiteJudge,
  skippedResult,
} from '../../../core/runner/verdict/verdict.ts';
import type { RunChart } from '../../../core/scenario/chart.ts';
import type { ReporterGroup } from '../../output/reporters.ts';
import type { SignalHandler } from '../../signal-handler.ts';
import type { InteractiveRun } from './interactive-run.ts';
import { withLaterOutcome } from './later.ts';
import type { ProgressLine } from './progress.ts';
import { executorOf, jobsFor, type RunSettings } from './settings.ts';
import type { Experiments } from './why.ts';

export interface RunSession {
  readonly settings: RunSettings;
  readonly real?: CustomRunner | undefined;
  readonly reporter: ReporterGroup;
  readonly progress?: ProgressLine | undefined;
  readonly pool: RunPool;
  readonly interruption: SignalHandler;
  readonly interactiveRun?: InteractiveRun | undefined;
  readonly experiments?: Experiments | undefined;
}

/** Executes all runs, and returns their part of the summary. */
export async function executeRuns(
  runs: readonly PlannedRun[],
  info: RunInfo,
  session: RunSession,
): Promise<Pick<RunSummary, 'scenarios' | 'notRun'>> {
  const { reporter, progress, settings, interruption, pool, experiments } = session;
  const shouldBail = ({ passed, interrupted }: ScenarioReport) =>
    settings.bail && !passed && !interrupted;
  const jobs = jobsFor(runs, settings);
  pool.growTo(jobs);
  await progress?.expect(runs);
  await reporter.emit('onRunStart', info);
  const failures = new EarlyFailures();
  const scheduler = new OrderedScheduler<Executed>({
    count: interruption.signal ? 0 : runs.length,
    jobs,
    begin: (index, hooks) =>
      execute(runs[index]!, session, hooks, (report) => failures.add(index, report)),
    isLast: ({ report }) => shouldBail(report),
  });
  interruption.onSignal = () => {
    scheduler.close();
    session.interactiveRun?.leave();
    experiments?.stop();
    pool.stopAll();
  };
  const reports: ScenarioReport[] = [];
  const judge = new SuiteJudge(info.shard !== undefined);
  for (const [at, planned] of runs.entries()) {
    const task = scheduler.take(at);
    if (!task) break;
    const ref = scenarioRef(planned);
    await reporter.emit('onScenarioStart', ref);
    task.follow((step) => reporter.notify('onStep', step, ref));
    const failed = await Promise.race([failures.of(at), task.report.then(() => undefined)]);
    if (failed) await reporter.emit('onScenarioRepeat', failed);
    const executed = await task.report;
    const next = runs[at + 1]?.scenario;
    const judged = judge.judge(executed.report, {
      strictLevel: settings.strictLevel,
      seeds: planned.sweep ?? settings.sweep,
      isLastSeed: next !== planned.scenario,
      isLastOfFile: next?.file !== planned.scenario.file,
    });
    let report = judged.failure?.replay ? judged : withCommands(judged, planned, session);
    if (experiments?.isDue(planned, report)) {
      if (!failed) await reporter.emit('onScenarioRepeat', report);
      report = await experiments.explain(planned, report);
    }
    reports.push(report);
    await reporter.emit('onScenarioEnd', report, executed.chart);
    if (shouldBail(report)) break;
  }
  // `--bail` may have stopped at a failure that only the judge sees, such as a strict one.
  scheduler.close();
  progress?.close();
  return { scenarios: reports, notRun: runs.slice(reports.length).map(scenarioRef) };
}

/** Failures that are known while their task still runs, by the index of the run. */
class EarlyFailures {
  private readonly known = new Map<number, ScenarioReport>();
  private awaited: { index: number; resolve: (report: ScenarioReport) => void } | undefined;

  add(index: number, report: ScenarioReport): void {
    if (this.awaited?.index === index) this.awaited.resolve(report);
    else this.known.set(index, report);
  }

  /** Never resolves if the run has no such failure. */
  of(index: number): Promise<ScenarioReport> {
    return new Promise((resolve) => {
      const report = this.known.get(index);
      if (report) resolve(report);
      else this.awaited = { index, resolve };
    });
  }
}

interface Executed {
  readonly report: ScenarioReport;
  readonly chart?: RunChart | undefined;
}

async function execute(
  planned: PlannedRun,
  session: RunSession,
  hooks: TaskHooks,
  onFailure: (report: ScenarioReport) => void,
): Promise<Executed> {
  const { pool, progress, settings, real, reporter, interactiveRun } = session;
  const ref = scenarioRef(planned);
  const { traceFile, verifyDeterminism, update, timeoutMs } = settings;
  const { scenario, seed, cut, recording, sweep = settings.sweep } = planned;
  const executor = executorOf(scenario, settings);
  if (scenario.skip !== undefined) {
    return { report: skippedResult(scenario, { seed, executor }) };
  }
  progress?.begin(planned);
  const isCell = Object.keys(scenario.cell).length > 0;
  const request = {
    scenario: preparedForLevel(scenario, settings.strictLevel),
    options: {
      seed,
      ofSweep: sweep.length > 1,
      update,
      executor: verifyDeterminism ? 'threads' : executor,
      runner: real,
      collect: {
        trace: traceFile !== undefined,
        chart: reporter.wantsCharts,
        waits: isCell || sweep.length === 1 || (sweep.length === 0 && settings.verbose),
        aborts: isCell,
      },
      outside: recording && { inputs: recording.inputs, neighbours: recording.neighbours },
    },
    traceFile: traceFile?.replaceAll('{seed}', String(seed)),
    traceSecrets: reporter.mask.secrets,
    timeoutMs,
    signal: hooks.signal,
    onStep: hooks.onStep,
    onProgress: (timeMs: number, title: string) => {
      progress?.update(planned, timeMs, reporter.mask.inData(title));
      reporter.notify('onProgress', timeMs, title, ref);
    },
  };
  const { result, chart } = await (interactiveRun ?? pool).run(request);
  const isFullReplay = recording && !session.interruption.signal;
  const replayed = isFullReplay
    ? (await import('./replayed.ts')).compareWithRecording(planned, result)
    : result;
  const verified = verifyDeterminism
    ? await (await import('./determinism.ts')).verifyDeterminism(
        { ...planned, scenario: request.scenario },
        replayed,
        pool,
      )
    : replayed;
  const isRepeatable = !interactiveRun && !real && !recording;
  const onRepeat = () => onFailure(withCommands(verified, planned, session));
  const explained =
    isRepeatable && sweep.length < 2
      ? await withLaterOutcome(verified, request, pool, onRepeat)
      : verified;
  const judged = await judgeRun(explained, scenario, {
    strictLevel: settings.strictLevel,
    isSweep: sweep.length > 1,
    isPartial: cut !== undefined,
    replay: isRepeatable ? (replay) => pool.replay({ ...request, scenario }, replay) : undefined,
  });
  progress?.end(planned);
  const { seedLimits } = scenario;
  const noted = withCommands(judged, planned, session);
  return { report: { ...noted, cut, ...(seedLimits.length > 0 && { seedLimits }) }, chart };
}

/** Adds to a failure the commands that repeat it and find its cause. */
function withCommands(
  report: ScenarioReport,
  planned: PlannedRun,
  session: RunSession,
): ScenarioReport {
  const { failure } = report;
  if (!failure) return report;
  // Only the end of the whole timeline shows that a job is still pending.
  const replay = replayCommand(
    planned,
    failure.by === HARM_PENDING ? planned.scenario.at : failure.at,
  );
  const offersWhy = !session.experiments && !session.real && !session.interactiveRun;
  return {
    ...report,
    failure: { ...failure, replay, ...(offersWhy && whyOffer(planned, failure)) },
  };
}
