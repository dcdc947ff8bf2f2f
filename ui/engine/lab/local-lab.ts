/** The engine's side of a lab (the page's interactive session): `quorate shell` with a terminal for each host. */

import { english, msg, TranslatableError } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { CallLog } from '../../../core/result/call-log.ts';
import type { ChainLink, RunChart } from '../../../core/result/chart.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { drainMicrotasks } from '../../../core/simulator/kernel/microtasks.ts';
import type { EventRef } from '../../../core/simulator/kernel/trace.ts';
import { readCallLog } from '../../../core/trace/calls/read-log.ts';
import type { TraceReader } from '../../../core/trace/trace-reader.ts';
import {
  collectSolutions,
  type Solutions,
} from '../../../features/interactive/exercise/solutions.ts';
import { languageForLocale } from '../../../features/interactive/exercise/texts.ts';
import { Tutor } from '../../../features/interactive/exercise/tutor.ts';
import type { StepLineContext } from '../../../features/interactive/lesson/lines.ts';
import { formatStepFailure } from '../../../features/interactive/shell/format.ts';
import { LiveSession } from '../../../features/interactive/shell/live-session.ts';
import { LoginStack } from '../../../features/interactive/shell/login-stack.ts';
import type { TypedStepData } from '../../../features/interactive/shell/plain-step.ts';
import { TroubleHints } from '../../../features/interactive/shell/trouble-hints.ts';
import { explainerOf } from '../../../report/diagnosis/events/explainer-cache.ts';
import type { Style } from '../../../report/text/style.ts';
import { styleFor } from '../../../report/text/style.ts';
import { prepareWidths } from '../../../report/text/width.ts';
import { callsSince, maskCalls, withEvents } from '../calls.ts';
import { createGradingRunner } from '../grade.ts';
import type {
  InspectRequest,
  InspectResult,
  Lab,
  LabEvent,
  LabRequest,
  RunCalls,
} from '../protocol.ts';
import { runInline } from '../run-inline.ts';
import { inspect } from './inspect.ts';
import { LessonProgress } from './lesson-progress.ts';
import { PageShellIO } from './page-shell-io.ts';
import type { LabSetup } from './setup.ts';
import { type TaskEvaluation, TaskEvaluator } from './task-evaluator.ts';

const SAVE = { word: 'save', why: msg`[page-button] the page has a button for it` };

export class LocalLab implements Lab {
  private readonly live: LiveSession;
  private readonly io: PageShellIO;
  private readonly positions: ReadonlyMap<string, LoginStack>;
  /** The steps of the current run. An undo starts a new run, which repeats steps already sent to the page. */
  private steps: StepResult[] = [];
  private sentSteps: StepResult[] = [];
  /** True if a step differs from the step previously sent to the page at the same index. */
  private isReplaced = false;
  private readonly tutor: Tutor | undefined;
  private progress: LessonProgress | undefined;
  /** Reads the trace so far. `trace` caches the result until the next pause. */
  private readTrace: (() => TraceReader) | undefined;
  private trace: TraceReader | undefined;
  /** Set once the run has ended, when its hosts can no longer be asked. */
  private finalCalls: CallLog | undefined;
  /** When the user took over. An exercise hides the steps and faults before this time. */
  private startMs: number | undefined;
  private hasPaused = false;
  private isClosed = false;
  /** Resumes the loop in `run`, which restarts the run unless the lab is closed. Set only after the run has ended. */
  private restart: (() => void) | undefined;
  private readonly settleListeners: (() => void)[] = [];

  constructor(
    private readonly base: LabSetup,
    request: LabRequest,
    private readonly emit: (news: LabEvent) => void,
  ) {
    const { hosts } = base.scenario.cluster;
    const style = styleFor(true);

    this.tutor = base.isExercise ? this.createTutor(request, style) : undefined;
    this.positions = new Map(hosts.map(({ name }) => [name, new LoginStack(name)]));
    this.io = this.createIO(request);
    this.live = this.createShell(request, style);
    this.live.position = this.positions.get(hosts[0]!.name)!;
  }

  private createTutor({ locale }: LabRequest, style: Style): Tutor {
    const { scenario, registry, seed } = this.base;
    const language = languageForLocale(locale);
    const run = createGradingRunner(this.base, () => this.isClosed);
    return new Tutor({ scenario, registry, seed, language, style, run });
  }

