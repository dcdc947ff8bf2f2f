/** Executes one planned run, with its replays. `SuiteJudge` gives the final verdict afterwards, in the order of the runs. */

import type { RunChart } from '../../../core/result/chart.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import {
  commandForFailure,
  nameFlags,
  type PlannedRun,
  scenarioRef,
  whyOffer,
} from '../../../core/runner/planned-run.ts';
import { isExplainedSeed } from '../../../core/runner/verdict/decisive-syncs.ts';
import {
  preparedForVerdict,
  settleNotes,
  skippedResult,
} from '../../../core/runner/verdict/verdict.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { CustomRunner } from '../../../features/run/custom-runner.ts';
import type { TaskHooks } from '../../../features/run/pool/ordered-scheduler.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { commandsRunner } from '../../../features/services/runner.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import type { ReporterGroup } from '../../output/reporters.ts';
import type { SignalHandler } from '../../signal-handler.ts';
import type { InteractiveRun } from './interactive-run.ts';
import { withLaterOutcome } from './later.ts';
import type { ProgressLine } from './progress.ts';
import type { TranscriptUpdates } from './rewrite.ts';
import type { RunNotices } from './run-notices.ts';
import { executorOf, type RunSettings } from './settings.ts';
import type { SpareThreads } from './spare-threads.ts';
import type { Experiments } from './why.ts';

export interface RunSession {
  readonly settings: RunSettings;
  readonly real?: CustomRunner | undefined;
  readonly reporter: ReporterGroup;
  readonly progress?: ProgressLine | undefined;
  readonly pool: RunPool;
  readonly spareThreads?: SpareThreads | undefined;
  readonly notices?: RunNotices | undefined;
  /** Unset for a recording, which has no files and starts no real process. */
  readonly loadAlone?: (file: string) => Promise<LoadedFiles>;
  readonly interruption: SignalHandler;
  readonly interactiveRun?: InteractiveRun | undefined;
  readonly experiments?: Experiments | undefined;
  readonly updates?: TranscriptUpdates | undefined;
}

export interface ExecutedRun {
  readonly report: ScenarioReport;
  readonly chart?: RunChart | undefined;
}

/** `onFailure` gets a failure early, if a replay is about to delay the report. */
export async function executeRun(
  planned: PlannedRun,
  session: RunSession,
  hooks: TaskHooks,
  onFailure: (report: ScenarioReport) => void,
): Promise<ExecutedRun> {
  const { pool, progress, settings, interactiveRun, spareThreads } = session;
  const { scenario, seed, cut, recording, sweep = settings.sweep } = planned;
  if (scenario.skip !== undefined)
    return { report: skippedResult(scenario, { seed, executor: executorOf(scenario, settings) }) };
  const isSweep = sweep.length > 1;
  const isReplayable = !interactiveRun && !runnerFor(planned, session) && !recording;

  progress?.begin(planned);
  const request = requestFor(planned, session, hooks);
  const onRepeat = (failed: ScenarioResult) => onFailure(withCommands(failed, planned, session));
  const looksFurther = isReplayable && !isSweep;
  // A different trace on another executor would replace the failure.
  const onFailedCheck = looksFurther && !settings.verifyDeterminism ? onRepeat : undefined;
  const { result, chart } = await (interactiveRun ?? pool).run({ ...request, onFailedCheck });
  session.notices?.end(planned);
  const verified = await verifyTrace(result, planned, request, session);
  const explained = looksFurther
    ? await withLaterOutcome(verified, request, pool, onRepeat)
    : verified;
  const settlingFromMs = performance.now();
  const judged = await settleNotes(explained, scenario, {
    isStrict: settings.isStrict,
    isSweep,
    isPartial: cut !== undefined,
    isInTest: recording !== undefined,
    isExplained: isExplainedSeed(seed, sweep),
    listsWatches: settings.verbose,
    replay: isReplayable ? (replay) => pool.replay({ ...request, scenario }, replay) : undefined,
    runAll: spareThreads && ((tasks) => spareThreads.runAll(tasks)),
  });
  progress?.end(planned);

  // The times of replays that ran side by side do not add up.
  const elapsedMs = explained.wallTimeMs + performance.now() - settlingFromMs;
  const wallTimeMs = Math.min(judged.wallTimeMs, elapsedMs);
  const report = withCommands({ ...judged, wallTimeMs }, planned, session);
  return { report: { ...report, cut, ...sweepFields(planned, judged) }, chart };
}

