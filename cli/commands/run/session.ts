/** Executes the selected runs in the pool, and passes their results to the reporters in order. */

import { nameFlags, type PlannedRun, scenarioRef } from '../../../core/runner/planned-run.ts';
import { placeOfRun, SuiteJudge } from '../../../core/runner/verdict/verdict.ts';
import { OrderedScheduler } from '../../../features/run/pool/ordered-scheduler.ts';
import type { RunInfo, RunSummary, ScenarioReport } from '../../../report/reporter.ts';
import { type ExecutedRun, executeRun, type RunSession, withCommands } from './execute-run.ts';
import { withRetries } from './retry-stalled.ts';
import { RunNotices } from './run-notices.ts';
import { countRealRuns, jobsFor, spareJobsFor } from './settings.ts';
import { SpareThreads } from './spare-threads.ts';

/** How often to ask whether the machine has room for another real run. */
const ADMISSION_POLL_MS = 250;

export type ExecutedRuns = Pick<RunSummary, 'scenarios' | 'notRun'>;

export async function executeRuns(
  runs: readonly PlannedRun[],
  info: RunInfo,
  session: RunSession,
): Promise<ExecutedRuns> {
  const { reporter, progress, settings, interruption, pool, experiments, updates } = session;
  const shouldBail = ({ passed, interrupted }: ScenarioReport) =>
    settings.bail && !passed && !interrupted;
  const jobs = jobsFor(runs, settings);
  pool.growTo(jobs);
  const spareThreads = new SpareThreads(
    pool,
    Math.min(jobs, runs.length),
    spareJobsFor(runs, settings),
  );
  await progress?.expect(runs);
  await reporter.emit('onRunStart', info);

  using sideBySide = await openSideBySide(runs, session);
  const notices = new RunNotices(progress, reporter.mask);
  const failures = new EarlyFailures();
  const scheduler = new OrderedScheduler<ExecutedRun>({
    count: interruption.signal ? 0 : runs.length,
    jobs: sideBySide?.jobs ?? jobs,
    isReady: (index) => sideBySide?.isReady(runs[index]!) ?? true,
    begin(index, hooks) {
      const planned = runs[index]!;
      const onFailure = (report: ScenarioReport) => failures.add(index, report);
      const execute = () =>
        executeRun(planned, { ...session, spareThreads, notices }, hooks, onFailure);
      const discard = (attempt: ExecutedRun, why: string) =>
        completeKeptRun(attempt, planned, info, session, why);
      // What the user has typed cannot be repeated.
      if (session.interactiveRun) return execute();

      const attempts = { execute, discard };
      return sideBySide?.run(planned, attempts) ?? withRetries(attempts, settings);
    },
    isLast: ({ report }) => shouldBail(report),
  });
  using _admissions = sideBySide && setInterval(() => scheduler.fill(), ADMISSION_POLL_MS);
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
    notices.follow(planned);

    // If a replay delays the report of a failed run, tell the reporters about it now. The result is undefined if
    // the final report comes first.
    const earlyFailure = await Promise.race([failures.of(at), task.report.then(() => undefined)]);
    if (earlyFailure) await reporter.emit('onScenarioRepeat', earlyFailure);

    const executed = await task.report;
    const rules = { isStrict: settings.isStrict, seeds: planned.sweep ?? settings.sweep };
    const unjudged = updates?.take(executed.report, planned.scenario) ?? executed.report;
    const judged = judge.judge(unjudged, placeOfRun(runs, at, rules));
    let report = judged.failure?.replay ? judged : withCommands(judged, planned, session);
    if (experiments?.isDue(planned, report)) {
      if (!earlyFailure) await reporter.emit('onScenarioRepeat', report);
      report = await experiments.explain(planned, report, jobs);
    }

    report = await completeKeptRun({ ...executed, report }, planned, info, session);
    reports.push(report);
    await reporter.emit('onScenarioEnd', report, executed.chart);
    if (shouldBail(report)) break;
  }

  // `--bail` may have stopped at a failure that only the judge sees, such as a strict one.
  const unreported = scheduler.abortRest();
  // Real processes and their files must be gone before their threads are.
  for (const [at, { report }] of sideBySide ? unreported : [])
    await completeKeptRun(await report, runs[at]!, info, session, 'an earlier run has failed');

  progress?.close();
  return { scenarios: reports, notRun: runs.slice(reports.length).map(scenarioRef) };
}

/** Undefined unless several real runs could overlap. */
async function openSideBySide(runs: readonly PlannedRun[], { pool, settings }: RunSession) {
  if (countRealRuns(runs) < 2 || settings.jobs === 1) return undefined;
  const { SideBySide } = await import('./side-by-side.ts');
  return new SideBySide(pool, settings);
}

/** @param doubt why the run's verdict does not count, if it does not */
async function completeKeptRun(
  { report, chart }: ExecutedRun,
  planned: PlannedRun,
  { settings }: RunInfo,
  { reporter, loadAlone }: RunSession,
  doubt?: string,
): Promise<ScenarioReport> {
  if (report.realProcesses?.logs === undefined) return report;

  const { completeFolder } = await import('../../../features/services/run-folder/complete.ts');
  const { scenario, seed, cut } = planned;
  return completeFolder({
    report,
    chart,
    scenario,
    mask: reporter.mask,
    loadFiles: () => loadAlone!(scenario.file),
    flags: ['--seed', String(seed), ...nameFlags(planned), ...planned.flags],
    lastLine: cut?.line,
    settings,
    doubt,
  });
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
