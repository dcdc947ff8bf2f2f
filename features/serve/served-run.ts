/** The main thread's handle to a `quorate serve` run. The run is on a worker thread, so only plain data passes. */

import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { fromPlainError } from '../../core/base/errors/plain-error.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { abortedResult, threadDiedError } from '../../core/runner/aborted-run.ts';
import type { ExternalPeers, StepAnswer } from '../../core/runner/modes/served-controller.ts';
import type { RunNotice } from '../../core/runner/run-notice.ts';
import type { ScenarioReport } from '../../core/runner/scenario-report.ts';
import { conclude } from '../../core/runner/verdict/verdict.ts';
import type { Step } from '../../core/scenario/model.ts';
import type { ControlledRun, Queries } from '../live/control/controlled-run.ts';
import type { MembersChannel } from '../live/control/live-members.ts';
import type { Endpoints, WebEndpoint } from '../live/gateway/endpoints.ts';
import { Watchdog } from '../run/pool/watchdog.ts';
import type { MainMessage, ServeCall, ServeMessage, ServeTask } from './serve-worker.ts';
import { ServingThread } from './serving-thread.ts';
import { removeGeneratedFiles, type ServedTls } from './tls/served-tls.ts';
import { judgeServed, judgeTimeline } from './verdict.ts';

export interface ServeRequest extends Omit<ServeTask, 'port' | 'progressMemory'> {
  /** Called after every step: of the start stage, of the timeline, or sent by a user. */
  readonly onStep: (step: StepResult) => void;
  /** Called when {@link ServedRun.web} has grown. */
  readonly onWeb?: () => void;
  readonly onNotice?: (notice: RunNotice) => void;
  /** Masks what real processes have printed, in the answers to steps and queries. */
  readonly withoutSecrets?: <T>(data: T) => T;
  /** Goes with `runner`. The run closes it. */
  readonly members?: MembersChannel | undefined;
}

const QUERIES_WITH_OUTPUT: readonly (keyof Queries)[] = ['trace', 'why', 'lastEvents'];

interface PendingCall {
  readonly resolve: (answer: never) => void;
  readonly reject: (error: Error) => void;
}

export class ServedRun implements ControlledRun {
  /** Resolves when every server of the start stage accepts connections. */
  readonly ready: Promise<Endpoints>;
  /** The result. Resolves when the run ends by itself, through {@link stop} or with a failure. */
  readonly ended: Promise<ScenarioResult>;
  /**
   * Resolves when the timeline has passed, in a strict run with its result. Never resolves otherwise. With real
   * processes, only its checks are known to have held: the notes come with {@link ended}.
   */
  readonly timelinePassed: Promise<ScenarioReport | undefined>;
  /** The forwarded web ports. Grows when a command starts a daemon on a host that was not configured for it. */
  readonly web: WebEndpoint[] = [];
  /** The certificate files that TLS clients need. */
  readonly certificates: ServedTls['files'] | undefined;
  readonly members: MembersChannel | undefined;
  /** The error that has broken the run off, if one has. {@link ended} has it too, as a failure. */
  error: QuorateError | undefined;
  private readonly port: MessagePort;
  private readonly closed: Promise<void>;
  private readonly pendingCalls = new Map<number, PendingCall>();
  private readonly steps: StepResult[] = [];
  /** Aborted when the run has ended. */
  private readonly running = new AbortController();
  /** Why the timeline did not pass, if only its notes showed that. */
  private timelineFailure: ScenarioResult['failure'];
  private nextId = 0;
  private endError: QuorateError | undefined;
  private resolveReady!: (endpoints: Endpoints) => void;
  private resolveTimeline!: (result: ScenarioReport | undefined) => void;
  private rejectReady!: (error: Error) => void;

  constructor(
    private readonly request: ServeRequest,
    private readonly thread = new ServingThread(),
  ) {
    this.certificates = request.tls?.files;
    this.members = request.members;
    this.ready = new Promise((resolve, reject) => {
      this.resolveReady = resolve;
      this.rejectReady = reject;
    });
    this.timelinePassed = new Promise((resolve) => {
      this.resolveTimeline = resolve;
    });
    // Avoid an unhandled rejection if the caller only awaits `ended`.
    this.ready.catch(() => {});

    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    port1.on('message', (message: ServeMessage) => this.onMessage(message));
    this.closed = new Promise((resolve) => port1.once('close', resolve));
    this.ended = this.run(port2);
  }

  /** Like {@link ready}, but returns undefined if the run ends first. {@link ended} then has the reason. */
  waitUntilReady(): Promise<Endpoints | undefined> {
    return this.ready.catch((error: unknown) => {
      if (error instanceof QuorateError && error.code === 'serve/ended') return undefined;
      throw error;
    });
  }