/** What the checks over all seeds need to know. They may run on another machine, in `merge-reports`. */
function sweepFields(
  planned: PlannedRun,
  { sightings }: ScenarioResult,
): Pick<ScenarioReport, 'seedLimits' | 'replayFlags'> {
  const { seedLimits } = planned.scenario;
  const hasSweepChecks = seedLimits.length > 0 || sightings.length > 0;
  const replayFlags = [...nameFlags(planned), ...planned.flags];
  return {
    ...(seedLimits.length > 0 && { seedLimits }),
    ...(hasSweepChecks && replayFlags.length > 0 && { replayFlags }),
  };
}

/** Returns the runner for real software or real processes. Undefined for a simulation, the only replayable kind. */
function runnerFor(
  { scenario, recording }: PlannedRun,
  { real, settings: { keepLogs }, reporter, interactiveRun }: RunSession,
): CustomRunner | undefined {
  // A recording bypasses `checkCommands`, so never start its commands. Leave it to the simulator, which rejects them.
  const hasCommands = !recording && commandPrograms(scenario.cluster).length > 0;
  return hasCommands
    ? commandsRunner(reporter.mask, { keepLogs, live: interactiveRun?.live })
    : real;
}

function requestFor(
  planned: PlannedRun,
  session: RunSession,
  { signal, onStep }: TaskHooks,
): RunRequest {
  const { progress, settings, reporter } = session;
  const { traceFile, verifyDeterminism, update, timeoutMs } = settings;
  const { scenario, seed, recording, sweep = settings.sweep } = planned;
  const ref = scenarioRef(planned);
  const isCell = Object.keys(scenario.cell).length > 0;
  const keepsPage = settings.keepLogs !== undefined && commandPrograms(scenario.cluster).length > 0;
  const collectsWaits = isCell || sweep.length === 1 || (sweep.length === 0 && settings.verbose);

  return {
    scenario: preparedForVerdict(scenario, settings.isStrict),
    options: {
      seed,
      ofSweep: sweep.length > 1,
      update,
      executor: verifyDeterminism ? 'threads' : executorOf(scenario, settings),
      runner: runnerFor(planned, session),
      collect: {
        trace: traceFile !== undefined,
        chart: reporter.wantsCharts || keepsPage,
        waits: collectsWaits,
        aborts: isCell,
      },
      outside: recording?.peers,
    },
    traceFile: traceFile?.replaceAll('{seed}', String(seed)),
    traceSecrets: reporter.mask.spellings,
    timeoutMs,
    signal,
    onStep,
    onNotice: (notice) => session.notices?.add(planned, notice),
    onProgress(timeMs, title) {
      progress?.update(planned, timeMs, reporter.mask.inData(title));
      reporter.notify('onProgress', timeMs, title, ref);
    },
  };
}

/** Compares the trace with that of the recording under `--replay`, and of other executors under `--verify-determinism`. */
async function verifyTrace(
  result: ScenarioResult,
  planned: PlannedRun,
  { scenario }: RunRequest,
  { settings, pool, interruption }: RunSession,
): Promise<ScenarioResult> {
  const isFullReplay = planned.recording && !interruption.signal;
  const replayed = isFullReplay
    ? (await import('./replayed.ts')).compareWithRecording(planned, result)
    : result;
  if (!settings.verifyDeterminism) return replayed;
  const { verifyDeterminism } = await import('./determinism.ts');
  return verifyDeterminism({ ...planned, scenario }, replayed, pool);
}

/** Adds to a failure the commands that repeat it and find its cause. */
export function withCommands(
  report: ScenarioReport,
  planned: PlannedRun,
  session: RunSession,
): ScenarioReport {
  const { failure } = report;
  if (!failure) return report;
  const replay = commandForFailure(planned, failure);
  const offersWhy = !session.experiments && !runnerFor(planned, session) && !session.interactiveRun;
  return {
    ...report,
    failure: { ...failure, replay, ...(offersWhy && whyOffer(planned, failure)) },
  };
}
