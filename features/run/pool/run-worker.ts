/** The worker thread that executes runs. It reports over a port, and polls a shared stop flag. */

import type { MessagePort } from 'node:worker_threads';
import { english } from '../../../core/base/errors/message.ts';
import { type PlainError, toPlainError } from '../../../core/base/errors/plain-error.ts';
import { importPlugin } from '../../../core/plugin/loading/loader.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { Collected } from '../../../core/runner/collectors/collector.ts';
import type {
  Breakpoints,
  InteractiveClient,
  InteractiveEvent,
  InteractiveRequest,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import type { RunOptions } from '../../../core/runner/options.ts';
import type { LongerWaitEvidence } from '../../../core/runner/phases/longer-wait.ts';
import type { RunNotice } from '../../../core/runner/run-notice.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { saveBytecode } from '../../../core/workers/compiled.ts';
import { traceLines } from '../../../report/trace-lines.ts';
import { type CustomRunner, loadRunner } from '../custom-runner.ts';

export type PlainRunOptions = Omit<
  RunOptions,
  | 'plugins'
  | 'fenced'
  | 'abort'
  | 'interrupted'
  | 'onStep'
  | 'onProgress'
  | 'onFailedCheck'
  | 'onNotice'
  | 'client'
  | 'mode'
> & {
  readonly runner?: CustomRunner | undefined;
};

export interface RunTask {
  readonly scenario: ScenarioModel;
  readonly options: PlainRunOptions;
  readonly port: MessagePort;
  /** A value other than 0 asks the run to stop. */
  readonly interrupt: SharedArrayBuffer;
  /** The current virtual time in ms, as a float. In shared memory, so it stays readable if the thread hangs or dies. */
  readonly reached: SharedArrayBuffer;
  /** The trace is appended to this file. */
  readonly traceFile: string | undefined;
  readonly traceSecrets: ReadonlyMap<string, string> | undefined;
  readonly stops: Breakpoints | undefined;
  readonly reportsProgress: boolean;
  readonly reportsFailedCheck: boolean;
}

export type RunMessage =
  | { readonly kind: 'step'; readonly step: StepResult }
  | { readonly kind: 'progress'; readonly timeMs: number; readonly title: string }
  | { readonly kind: 'failed-check'; readonly result: ScenarioResult }
  | { readonly kind: 'notice'; readonly notice: RunNotice }
  | { readonly kind: 'ask'; readonly place: PauseState }
  | { readonly kind: 'event'; readonly event: InteractiveEvent };

/** A run that crashed has collected nothing. */
export interface RunOutput extends Omit<Collected, 'trace'> {
  readonly result: ScenarioResult & LongerWaitEvidence;
  /** The trace in the format of `--trace`, if it was kept in memory instead of written. */
  readonly lines: readonly string[];
}

/** `traceLost` is the error if the trace could not be written. Errors are plain data, to cross threads. */
export type WorkerResult =
  (RunOutput & { readonly traceLost?: unknown }) | { readonly error: PlainError };

/** Progress goes to shared memory every 64 simulation windows. Messages are rarer, as they wake the main thread. */
const PROGRESS_WINDOWS = 64;
const PROGRESS_MS = 100;

/** A task that only preloads this module and built-in plugins, before the first run. */
export interface WarmUpTask {
  readonly plugins: readonly string[];
}

export default async function runWorker(
  task: RunTask | WarmUpTask,
): Promise<WorkerResult | undefined> {
  if ('plugins' in task) {
    for (const name of task.plugins) await importPlugin(name);
    return undefined;
  }

  const { scenario, port, traceFile } = task;
  const flag = new Int32Array(task.interrupt);
  const post = (message: RunMessage) => port.postMessage(message);
  try {
    const run = await loadRunner(task.options.runner);
    const { trace, ...output } = await run(scenario, {
      ...task.options,
      client: task.stops && remoteClient(port, task.stops),
      fenced: true,
      secrets: task.traceSecrets && { spellings: task.traceSecrets },
      interrupted: () => Atomics.load(flag, 0) !== 0,
      // Nobody follows the steps of a replay, and copying them to the main thread is not free.
      onStep: (step) => !task.options.replays && post({ kind: 'step', step }),
      onProgress: progressReporter(task, post),
      ...(task.reportsFailedCheck && {
        onFailedCheck: (result) => post({ kind: 'failed-check', result }),
      }),
      onNotice: (notice) => post({ kind: 'notice', notice }),
    });
    const lines = traceLines(scenario, await withoutSecrets(trace, task));
    if (traceFile === undefined) return { ...output, lines };
    return { ...output, lines: [], traceLost: await append(traceFile, lines) };
  } catch (error) {
    return { error: toPlainError(error) };
  } finally {
    port.close();
    saveBytecode();
  }
}

/** The mask needs the parsers of all formats, so a thread loads it only for a trace that may have a secret. */
async function withoutSecrets(trace: readonly TraceRecord[], { traceSecrets }: RunTask) {
  if (trace.length === 0 || !traceSecrets?.size) return trace;
  const { SecretMask } = await import('../../../report/redaction/secret-mask.ts');
  return SecretMask.of(traceSecrets).inData(trace);
}

function progressReporter(
  task: RunTask,
  post: (message: RunMessage) => void,
): RunOptions['onProgress'] {
  const reached = new Float64Array(task.reached);
  let windows = 0;
  let dueAt = 0;
  return (time, title) => {
    if (windows++ % PROGRESS_WINDOWS !== 0) return;

    const timeMs = time / 1_000;
    reached[0] = timeMs;
    if (!task.reportsProgress) return;

    const now = performance.now();
    if (now < dueAt) return;

    dueAt = now + PROGRESS_MS;
    post({ kind: 'progress', timeMs, title: english(title) });
  };
}

function remoteClient(port: MessagePort, stops: Breakpoints): InteractiveClient {
  const post = (message: RunMessage) => port.postMessage(message);
  return {
    stops,
    ask: (place) =>
      new Promise((resolve) => {
        port.once('message', (request: InteractiveRequest) => resolve(request));
        post({ kind: 'ask', place });
      }),
    notify: (event) => post({ kind: 'event', event }),
  };
}

/** Returns the error if the write failed. */
async function append(file: string, lines: readonly string[]): Promise<unknown> {
  const { appendFile } = await import('node:fs/promises');
  const text = lines.map((line) => `${line}\n`).join('');
  return appendFile(file, text).catch((error: unknown) => error);
}
