/**
 * Holds the state of the page: its files, the finished runs, and two engines, each in its own Web Worker. The first
 * runs the user's scenarios. The second grades exercises and replays copies of a run.
 *
 * The page identifies a scenario by its file and its index within that file. Each engine numbers scenarios in the order
 * in which it loads them, so a request must use the index that `infoOf` returns for that engine.
 */

import { proxy } from 'comlink';
import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { RunChart } from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { BLANK_CHART } from '../../core/scenario/blank.ts';
import type { DecidingSettings } from '../../core/scenario/deciding-settings.ts';
import type { EventRef } from '../../core/simulator/kernel/trace.ts';
import type { SecondRun } from '../../report/failure/second-run/plan.ts';
import { isRealRun } from '../../report/outcome.ts';
import type { Course, PageData, ScenarioLocation } from '../../report/web/embedded.ts';
import type {
  ChainLink,
  ChartEvent,
  EventQuery,
  Lab,
  LabEvent,
  LabRequest,
  LoadResult,
  Replay,
  ReplayRequest,
  RunCalls,
  RunProgress,
  RunRequest,
  ScenarioInfo,
  Verdict,
} from '../engine/protocol.ts';
import { EngineConnection } from './connect.ts';
import { findLessonByFile } from './course/lessons.ts';
import { type Run, worstFirst } from './finished-run.ts';
import { isSameRun, selectionOf } from './reported-runs.ts';
import { Store } from './store.ts';

export type ChartedRun = Run & { readonly chart: RunChart };

/** A file has errors, so it cannot run. */
export class FileProblems extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super(problems[0]!.message);
  }
}

export interface RunError extends ScenarioLocation {
  readonly error: Error;
}

export class Workspace {
  readonly files: Store<Readonly<Record<string, string>>>;
  readonly course: Store<Course | undefined>;
  readonly runs: Store<readonly Run[]>;
  /** The progress of the current run, if any. */
  readonly progress = new Store<RunProgress | undefined>(undefined);
  /** One error message for each file that could not be read. */
  readonly readErrors = new Store<readonly string[]>([]);
  /** Why runs of {@link runAll} have no new result. */
  readonly runErrors = new Store<readonly RunError[]>([]);
  readonly isRunningAll = new Store(false);
  readonly settings: Store<DecidingSettings | undefined>;
  /** Set if an engine has crashed or failed to start. */
  readonly engineError = new Store<string | undefined>(undefined);
  private readonly main: EngineConnection;
  /** A second engine for grading and replays, so that they do not block the user's own run. */
  private readonly background: EngineConnection;
  private readonly replays = new WeakMap<ScenarioResult, Promise<number>>();
  private isStopped = false;

  constructor(readonly embedded: PageData) {
    this.files = new Store(embedded.files);
    this.course = new Store(embedded.course);
    this.runs = new Store<readonly Run[]>(embedded.runs);
    const { files, folder, params, settings } = embedded;
    this.settings = new Store(settings);
    const options = { folder, params, settings, reported: selectionOf(embedded) };
    const onCrash = (message: string) => this.engineError.set(message);
    this.main = new EngineConnection(files, options, onCrash);
    this.background = new EngineConnection(files, options, onCrash);
  }

  get hasUserPlugins(): boolean {
    return Object.keys(this.embedded.pluginSources ?? {}).length > 0;
  }

  /** Replaces the files, after a change on disk or from a link, and discards all runs. */
  replace(
    files: Readonly<Record<string, string>>,
    problems: readonly string[] = [],
    settings = this.settings.value,
  ): void {
    this.main.replace(files, { settings, reported: undefined });
    this.background.replace(files, { settings, reported: undefined });
    this.settings.set(settings);
    this.runErrors.set([]);
    this.readErrors.set(problems);
    this.runs.set([]);
    this.files.set(files);
  }

  /** Loads and validates all files. */
  list(): Promise<LoadResult> {
    return this.main.read();
  }

