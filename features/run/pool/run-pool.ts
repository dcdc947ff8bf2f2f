/** Runs scenarios in worker threads. Every run returns a result, however it ends. */

import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { Piscina } from 'piscina';
import { fromPlainError } from '../../../core/base/errors/plain-error.ts';
import type { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { failOutput, pathForAppending } from '../../../core/base/output/outputs.ts';
import { maxBy } from '../../../core/base/util/lists.ts';
import { IMPORT_SOURCE, type PluginSource } from '../../../core/plugin/loading/loader.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { abortedResult, threadDiedError } from '../../../core/runner/aborted-run.ts';
import type { InteractiveClient } from '../../../core/runner/modes/interactive-client.ts';
import type { RunOptions } from '../../../core/runner/options.ts';
import { type Replay, replayOptions } from '../../../core/runner/replay/replay.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { compiledModule } from '../../../core/workers/compiled.ts';
import { transferListOf } from '../../../core/workers/transfer-list.ts';
import { RunDeadline } from './deadline.ts';
import type {
  PlainRunOptions,
  RunMessage,
  RunOutput,
  RunTask,
  WarmUpTask,
  WorkerResult,
} from './run-worker.ts';
import { memoryLimitMb, watchdogSeconds } from './thread-limits.ts';
import { Watchdog } from './watchdog.ts';

/**
 * From this many hosts on, runs get threads with a larger young generation. In the usual one, what each host holds
 * between two heartbeats outlives every minor collection. Small clusters would only need more memory.
 */
const LARGE_CLUSTER_HOSTS = 500;
const LARGE_YOUNG_GENERATION_MB = 384;

type Threads = Piscina<RunTask | WarmUpTask, WorkerResult | undefined>;

/** Piscina cannot be resized, so a pool grows by adding a group. */
interface ThreadGroup {
  readonly threads: Threads;
  readonly size: number;
  runs: number;
}

export interface RunRequest {
  readonly scenario: ScenarioModel;
  readonly options: Omit<PlainRunOptions, 'progressMemory'>;
  readonly traceFile?: string | undefined;
  /** The values to mask in the trace and in plugins' console output. */
  readonly traceSecrets?: ReadonlyMap<string, string> | undefined;
  /** Wall-clock limit of the run. */
  readonly timeoutMs?: number | undefined;
  /** Asks this run to stop at the end of the current simulation window. */
  readonly signal?: AbortSignal;
  readonly onStep?: (step: StepResult) => void;
  readonly onProgress?: (timeMs: number, title: string) => void;
  readonly onFailedCheck?: RunOptions['onFailedCheck'];
  readonly onNotice?: RunOptions['onNotice'];
  readonly client?: InteractiveClient | undefined;
}

export type { RunOutput };

export class RunPool {
  private readonly groups: ThreadGroup[] = [];
  private largeGroup: ThreadGroup | undefined;
  private size = 0;
  private readonly preloadedPlugins = new Set<string>();
  /** One flag for each active run; a value other than 0 asks it to stop. */
  private readonly stopFlags = new Set<Int32Array>();
  private stopped = false;
  finishedRuns = 0;

  /**
   * The threads start at once, and load their code while the caller reads files.
   * @param threads the number of concurrent runs
   * @param executor the executor of most runs. It selects the bytecode cache that the threads load
   * @param youngGenerationMb a larger one than V8's default saves time in a long series of runs
   */
  constructor(
    threads: number,
    private readonly executor?: 'threads' | 'inline' | 'real',
    private readonly youngGenerationMb?: number,
  ) {
    this.growTo(threads);
  }

  /** Allows this many concurrent runs. A large cluster gets only the size at its first run. */
  growTo(size: number): void {
    if (size <= this.size) return;
    const group = startThreads(size - this.size, this.executor, this.youngGenerationMb);
    this.groups.push(group);
    this.size = size;
    warmUp(group, [...this.preloadedPlugins]);
  }

  private groupFor({ scenario, options }: RunRequest): ThreadGroup {
    if (scenario.cluster.hosts.length < LARGE_CLUSTER_HOSTS)
      return maxBy(this.groups, ({ size, runs }) => size - runs)!;
    this.largeGroup ??= startThreads(this.size, options.executor, LARGE_YOUNG_GENERATION_MB);
    return this.largeGroup;
  }

  /** A plugin source that also preloads each built-in plugin in the worker threads. */
  get plugins(): PluginSource {
    const load = (resolved: string) => {
      if (BUILT_IN_PLUGINS.includes(resolved) && !this.preloadedPlugins.has(resolved)) {
        this.preloadedPlugins.add(resolved);
        for (const group of this.groups) warmUp(group, [resolved]);
      }
      return IMPORT_SOURCE.load(resolved);
    };
    return { resolve: IMPORT_SOURCE.resolve, load };
  }

  /** Asks all active and future runs to stop at the end of their current simulation window. */
  stopAll(): void {
    this.stopped = true;
    this.stopActive();
  }

  /** Undoes {@link stopAll} for later runs. */
  resume(): void {
    this.stopped = false;
  }

  get isIdle(): boolean {
    return this.stopFlags.size === 0;
  }

  /** Like {@link stopAll}, but later runs are not affected. */
  stopActive(): void {
    for (const flag of this.stopFlags) Atomics.store(flag, 0, 1);
  }

  /**
   * Runs a scenario. A bug in Quorate or a plugin yields a failed result instead of an exception.
   *
   * A run can be ended in two ways. The stop flag is cooperative: the worker sees it between windows, and returns its
   * own result. `abort` terminates the thread. Then, as after a crash, the result is built here from the steps reported
   * so far and the virtual time in `reached`.
   */
  async run(request: RunRequest): Promise<RunOutput> {
    const startedAt = performance.now();
    const { scenario, options, client } = request;

    const steps: StepResult[] = [];
    let failedRun: ScenarioResult | undefined;
    const reached = new SharedArrayBuffer(8);
    const watchdog = new Watchdog(scenario, watchdogSeconds(), () => this.stopped);
    const { board, abort } = watchdog;
    const flag = this.createStopFlag(request);
    const stop = () => Atomics.store(flag, 0, 1);
    request.signal?.addEventListener('abort', stop);

    const deadline = new RunDeadline(request.timeoutMs, () => abort.abort(), stop);
    const { port1, port2 } = new MessageChannel();
    const onMessage = (message: RunMessage) => {
      if (message.kind === 'step') steps.push(message.step);
      if (message.kind === 'failed-check') failedRun = message.result;
      forward(message, request, port1);
    };
    port1.on('message', onMessage);

    const group = this.groupFor(request);
    group.runs++;

    let error: QuorateError | undefined;
    try {
      const task: RunTask = {
        scenario,
        options: { ...options, progressMemory: board.shared },
        port: port2,
        interrupt: flag.buffer as SharedArrayBuffer,
        reached,
        traceFile: request.traceFile && pathForAppending(request.traceFile),
        traceSecrets: request.traceSecrets,
        stops: client?.stops,
        reportsProgress: request.onProgress !== undefined,
        reportsFailedCheck: request.onFailedCheck !== undefined,
      };

      const answer = (await group.threads.run(task, {
        transferList: transferListOf(port2),
        signal: abort.signal,
      }))!;
      if ('result' in answer) {
        const { traceLost, ...output } = answer;
        if (traceLost !== undefined) failOutput(request.traceFile!, traceLost);
        return { ...output, result: deadline.applyTo(scenario, output.result) };
      }

      error = fromPlainError(answer.error);
    } catch (reason) {
      if (!watchdog.hasForcedStop)
        error = watchdog.error ?? deadline.error ?? threadDiedError(scenario, board, reason);
    } finally {
      group.runs--;
      this.finishedRuns++;
      drainAndClose(port1, onMessage);
      watchdog.stop();
      deadline.stop();
      request.signal?.removeEventListener('abort', stop);
      this.stopFlags.delete(flag);
    }

    // Only the longer wait has been lost.
    if (failedRun) return { result: failedRun, lines: [] };

    const wallTimeMs = performance.now() - startedAt;
    const reachedMs = new Float64Array(reached)[0]!;
    const timeMs = steps.reduce((ms, { endMs }) => Math.max(ms, endMs), reachedMs);
    const result = abortedResult({ scenario, options, error, steps, timeMs, wallTimeMs });
    return { result, lines: [] };
  }

  /** Replays a run with the seed and the limits of its request. None of the request's listeners hears of it. */
  async replay(
    { scenario, options, timeoutMs, signal }: RunRequest,
    replay: Replay,
    more: Pick<PlainRunOptions, 'collect' | 'budget'> = {},
  ): Promise<ScenarioResult> {
    const { result } = await this.run({
      scenario,
      options: { ...replayOptions(options.seed, replay), ...more },
      timeoutMs,
      ...(signal && { signal }),
    });
    return result;
  }

  async close(): Promise<void> {
    await Promise.all([...this.groups, this.largeGroup].map((group) => group?.threads.destroy()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private createStopFlag({ signal }: RunRequest): Int32Array {
    const flag = new Int32Array(new SharedArrayBuffer(4));
    if (this.stopped || signal?.aborted) Atomics.store(flag, 0, 1);
    this.stopFlags.add(flag);
    return flag;
  }
}

/** A run's result comes through another port, so it may overtake the last messages. Closing would drop them. */
function drainAndClose(port: MessagePort, onMessage: (message: RunMessage) => void): void {
  for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port))
    onMessage(next.message);
  port.close();
}

/** Forwards a worker's message to its listener. After an `ask` message, the run stays paused until it gets a reply. */
function forward(message: RunMessage, request: RunRequest, port: MessagePort): void {
  if (message.kind === 'step') request.onStep?.(message.step);
  else if (message.kind === 'progress') request.onProgress?.(message.timeMs, message.title);
  else if (message.kind === 'failed-check') request.onFailedCheck?.(message.result);
  else if (message.kind === 'notice') request.onNotice?.(message.notice);
  else if (message.kind === 'event') request.client?.notify(message.event);
  else void request.client!.ask(message.place).then((reply) => port.postMessage(reply));
}

function startThreads(count: number, executor?: string, youngGenerationMb?: number): ThreadGroup {
  const threads: Threads = new Piscina({
    filename: compiledModule('features/run/pool/run-worker.cjs'),
    // Piscina replaces terminated threads only up to `minThreads`. With a lower value, queued runs could wait for ever.
    minThreads: count,
    maxThreads: count,
    idleTimeout: Number.POSITIVE_INFINITY,
    concurrentTasksPerWorker: 1,
    atomics: 'disabled',
    execArgv: [],
    argv: executor === undefined ? [] : [executor],
    resourceLimits: {
      maxOldGenerationSizeMb: memoryLimitMb(),
      ...(youngGenerationMb && { maxYoungGenerationSizeMb: youngGenerationMb }),
    },
  });

  // Ignore pool errors: each run reports the failure of its own thread.
  threads.on('error', () => {});
  return { threads, size: count, runs: 0 };
}

function warmUp({ threads, size }: ThreadGroup, plugins: readonly string[]): void {
  for (let at = 0; at < size; at++) threads.run({ plugins }).catch(() => {});
}
