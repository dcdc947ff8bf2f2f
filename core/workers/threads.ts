/** Runs hosts in piscina worker threads. Each look-ahead window takes one packed request and one packed reply. */

import { MessageChannel, resourceLimits } from 'node:worker_threads';
import { Piscina } from 'piscina';
import { QuorateError } from '../base/errors/quorate-error.ts';
import type { PlainValue } from '../simulator/kernel/codec.ts';
import type { Executor, WindowRequest, WindowResult } from '../simulator/kernel/executor.ts';
import { compiledModule } from './compiled.ts';
import type { HostThreadTask, ThreadRefusal } from './host-thread.ts';
import { CoordinatorMailbox } from './mailbox.ts';
import type { ProgressBoard } from './progress-board.ts';
import { transferListOf } from './transfer-list.ts';
import { type HostQuery, TransportDecoder, TransportEncoder } from './transport.ts';

export interface ThreadsOptions {
  readonly hostFactoryUrl: string;
  readonly specification: unknown;
  /** Lane -> host name. */
  readonly hosts: ReadonlyMap<number, string>;
  /** Hosts per thread. */
  readonly perThread: number;
  readonly progressBoard: ProgressBoard;
  readonly abort?: AbortSignal | undefined;
  /** The threads of these lanes add the code that they have compiled to the bytecode cache. */
  readonly savingLanes: readonly number[];
}

/** Idle threads of a finished run, kept because starting threads takes longer than most runs. */
let idlePool: Piscina | undefined;

function takeThreads(count: number): Piscina {
  if (idlePool && idlePool.maxThreads >= count) {
    const pool = idlePool;
    idlePool = undefined;
    return pool;
  }

  return new Piscina({
    filename: compiledModule('core/workers/host-thread.cjs'),
    minThreads: 0,
    maxThreads: count,
    idleTimeout: Number.POSITIVE_INFINITY,
    concurrentTasksPerWorker: 1,
    atomics: 'disabled',
    execArgv: [],
    // Host threads inherit the limits of this thread. The main thread has none.
    resourceLimits,
  });
}

/** Keeps the larger pool for the next run and destroys the other. */
async function giveBack(pool: Piscina): Promise<void> {
  const isLarger = !idlePool || idlePool.maxThreads < pool.maxThreads;
  const smallerPool = isLarger ? idlePool : pool;
  if (isLarger) idlePool = pool;
  await smallerPool?.destroy();
}

export class ThreadsExecutor implements Executor {
  private readonly pool: Piscina;
  private readonly threads: HostThread[] = [];
  private readonly threadOf = new Map<number, HostThread>();
  private readonly started: Promise<WindowResult[][]>;

  /** Starts the threads, which load their code while the caller prepares the run. */
  constructor(options: ThreadsOptions) {
    const lanes = [...options.hosts.keys()];
    const count = Math.ceil(lanes.length / options.perThread);
    this.pool = takeThreads(count);
    for (let at = 0; at < count; at++) {
      const threadLanes = lanes.slice(at * options.perThread, (at + 1) * options.perThread);
      const thread = new HostThread(threadLanes, (lane) => options.hosts.get(lane)!);
      this.threads.push(thread);
      for (const lane of threadLanes) this.threadOf.set(lane, thread);
    }
    this.started = Promise.all(this.threads.map((thread) => thread.start(this.pool, options)));
    // Avoid an unhandled rejection. `start` reports the error if it is called.
    this.started.catch(() => {});
  }

  async start(): Promise<readonly WindowResult[]> {
    return (await this.started).flat();
  }

  /** Returns a promise only if a thread is slow, since promises would cost more than most windows. */
  window(requests: readonly WindowRequest[]): WindowResult[] | Promise<WindowResult[]> {
    if (requests.length === 1) return this.threadOf.get(requests[0]!.lane)!.window(requests)();

    const byThread = new Map<HostThread, WindowRequest[]>();
    for (const request of requests) {
      const thread = this.threadOf.get(request.lane)!;
      const threadRequests = byThread.get(thread);
      if (threadRequests) threadRequests.push(request);
      else byThread.set(thread, [request]);
    }

    // All threads get their requests before the first answer is awaited.
    const receivers = [...byThread].map(([thread, threadRequests]) =>
      thread.window(threadRequests),
    );
    const answers = receivers.map((receive) => receive());
    if (answers.every((answer) => Array.isArray(answer))) return answers.flat();
    return Promise.all(answers).then((results) => results.flat());
  }

  async inspect(lane: number, question: PlainValue): Promise<PlainValue> {
    const receive = this.threadOf.get(lane)!.inspect({ lane, question });
    return receive();
  }