  private createIO({ desk }: LabRequest): PageShellIO {
    const { emit } = this;

    return new PageShellIO({
      positions: this.positions,
      onTerminalChange: (position) => {
        this.live.position = position;
      },
      show: (host, text) => emit({ kind: 'screen', host, text }),
      // Skips translation for a line that the task quotes, because it is output of the real software.
      say: (host, line) => {
        const isQuoted = this.tutor?.task().includes(english(line));
        if (isQuoted) emit({ kind: 'screen', host, text: `${line}\n` });
        else emit({ kind: 'said', host, line });
      },
      edit: (file) => emit({ kind: 'edit', file }),
      earlier: desk,
      countSteps: () => this.live.steps.length,
      ready: (prompts) => this.ready(prompts),
    });
  }

  private createShell({ earlier, troubles = [] }: LabRequest, style: Style): LiveSession {
    const { scenario, registry, stops } = this.base;

    return new LiveSession({
      io: this.io,
      style,
      scenario,
      registry,
      stops,
      ignoresExit: true,
      exercise: this.tutor,
      hints: this.tutor ? undefined : new TroubleHints(() => troubles),
      restoredSteps: earlier as readonly TypedStepData[] | undefined,
      onSteps: (steps) => this.emit({ kind: 'typed', steps, desk: this.io.state() }),
      greeting: () => this.tutor?.task() ?? [],
      describe: ({ failure }) => (failure ? formatStepFailure(failure, style) : []),
      save: () => {
        throw new QuorateError('shell/not-now', SAVE);
      },
    });
  }

  /** Runs until `close` is called. Each undo restarts the run. */
  async run(): Promise<void> {
    await prepareWidths(this.base.scenario.name);
    while (!this.isClosed) {
      const { result } = await this.live.run((_, signal) => this.runOnce(signal));
      if (this.isClosed) return;
      const undone = new Promise<void>((resolve) => {
        this.restart = resolve;
      });
      this.emit({ kind: 'ended', result });
      this.settle();
      await undone;
      this.restart = undefined;
    }
  }

  private async runOnce(signal: AbortSignal): Promise<{ result: ScenarioResult; lines: [] }> {
    const { scenario, seed, sections } = this.base;
    this.steps = [];
    if (sections.length > 0) this.progress = new LessonProgress(sections, () => this.lineSource);

    const client = new TaskEvaluator(this.live, {
      review: (typedStepIndex) => this.review(typedStepIndex),
      onPlace: (place) => {
        this.io.place = place;
        this.startMs ??= place.timeMs;
      },
      onReader: (read) => {
        this.readTrace = read;
      },
    });
    this.finalCalls = undefined;

    const { result, reader, calls } = await runInline(scenario, {
      seed,
      collect: { calls: { withValues: true } },
      client,
      ofSweep: true,
      interrupted: () => signal.aborted || this.isClosed,
      onStep: (step) => this.onStep(step),
    });
    this.readTrace = () => reader;
    this.finalCalls = calls;
    return { result, lines: [] };
  }

  private *review(typedStepIndex: number | undefined): TaskEvaluation {
    const { tasks: checks } = this.base;
    if (this.progress)
      yield* this.progress.review(
        typedStepIndex === undefined ? undefined : this.live.plainSteps[typedStepIndex],
      );
    if (checks.length === 0) return;
    const checkResults = yield { kind: 'tasks', checks };
    const tasks = checks.map(({ title }, at) => ({ title, done: checkResults[at]! }));
    this.emit({ kind: 'tasks', tasks });
  }

  private get lineSource(): StepLineContext {
    return { ...this.base.lines, values: this.io.place?.values ?? {} };
  }

  async type(host: string, line: string): Promise<void> {
    this.io.type(host, { line });
    return this.settled();
  }

  async interrupt(host: string): Promise<void> {
    if (this.io.isReading) this.io.type(host, { key: '^C' });
    else if (!this.io.edited(undefined)) await this.stop();
    await this.settled();
  }

  async closeEditor(text: string | undefined): Promise<void> {
    if (this.io.edited(text)) await this.settled();
  }

  async complete(host: string, line: string): Promise<readonly string[]> {
    if (!this.io.isReading) return [];
    this.live.position = this.positions.get(host)!;
    return this.live.complete(line);
  }

  async undo(): Promise<void> {
    if (this.restart) {
      this.live.undoLastStep();
      this.restart();
    } else if (this.io.isReading) this.io.type(this.io.at, { line: ':undo' });
    else await this.stop();
    await this.settled();
  }

