/**
 * Runs scenarios for the browser page (ui/page), by implementing protocol.ts in a Web Worker, or in Node for tests.
 * Files are kept in memory, and all hosts run on this thread. The simulator is the same code as under Node, and a run
 * must have the same trace hash in both; test/ui/engine/engine.long.test.ts compares them.
 */

import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { NO_SETTINGS } from '../../core/scenario/deciding-settings.ts';
import type { EventRef } from '../../core/simulator/kernel/trace.ts';
import type { TraceReader } from '../../core/trace/trace-reader.ts';
import { gradeSteps } from '../../features/interactive/exercise/grade.ts';
import type { TypedStepData } from '../../features/interactive/shell/plain-step.ts';
import type { Explainer } from '../../report/diagnosis/events/explainer.ts';
import { explainerOf, releaseTrace } from '../../report/diagnosis/events/explainer-cache.ts';
import { planSecondRun, type SecondRun } from '../../report/failure/second-run/plan.ts';
import { NO_CALLS, withEvents } from './calls.ts';
import { createGradingRunner } from './grade.ts';
import { LocalLab } from './lab/local-lab.ts';
import { prepareLab } from './lab/setup.ts';
import { DEFAULT_FOLDER } from './memory-files.ts';
import {
  describeModel,
  type FileSet,
  isScenario,
  type LoadedModel,
  loadFileSet,
} from './open-files.ts';
import type {
  ChainLink,
  ChartEvent,
  Engine,
  EventQuery,
  Lab,
  LabEvent,
  LabRequest,
  LoadResult,
  OpenOptions,
  Replay,
  ReplayRequest,
  RunCalls,
  RunOutput,
  RunProgress,
  RunRequest,
  Verdict,
} from './protocol.ts';
import { type Enqueue, LocalReplay } from './replay.ts';
import { type FinishedRun, runAndCollect } from './run.ts';
import { plannedSeeds } from './suite.ts';

/** The most events that the page inspects (0.5 GB of memory). A busy ZooKeeper emits far fewer in ten minutes. */
const MAX_EVENTS = 1_000_000;

export function openEngine(): Engine {
  return new LocalEngine();
}

class LocalEngine implements Engine {
  private fileSet: FileSet = {
    texts: {},
    folder: DEFAULT_FOLDER,
    params: {},
    settings: NO_SETTINGS,
  };
  /** The scenarios and clusters that were loaded, by `ScenarioInfo.index`. */
  private models: LoadedModel[] = [];
  private gradingCount = 0;
  private readonly runs = new Map<number, FinishedRun>();
  private lastRunId = 0;
  private lastExplained: TraceReader | undefined;
  /** The run in progress. Later runs wait for it to finish. */
  private current: { stopped: boolean } | undefined;
  private queueTail: Promise<unknown> = Promise.resolve();

  /** Queues a task, because only one run at a time may use this thread. */
  private readonly enqueue: Enqueue = (task) => {
    const done = this.queueTail.then(task);
    this.queueTail = done.catch(() => {});
    return done;
  };

  open(
    texts: FileSet['texts'],
    { folder = DEFAULT_FOLDER, params = {}, settings = NO_SETTINGS, reported }: OpenOptions = {},
    names?: readonly string[],
  ): Promise<LoadResult> {
    this.fileSet = { texts, folder, params, settings, reported };
    this.models = [];
    return this.read(names);
  }

  async read(names?: readonly string[]): Promise<LoadResult> {
    const { models, fileSet } = this;
    const loaded = await loadFileSet(fileSet, names);
    const { problems, warnings } = loaded;
    const files = { ...fileSet, loaded };
    const scenarios = [...loaded.scenarios, ...loaded.clusters].map((model) => {
      const loadedModel = { files, model };
      const seeds = isScenario(model) ? plannedSeeds(files, model) : [1];
      return describeModel(loadedModel, models.push(loadedModel) - 1, seeds);
    });
    return { scenarios, problems, warnings };
  }

  private modelFor({ scenario }: { readonly scenario: number }): LoadedModel {
    const loadedModel = this.models[scenario];
    if (!loadedModel)
      throw new TranslatableError(msg`[no-scenario] there is no scenario ${scenario}`);
    return loadedModel;
  }

  async run(
    request: RunRequest,
    progress: (progress: RunProgress) => void = () => {},
  ): Promise<RunOutput> {
    const loadedModel = this.modelFor(request);
    return this.enqueue(async () => {
      const current = { stopped: false };
      this.current = current;
      const finished = await runAndCollect(loadedModel, request, { current, progress });
      const run = ++this.lastRunId;
      this.runs.set(run, finished);
      const { result, chart, text } = finished;
      return { run, result, chart, text };
    });
  }

  async planSecondRun(scenario: number, result: ScenarioResult): Promise<SecondRun | undefined> {
    const { model } = this.modelFor({ scenario });
    return isScenario(model) ? planSecondRun(model, result) : undefined;
  }

  async stop(): Promise<void> {
    if (this.current) this.current.stopped = true;
  }

  async forget(run: number): Promise<void> {
    this.runs.delete(run);
  }

  async events(run: number, query: EventQuery): Promise<readonly ChartEvent[]> {
    return this.explainer(run)?.events(query) ?? [];
  }

  async causes(run: number, event: EventRef): Promise<readonly ChainLink[]> {
    return this.explainer(run)?.chain(event) ?? [];
  }

  async calls(run: number): Promise<RunCalls> {
    const finished = this.runs.get(run);
    const hasEvents = finished !== undefined && finished.result.traceEvents <= MAX_EVENTS;
    return withEvents(
      finished?.readCalls() ?? NO_CALLS,
      hasEvents ? this.explainer(run) : undefined,
    );
  }

  /** Returns the explainer of a run. Releases the previous run's events, so only one trace is in memory. */
  private explainer(run: number): Explainer | undefined {
    const finished = this.runs.get(run);
    if (!finished?.reader) return undefined;
    const { reader, result } = finished;
    if (result.traceEvents > MAX_EVENTS) {
      const events = result.traceEvents.toLocaleString('en');
      throw new TranslatableError(
        msg`[too-many-events] the run has ${events} events, but the page can inspect at most a million`,
      );
    }
    if (this.lastExplained && this.lastExplained !== reader) releaseTrace(this.lastExplained);
    this.lastExplained = reader;
    return explainerOf(reader);
  }

  async openLab(request: LabRequest, onEvent: (event: LabEvent) => void): Promise<Lab> {
    const lab = new LocalLab(await prepareLab(this.modelFor(request), request), request, onEvent);
    lab.run().catch((error: unknown) => onEvent({ kind: 'broken', message: String(error) }));
    return lab;
  }

  async replay(request: ReplayRequest): Promise<Replay> {
    return new LocalReplay(
      await prepareLab(this.modelFor(request), request),
      request,
      this.enqueue,
    );
  }

  async grade(request: LabRequest): Promise<Verdict> {
    const gradingId = ++this.gradingCount;
    const setup = await prepareLab(this.modelFor(request), request);
    const run = createGradingRunner(setup, () => gradingId !== this.gradingCount);
    return this.enqueue(() => gradeSteps(setup, (request.earlier ?? []) as TypedStepData[], run));
  }
}