  async infoOf({ file, index }: ScenarioLocation, connection = this.main): Promise<ScenarioInfo> {
    const isKnown = Object.hasOwn(this.files.value, file);
    const { scenarios = [], problems = [] } = isKnown ? await connection.read(file) : {};
    const info = scenarios[index];
    if (info) return info;
    throw problems.length > 0
      ? new FileProblems(problems)
      : new TranslatableError(msg`[no-scenario-in] there is no scenario in ${file}`);
  }

  /** Finds a scenario's run by seed. Without a seed, prefers a failed run. */
  runAt({ file, index }: ScenarioLocation, seed?: number): Run | undefined {
    const runs = this.runs.value.filter((run) => run.file === file && run.index === index);
    if (seed !== undefined) return runs.find((run) => run.seed === seed);
    return worstFirst(runs)[0];
  }

  /** Runs or replays a scenario to get its chart. Without `seed`, a scenario with no runs yet runs all its seeds. */
  async open(place: ScenarioLocation, seed?: number): Promise<void> {
    const { seeds } = await this.infoOf(place);
    if (seed === undefined && seeds.length > 1 && !this.runAt(place)) await this.runAll([place]);
    const storedRun = this.runAt(place, seed);
    if (!storedRun || storedRun.result.interrupted)
      return this.storeRerun(
        await this.runWithoutStoring(place, { seed: storedRun?.seed ?? seed }),
      );
    // A run that was skipped or aborted has no trace to compare a replay with.
    if (storedRun.result.traceHash === '') return this.store({ ...storedRun, chart: BLANK_CHART });
    await this.repeat(storedRun);
  }

  /** Replaces any earlier run with the same seed. @throws TranslatableError if that would contradict the report */
  private storeRerun(run: Run): void {
    const { file, index, seed, result } = run;
    const reported = this.embedded.runs.find(
      (candidate) =>
        candidate.file === file && candidate.index === index && candidate.seed === seed,
    )?.result;
    const hasReportedFiles = this.files.value === this.embedded.files;
    if (reported && !reported.interrupted && hasReportedFiles) {
      if (result.interrupted) return;
      if (reported.passed !== result.passed || !this.isSameRun(reported, result))
        throw this.replayError();
    }
    this.store(run);
  }

  private isSameRun(original: ScenarioResult, rerun: ScenarioResult): boolean {
    return isSameRun(original, rerun, this.embedded.isReduced === true);
  }

  private replayError(): TranslatableError {
    return new TranslatableError(
      this.embedded.isReduced
        ? msg`[needs-removed-values] This run cannot be replayed here, because it needs values that were removed from the files.`
        : msg`[other-trace] The replay differs from the run in the report.`,
    );
  }

  private store(run: Run): void {
    const old = this.runAt(run, run.seed);
    this.runs.update((runs) => (old ? runs.with(runs.indexOf(old), run) : [...runs, run]));
  }

  async runWithoutStoring(
    { file, index }: ScenarioLocation,
    options: Omit<RunRequest, 'scenario'>,
  ): Promise<Run> {
    const info = await this.infoOf({ file, index });
    const isLesson = findLessonByFile(this.course.value, file) !== undefined;
    const request = { ...options, scenario: info.index, isLesson };

    let isFinished = false;
    // Progress updates use a separate message port, and can arrive after the result.
    const onEvent = (progress: RunProgress) => {
      if (!isFinished) this.progress.set(progress);
    };
    onEvent({ timeMs: 0, step: '', share: 0 });

    try {
      const { run, result, chart } = await this.main.engine.run(request, proxy(onEvent));
      return { file, index, seed: result.seed, result, chart, engineId: run };
    } finally {
      isFinished = true;
      this.progress.set(undefined);
    }
  }