  /** Runs a validated step immediately, even while others are running. */
  async step(step: Step): Promise<StepAnswer> {
    const { hosts, ...answer } = await this.call<StepAnswer>({ ask: 'step', step });
    return { ...this.masked(answer), hosts };
  }

  async query<N extends keyof Queries>(
    name: N,
    ...args: Parameters<Queries[N]>
  ): Promise<ReturnType<Queries[N]>> {
    const answer = await this.call<ReturnType<Queries[N]>>({ ask: 'query', name, args });
    return QUERIES_WITH_OUTPUT.includes(name) ? this.masked(answer) : answer;
  }

  /** @param needsVerdict if false, real members that have just restarted are not watched */
  async stop({ needsVerdict = true } = {}): Promise<void> {
    const ask = this.members && !needsVerdict ? 'abandon' : 'stop';
    if (!this.endError) this.port.postMessage({ ask } satisfies MainMessage);
    await this.ended;
  }

  private masked<T>(data: T): T {
    return this.request.withoutSecrets?.(data) ?? data;
  }

  private async run(port: MessagePort): Promise<ScenarioResult> {
    const startedAt = performance.now();
    const { onStep, onWeb, onNotice, members, withoutSecrets, ...request } = this.request;
    const { scenario } = request;
    const watchdog = new Watchdog(scenario, this.thread.limits.watchdogSeconds);
    const task: ServeTask = { ...request, port, progressMemory: watchdog.board.shared };

    let error: QuorateError;
    try {
      const end = await this.thread.run(task, watchdog.abort.signal);
      if ('result' in end) return this.end(await this.judge(end.result));
      error = fromPlainError(end.error);
    } catch (reason) {
      error = watchdog.error ?? threadDiedError(scenario, watchdog.board, reason);
    } finally {
      watchdog.stop();
      await this.close();
    }

    this.error = error;
    const wallTimeMs = performance.now() - startedAt;
    const { steps } = this;
    const timeMs = steps.at(-1)?.endMs ?? 0;
    const broken = { scenario, options: request, error, steps, timeMs, wallTimeMs };
    return this.end(abortedResult(broken), error);
  }

  private async judge(result: ScenarioResult): Promise<ScenarioReport> {
    const judged = await judgeServed(result, this.request);
    return conclude(judged, { failure: judged.failure ?? this.timelineFailure });
  }

  private async onReady(endpoints: Endpoints): Promise<void> {
    // If the run has ended meanwhile, `end` rejects the promise with the reason.
    const published = this.members ? await this.members.publishedPorts().catch(() => {}) : [];
    if (published)
      this.resolveReady({ ...endpoints, forwards: [...published, ...endpoints.forwards] });
  }

  private async onTimelineOver(peers: ExternalPeers | undefined): Promise<void> {
    const { signal } = this.running;
    const result = peers && (await judgeTimeline(this.request, peers, signal));
    if (signal.aborted) return;
    if (!result?.failure) return this.resolveTimeline(result);
    this.timelineFailure = result.failure;
    await this.stop();
  }

  private end(result: ScenarioResult, error?: QuorateError): ScenarioResult {
    this.endError = error ?? new QuorateError('serve/ended', { why: endReason(result) });
    this.rejectReady(this.endError);
    for (const { reject } of this.pendingCalls.values()) reject(this.endError);
    this.pendingCalls.clear();
    return result;
  }

  private async close(): Promise<void> {
    this.running.abort();
    this.port.close();
    this.members?.close();
    if (this.request.tls) removeGeneratedFiles(this.request.tls);
    await Promise.all([this.thread.close(), this.closed]);
  }

  private onMessage(message: ServeMessage): void {
    if (message.kind === 'ready') return void this.onReady(message.endpoints);
    if (message.kind === 'notice') return this.request.onNotice?.(message.notice);
    if (message.kind === 'timeline-over') return void this.onTimelineOver(message.peers);
    if (message.kind === 'web') {
      this.web.push(...message.endpoints);
      return this.request.onWeb?.();
    }
    if (message.kind === 'step') {
      this.steps.push(message.step);
      this.request.onStep(message.step);
      return;
    }

    const pending = this.pendingCalls.get(message.id);
    this.pendingCalls.delete(message.id);
    pending?.resolve(message.answer as never);
  }

  private call<T>(request: ServeCall): Promise<T> {
    if (this.endError) return Promise.reject(this.endError);
    const id = this.nextId++;
    return new Promise((resolve, reject) => {
      this.pendingCalls.set(id, { resolve, reject });
      this.port.postMessage({ ...request, id } satisfies MainMessage);
    });
  }
}

/** Describes why the run ended, with the position of the failed step if there is one. */
function endReason({ failure }: ScenarioResult): string {
  if (!failure) return 'it was stopped';
  const { message, step, at } = failure;
  return step === undefined ? message : `${at.file}:${at.line}: ${message}`;
}