  async stop(): Promise<void> {
    for (const { mailbox } of this.threads) mailbox.close();
    const areReusable = await Promise.all(this.threads.map((thread) => thread.ended));
    if (areReusable.every(Boolean)) await giveBack(this.pool);
    else await this.pool.destroy();
  }
}

/** Waits for the answer to a request. It must be called before the thread gets another. */
type Receiver<T> = () => T | Promise<T>;

class HostThread {
  /** Resolves to true if the thread ended normally, and a later run may use it. */
  ended: Promise<boolean> = Promise.resolve(true);
  readonly mailbox: CoordinatorMailbox;
  private readonly task: Pick<HostThreadTask, 'mailbox' | 'lanes'>;
  private readonly encoder = new TransportEncoder();
  private readonly decoder = new TransportDecoder();
  /** The exchange in progress. A query that arrives during a window waits for it. */
  private exchange: Promise<unknown> | undefined;
  /** Set when the thread has died, which may be between two exchanges. */
  private death: QuorateError | undefined;
  private rejectAnswer: (error: Error) => void = () => {};

  constructor(
    private readonly lanes: readonly number[],
    private readonly nameOf: (lane: number) => string,
  ) {
    const { port1, port2 } = new MessageChannel();
    const shared = CoordinatorMailbox.memory();
    this.mailbox = new CoordinatorMailbox({ shared, port: port1 });
    this.task = { lanes, mailbox: { shared, port: port2 } };
  }

  async start(pool: Piscina, options: ThreadsOptions): Promise<WindowResult[]> {
    const { hostFactoryUrl, specification, progressBoard, abort = null } = options;
    const task: HostThreadTask = {
      ...this.task,
      hostFactoryUrl,
      specification,
      progressMemory: progressBoard.shared,
      savesBytecode: this.lanes.some((lane) => options.savingLanes.includes(lane)),
    };
    const running = pool.run(task, {
      transferList: transferListOf(task.mailbox.port),
      signal: abort,
    });
    this.ended = running.then(
      (isReusable: boolean) => isReusable,
      (error: unknown) => {
        this.death = this.toDiedError(error);
        this.rejectAnswer(this.death);
        return false;
      },
    );
    return this.decoder.results(await this.answer());
  }

  window(requests: readonly WindowRequest[]): Receiver<WindowResult[]> {
    return this.ask(this.encoder.requests(requests), (bytes) => this.decoder.results(bytes));
  }

  inspect(query: HostQuery): Receiver<PlainValue> {
    return this.ask(this.encoder.query(query), (bytes) => this.decoder.plain(bytes));
  }

  /**
   * Sends a request, and returns the function that receives its answer. The mailbox holds one request at a time, so a
   * new one waits for the exchange in progress. An answer that comes promptly is returned without a promise.
   */
  private ask<T>(message: Uint8Array, decode: (answer: Uint8Array) => T): Receiver<T> {
    const { exchange, mailbox } = this;
    if (exchange) {
      const sent = exchange.then(() => mailbox.request(message));
      return () => this.awaitExchange(sent.then(() => this.answer()).then(decode));
    }
    mailbox.request(message);
    return () => {
      const answer = mailbox.soonAnswered();
      return answer ? decode(answer) : this.awaitExchange(this.answer().then(decode));
    };
  }

  /** Marks the mailbox as busy until `answer` arrives. A failed exchange stays, so that later requests fail too. */
  private awaitExchange<T>(answer: Promise<T>): Promise<T> {
    this.exchange = answer;
    const release = () => {
      if (this.exchange === answer) this.exchange = undefined;
    };
    answer.then(release, () => {});
    return answer;
  }

  private answer(): Promise<Uint8Array> {
    if (this.death) return Promise.reject(this.death);
    return new Promise((resolve, reject) => {
      this.rejectAnswer = reject;
      this.mailbox.answer().then(resolve, reject);
    });
  }

  private toDiedError(error: unknown): QuorateError {
    if (error instanceof QuorateError) return error;
    if (isRefusal(error)) return new QuorateError(error.code, error.parameters, error.detail);
    const host = this.lanes.map((lane) => this.nameOf(lane)).join(', ');
    const why = error instanceof Error ? error.message : String(error);
    const detail = error instanceof Error ? error.stack : undefined;
    return new QuorateError('executor/thread-died', { host, error: why }, detail);
  }
}

function isRefusal(error: unknown): error is ThreadRefusal {
  return typeof error === 'object' && error !== null && 'parameters' in error;
}