  /**
   * Runs several scenarios in sequence, each with its own seeds or with `count` seeds. To save memory, their charts
   * are recreated when opened.
   */
  async runAll(places: readonly ScenarioLocation[], count?: number): Promise<void> {
    this.isStopped = false;
    this.runErrors.set([]);
    this.isRunningAll.set(true);
    for (const { file, index } of places) {
      await this.runSeeds({ file, index }, count).catch((error: Error) =>
        this.runErrors.update((errors) => [...errors, { file, index, error }]),
      );
    }
    this.isRunningAll.set(false);
  }

  private async runSeeds(place: ScenarioLocation, count: number | undefined): Promise<void> {
    const { seeds } = await this.infoOf(place);
    for (let at = 0; at < (count ?? seeds.length) && !this.isStopped; at++) {
      // After the scenario's own seeds, count on from the last one: 3, 7 continues with 8, 9.
      const seed = seeds[at] ?? seeds.at(-1)! + 1 + at - seeds.length;
      const { engineId, chart, ...run } = await this.runWithoutStoring(place, { seed });
      if (engineId !== undefined) await this.main.engine.forget(engineId);
      this.storeRerun({ ...run, chart: undefined });
    }
  }

  /** Undefined if more time is unlikely to help, or if the page cannot run the scenario. */
  async planSecondRun(run: Run): Promise<SecondRun | undefined> {
    // Spares loading the scenario if no step has failed.
    if (run.result.failure?.step === undefined || isRealRun(run.result)) return undefined;

    const info = await this.infoOf(run).catch(() => undefined);
    return info && this.main.engine.planSecondRun(info.index, run.result);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.main.engine.stop();
  }

  async causes(run: Run, event: EventRef): Promise<readonly ChainLink[]> {
    return this.main.engine.causes(await this.engineIdOf(run), event);
  }

  async calls(run: Run): Promise<RunCalls> {
    return this.main.engine.calls(await this.engineIdOf(run));
  }

  /** A run from a report is first repeated in the engine, once. */
  private async engineIdOf(run: Run): Promise<number> {
    if (run.engineId !== undefined) return run.engineId;
    const replay = this.replays.get(run.result) ?? this.repeat(run);
    this.replays.set(run.result, replay);
    replay.catch(() => this.replays.delete(run.result));
    return replay;
  }

  /** Replays a run to restore the steps and chart that were dropped to save memory. Keeps the original verdict. */
  private async repeat(run: Run): Promise<number> {
    const replay = await this.runWithoutStoring(run, { seed: run.seed, needsVerdict: false });
    if (replay.result.interrupted && !run.result.interrupted)
      throw new TranslatableError(msg`[replay-closed] the replay is closed`);
    if (!this.isSameRun(run.result, replay.result)) throw this.replayError();
    const result = run.chart ? run.result : { ...run.result, steps: replay.result.steps };
    this.store({ ...replay, result, chart: run.chart ?? replay.chart });
    return replay.engineId!;
  }

  /** Returns no events for a run that the engine does not have. */
  async events({ engineId }: Run, query: EventQuery): Promise<readonly ChartEvent[]> {
    return engineId === undefined ? [] : this.main.engine.events(engineId, query);
  }

  async openLab(
    place: ScenarioLocation,
    request: Omit<LabRequest, 'scenario'>,
    onEvent: (event: LabEvent) => void,
  ): Promise<Lab> {
    const { index } = await this.infoOf(place);
    return this.main.engine.openLab({ ...request, scenario: index }, proxy(onEvent));
  }

  async replay(place: ScenarioLocation, request: Omit<ReplayRequest, 'scenario'>): Promise<Replay> {
    const { index } = await this.infoOf(place, this.background);
    return this.background.engine.replay({ ...request, scenario: index });
  }

  async grade(place: ScenarioLocation, request: Omit<LabRequest, 'scenario'>): Promise<Verdict> {
    const { index } = await this.infoOf(place, this.background);
    return this.background.engine.grade({ ...request, scenario: index });
  }
}