  /** Cancels the running step. First drains microtasks, so that a line that was just typed has started. */
  private async stop(): Promise<void> {
    await drainMicrotasks();
    this.live.interrupt();
  }

  async toYaml(name: string): Promise<string> {
    return (
      this.tutor?.answer(this.live.plainSteps) ?? this.base.toScenarioText(name, this.live.steps)
    );
  }

  async repairs(): Promise<Solutions> {
    return collectSolutions(this.base.scenario, this.live.plainSteps, this.lineSource);
  }

  async chart(): Promise<RunChart> {
    const chart = (await this.traceSoFar()).chart();
    if (!this.tutor) return chart;
    const faults = chart.faults.filter(({ fromMs }) => fromMs >= this.startMs!);
    // Strip the daemons' defects from the chart, since they would reveal the cause that the student has to find.
    const hosts = chart.hosts.map((host) => ({
      ...host,
      bands: host.bands.map(({ role, spans }) => ({ role, spans })),
    }));
    return { ...chart, hosts, faults, screens: [] };
  }

  async calls(): Promise<RunCalls> {
    const explainer = explainerOf(await this.traceSoFar());
    const log = this.finalCalls ?? (await this.readCalls());
    const calls = withEvents(maskCalls(log, this.base.mask()), explainer);
    return this.tutor ? callsSince(calls, this.startMs!) : calls;
  }

  private readCalls(): Promise<CallLog> {
    const { hosts } = this.base.scenario.cluster;
    const nameOf = (lane: number) => hosts.find(({ index }) => index === lane)!.name;
    const nowUs = Math.round(this.io.place!.timeMs * 1_000);
    return readCallLog((lane, probe) => this.live.probes.probe(nameOf(lane), probe), hosts, nowUs, {
      withValues: true,
    });
  }

  async causes(event: EventRef): Promise<readonly ChainLink[]> {
    const chain = explainerOf(await this.traceSoFar()).chain(event);
    if (!this.tutor) return chain;
    // Cut the chain at the exercise's own step, which would reveal the cause. The host '' is the timeline.
    const exerciseStepIndex = chain.findIndex(
      ({ host, timeMs }) => host === '' && timeMs < this.startMs!,
    );
    return exerciseStepIndex < 0 ? chain : chain.slice(0, exerciseStepIndex);
  }

  async inspect(request: InspectRequest): Promise<InspectResult> {
    await this.traceSoFar();
    if (this.restart)
      throw new TranslatableError(
        msg`[run-ended] the run has ended; undo the last step to inspect the cluster`,
      );
    return inspect(request, this.base.scenario.cluster.hosts, this.live.probes.probe);
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.live.leave();
    this.restart?.();
  }

  private onStep(step: StepResult): void {
    this.tutor?.onStep(step);
    const sentStep = this.sentSteps[this.steps.length];
    this.steps.push(step);
    if (sentStep) {
      this.isReplaced ||= sentStep.title !== step.title || sentStep.passed !== step.passed;
      return;
    }
    this.sentSteps.push(step);
    this.emit({ kind: 'step', step });
  }

  /**
   * Called at each prompt. If a restarted run has fewer or other steps than the page shows, replaces the page's list.
   */
  private ready(prompts: Readonly<Record<string, string | undefined>>): void {
    if (this.steps.length < this.sentSteps.length || this.isReplaced)
      this.emit({ kind: 'undone', steps: [...this.steps] });
    this.sentSteps = [...this.steps];
    this.isReplaced = false;
    if (this.progress) this.emit({ kind: 'lesson', sections: this.progress.state });
    this.emit({ kind: 'ready', timeMs: this.io.place!.timeMs, prompts });
    this.settle();
  }

  /** Resolves when the session waits for a line again, or has ended. */
  private settled(): Promise<void> {
    return new Promise((resolve) => this.settleListeners.push(resolve));
  }

  private settle(): void {
    this.trace = undefined;
    this.hasPaused = true;
    for (const resolve of this.settleListeners.splice(0)) resolve();
  }

  /** Returns the trace of the run so far, after waiting for the first pause. */
  private async traceSoFar(): Promise<TraceReader> {
    if (!this.hasPaused) await this.settled();
    this.trace ??= this.readTrace!();
    return this.trace;
  }
}
