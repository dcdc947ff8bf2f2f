/** The event loop of a Node process, in virtual time. Also detects when nothing keeps the process alive. */

import { AsyncResource } from 'node:async_hooks';
import type { GuestSystem } from '../../../core/plugin/guest.ts';
import type { System, Timer } from '../../../core/plugin/index.ts';
import { ThreadLease, type ThreadTenant } from './thread.ts';

type Task = () => void;

/** After this many clock reads or loop iterations at one instant, a program counts as busy-waiting. */
const BUSY_ROUNDS = 1_000;
const BUSY_READ_MS = 0.01;
const BUSY_ROUND_MS = 0.1;
/** The duration of a call that Node runs in its thread pool. */
export const POOL_MS = 0.1;

export class Loop {
  /** Runs as a task when nothing keeps the process alive. */
  onIdle: Task = () => {};
  /** Gets the events that Node emits on `process`, including `uncaughtException`. */
  onEvent: ThreadTenant['emit'] = () => {};

  private readonly sys: System;
  private readonly lease: ThreadLease;
  private readonly tasks: Task[] = [];
  private readonly outputs: Task[] = [];
  private readonly cleanups: Task[] = [];
  private readonly keepers = new Set<object>();
  private immediates: Task[] = [];
  private isDraining = false;
  /** The number of synchronous calls that have returned but whose simulated duration has not yet elapsed. */
  private blocks = 0;
  private clockReads = 0;
  private aheadMs = 0;
  private rounds = 0;
  private lastRoundMs = -1;

  constructor(
    private readonly guest: GuestSystem,
    owns: ThreadTenant['owns'],
  ) {
    this.sys = guest.sys;
    const emit: ThreadTenant['emit'] = (...parts) => this.guarded(() => this.onEvent(...parts));
    this.lease = new ThreadLease({ guarded: (task) => this.guarded(task), emit, owns });
  }

  get isIdle(): boolean {
    return this.keepers.size === 0 && this.tasks.length === 0 && this.blocks === 0;
  }

  /** Milliseconds. */
  monotonic(): number {
    return this.sys.clock.monotonic() + this.readAhead();
  }

  wall(): number {
    return this.sys.clock.wall() + Math.floor(this.readAhead());
  }

  /** Sets whether `keeper` keeps the process alive. */
  keep(keeper: object, keeps: boolean): void {
    if (keeps) this.keepers.add(keeper);
    else this.keepers.delete(keeper);
  }

  /** Queues program code to run in the current simulator event. Called from system callbacks. */
  run(task: Task): void {
    this.tasks.push(task);
    this.wake();
  }

  /** Runs `task` after `ms`. The timer does not keep the process alive. */
  timer(ms: number, task: Task): Timer {
    let isDue = true;
    // Checks `isDue` again, because a paused or blocked process can cancel a timer that has already fired.
    const fire = () => this.run(() => isDue && task());
    const timer = this.guest.isAlive ? this.sys.timer(ms + this.aheadMs, fire) : undefined;
    return {
      cancel() {
        isDue = false;
        timer?.cancel();
      },
    };
  }

  /** Runs `task` after the events that are due. It does not keep the process alive. */
  immediate(task: Task): void {
    if (this.immediates.push(task) > 1 || !this.guest.isAlive) return;
    this.rounds = this.sys.clock.monotonic() === this.lastRoundMs ? this.rounds + 1 : 0;
    this.sys.timer(this.rounds > BUSY_ROUNDS ? BUSY_ROUND_MS : 0, () => {
      const { immediates } = this;
      this.immediates = [];
      this.lastRoundMs = this.sys.clock.monotonic();
      for (const immediate of immediates) this.run(immediate);
    });
  }

  /** Keeps the process alive until `start` calls back. `task` then runs in the caller's context. */
  request<A extends unknown[]>(
    start: (done: (...values: A) => void) => void,
    task: (...values: A) => void,
  ): void {
    if (!this.guest.isAlive) return;
    const bound = inContext(task);
    start((...values) =>
      this.run(() => {
        this.keep(bound, false);
        bound(...values);
      }),
    );
    this.keep(bound, true);
  }

  /** Like {@link immediate}, but keeps the process alive. */
  soon(task: Task): void {
    this.request((done) => this.immediate(done), task);
  }

  /** Runs `task` after a short delay, to model work in Node's thread pool. */
  later(task: Task, ms = POOL_MS): void {
    this.request((done) => this.sys.timer(ms + this.aheadMs, done), task);
  }

  /** Models a blocking call: holds back all tasks and output until `start` calls `done`. */
  block(start: (done: Task) => void): void {
    this.blocks++;
    start(() => {
      this.blocks--;
      this.wake();
    });
  }

  /** Queues a call with effects outside the process, so that all writes of one task are sent together. */
  output(call: Task): void {
    this.outputs.push(call);
  }

  /** Runs `cleanup` as soon as no code of the program is on the stack. */
  cleanUp(cleanup: Task): void {
    if (this.isDraining) this.cleanups.push(cleanup);
    else cleanup();
  }

  flush(isLast = false): void {
    if (!isLast && (this.blocks > 0 || this.aheadMs > 0)) return;
    for (const call of this.outputs.splice(0)) if (this.guest.isAlive) call();
  }

  guarded(task: Task): void {
    try {
      if (this.guest.isAlive) task();
    } catch (error) {
      // Guarded too, because a process that exits in the handler unwinds by throwing.
      this.guarded(() => this.onEvent('uncaughtException', error, 'uncaughtException'));
    }
  }

  private readAhead(): number {
    if (++this.clockReads > BUSY_ROUNDS) this.aheadMs += BUSY_READ_MS;
    return this.aheadMs;
  }

  private wake(): void {
    if (this.isDraining) return;
    this.isDraining = true;
    this.guest.hold(this.drain());
  }

  private async drain(): Promise<void> {
    this.flush();
    while (this.guest.isAlive && this.blocks === 0) {
      const task = this.isIdle ? this.onIdle : this.tasks.shift();
      if (!task) break;
      await this.lease.run(task);
      const { aheadMs } = this;
      this.clockReads = 0;
      this.aheadMs = 0;
      if (aheadMs > 0) this.block((done) => this.sys.timer(aheadMs, done));
      this.flush();
    }

    this.isDraining = false;
    for (const cleanup of this.cleanups.splice(0)) cleanup();
  }
}

/** Binds a callback to the current stores of `AsyncLocalStorage`. */
export function inContext<A extends unknown[]>(task: (...values: A) => void): typeof task {
  const resource = new AsyncResource('Quorate');
  return (...values) => resource.runInAsyncScope(task, undefined, ...values);
}
