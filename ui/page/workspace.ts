/** The state of the page: its files, its two engines, and the finished runs. */

import { proxy } from 'comlink';
import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { Course, PageData, ScenarioLocation } from '../../core/report/web/embedded.ts';
import type { RunChart } from '../../core/scenario/chart.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';
import type { EventRef } from '../../core/simulator/kernel/trace.ts';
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
  ScenarioInfo,
  Verdict,
} from '../engine/protocol.ts';
import { EngineConnection } from './connect.ts';
import { Store } from './store.ts';

export interface Run extends ScenarioLocation {
  readonly seed: number;
  readonly result: ScenarioResult;
  /** Undefined if the chart was dropped to save memory. Running the scenario again recreates it. */
  readonly chart: RunChart | undefined;
  /** The id of the run in the engine. Undefined for a run that is embedded in a report. */
  readonly engineId?: number;
}

export type ChartedRun = Run & { readonly chart: RunChart };

/** A file has errors, so it cannot run. */
export class FileProblems extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super(problems[0]!.message);
  }
}

export class Workspace {
  readonly files: Store<Readonly<Record<string, string>>>;
  readonly course: Store<Course | undefined>;
  readonly runs: Store<readonly Run[]>;
  /** The progress of the current run, if any. */
  readonly progress = new Store<RunProgress | undefined>(undefined);
  /** One error message for each file that could not be read. */
  readonly readErrors = new Store<readonly string[]>([]);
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
    this.main = new EngineConnection(embedded, (message) => this.engineError.set(message));
    this.background = new EngineConnection(embedded, (message) => this.engineError.set(message));
  }

  get hasUserPlugins(): boolean {
    return Object.keys(this.embedded.pluginSources ?? {}).length > 0;
  }

  /** Replaces the files, after a change on disk or from a link, and discards all runs. */
  replace(files: Readonly<Record<string, string>>, problems: readonly string[] = []): void {
    this.main.replace(files);
    this.background.replace(files);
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

  runAt(place: ScenarioLocation, seed?: number): Run | undefined {
    return this.runs.value.find(
      (run) =>
        run.file === place.file &&
        run.index === place.index &&
        (seed === undefined || run.seed === seed),
    );
  }

  /** Runs a scenario, and replaces any earlier run with the same seed. */
  async run(place: ScenarioLocation, seed?: number): Promise<Run> {
    const run = await this.runWithoutStoring(place, seed);
    this.checkReducedReplay(run);
    this.store(run);
    return run;
  }

  /** For a report with reduced files: throws if the rerun's outcome or duration differs from the reported run. */
  private checkReducedReplay({ file, index, seed, result }: Run): void {
    const { isReduced, runs } = this.embedded;
    const reported = runs.find(
      (run) => run.file === file && run.index === index && run.seed === seed,
    )?.result;
    if (!isReduced || !reported || this.files.value !== this.embedded.files) return;
    if (reported.passed === result.passed && reported.virtualTimeMs === result.virtualTimeMs)
      return;
    throw new TranslatableError(
      msg`[needs-removed-values] This run cannot be replayed here, because it needs values that were removed from the files.`,
    );
  }

  private store(run: Run): void {
    const old = this.runAt(run, run.seed);
    this.runs.update((runs) => (old ? runs.with(runs.indexOf(old), run) : [...runs, run]));
  }

  /** Runs a scenario without storing the result. With `longerMs`, its failed step waits longer. */
  async runWithoutStoring(
    { file, index }: ScenarioLocation,
    seed?: number,
    longerMs?: number,
  ): Promise<Run> {
    const info = await this.infoOf({ file, index });
    const used = seed ?? info.seed;
    const request = { scenario: info.index, seed: used, longerMs };
    let isFinished = false;
    // Progress updates use a separate message port, and can arrive after the result.
    const onEvent = (progress: RunProgress) => isFinished || this.progress.set(progress);
    onEvent({ timeMs: 0, step: '', share: 0 });
    try {
      const { run, result, chart } = await this.main.engine.run(request, proxy(onEvent));
      return { file, index, seed: used, result, chart, engineId: run };
    } finally {
      isFinished = true;
      this.progress.set(undefined);
    }
  }

  /** Runs several scenarios in sequence. To save memory, their charts are recreated when opened. */
  async runAll(places: readonly ScenarioLocation[], seeds: number): Promise<void> {
    this.isStopped = false;
    for (const place of places) {
      const { seed } = await this.infoOf(place);
      for (let next = seed; next < seed + seeds && !this.isStopped; next++) {
        const { engineId, chart, ...run } = await this.runWithoutStoring(place, next);
        this.store({ ...run, chart: undefined });
        if (engineId !== undefined) await this.main.engine.forget(engineId);
      }
    }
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

  private async repeat(run: Run): Promise<number> {
    const replay = await this.runWithoutStoring(run, run.seed);
    this.checkReducedReplay(replay);
    if (!this.embedded.isReduced && replay.result.traceHash !== run.result.traceHash) {
      throw new TranslatableError(
        msg`[other-trace] The replay differs from the run in the report.`,
      );
    }
    this.store({ ...replay, result: run.result, chart: run.chart ?? replay.chart });
    return replay.engineId!;
  }

  /** Returns no events for a run that the engine does not have. */
  async events({ engineId }: Run, query: EventQuery): Promise<readonly ChartEvent[]> {
    return engineId === undefined ? [] : this.main.engine.events(engineId, query);
  }

  async openLab(
    place: ScenarioLocation,
    request: Omit<LabRequest, 'scenario'>,
    onEvent: (news: LabEvent) => void,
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
