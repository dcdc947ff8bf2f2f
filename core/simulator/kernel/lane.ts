/**
 * A lane is the event loop of one host, or of the timeline (lane 0), in virtual microseconds. It must fire the same
 * events in the same order whatever the threads and the window sizes are (see coordinator.ts). Two rules ensure that.
 *
 * First, the queue is ordered by `(time, source, sequence)`: the due time, the lane that created the event, and a
 * counter of that lane. If lane 2 has a timer at 5 ms, and packets from lanes 1 and 3 arrive at 5 ms, the order is
 * always: lane 1's packet, the timer, lane 3's packet. Breaking ties by insertion order would not do, because messages
 * are inserted between windows. Whether a packet is queued before or after a timer depends on the window size.
 *
 * Second, an event includes all the promise continuations that it triggers. Take a program that awaits a 10 ms sleep,
 * and then writes to a socket. The timer's event only resolves a promise; the write runs later, as a microtask. If the
 * lane went straight on, the write would happen at the time of some later event, when its process is no longer
 * `current`. So whoever settles a promise calls `markWoken`, and `run` drains the microtask queue before `finish` ends
 * the event. Events that use only callbacks skip the drain. `Machine.enter` also marks the events of a user's program,
 * so that an unhandled rejection is reported while the process that caused it is still current.
 *
 * `await Promise.resolve()` is no substitute for a drain, since it advances a chain of continuations by only one link.
 * A turn of the event loop completes the chain, but is slow. Under Node, windows therefore run outside any microtask,
 * where `drainNow` (microtasks.ts) empties the queue synchronously. Where that is not possible, as in a browser,
 * `runAsync` waits for the event loop instead. The order of events is the same either way.
 */

import type { ErrorParameters } from '../../base/errors/quorate-error.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import { assert, lastViolation } from './assert.ts';
import type { PlainValue } from './codec.ts';
import { EventQueue } from './event-queue.ts';
import type { DataOf, RecordData, RuntimeEvents, RuntimeKind } from './events.ts';
import { FAILED_EVENT } from './failure.ts';
import type { LaneMessage } from './message.ts';
import { canDrainNow, drainMicrotasks, drainNow } from './microtasks.ts';
import { formatSeconds } from './time.ts';
import { type Cause, type EventRef, TraceWriter } from './trace.ts';

export interface LaneEvent {
  time: number;
  readonly source: number;
  readonly sequence: number;
  readonly cause: Cause | undefined;
  /** What happens: a function is called, or a message is received. */
  action: (() => void) | LaneMessage;
  /** Due time on the host's monotonic clock, for {@link Lane.retime}. */
  readonly deadline: number | undefined;
  cancelled: boolean;
}

export interface LaneLimits {
  /** Maximum number of events at the same time. */
  readonly instant: number;
  readonly events: number;
}

export interface LaneOptions {
  readonly index: number;
  readonly name: string;
  /** Minimum time between sending and arrival of a message, microseconds. */
  readonly lookahead: number;
  readonly limits: LaneLimits;
}

/** Notified before each event. The watchdog reads it from another thread. */
export interface ProgressListener {
  enter(lane: number, pid: number, process: string, event: number): void;
  leave(): void;
}

/** What must be in place only while one process runs. */
export interface ProcessContext {
  enter(): void;
  leave(): void;
}

interface RunningProcess {
  readonly pid: number;
  readonly title: string;
  readonly context?: ProcessContext | undefined;
}

/** Larger than the sequence number of any message. */
const AFTER_MESSAGES = 2 ** 48;

export class Lane {
  readonly index: number;
  readonly name: string;
  readonly lookahead: number;
  now = 0;
  cause: Cause | undefined;
  /** The process that is executing now. Only this process may make system calls. */
  current: RunningProcess | undefined;
  receive: (message: LaneMessage) => void = () => {};
  /** Called when an event throws. The host's `Machine` replaces it to attribute the error to a process. */
  onThrow: (error: unknown) => void = (error) => {
    throw error;
  };
  /** Called at the end of every event, as part of that event. Unset unless something is observing the lane. */
  afterEvent: (() => void) | undefined;
  progress: ProgressListener | undefined;
  frozen = false;
  /** Stack trace of the failure. Not part of the trace, because it differs between environments. */
  detail = '';

  private readonly limits: LaneLimits;
  private readonly trace: TraceWriter;
  private queue = new EventQueue<LaneEvent>();
  annotationCount = 0;
  private readonly topics = new Set<string>();
  private outbox: LaneMessage[] = [];
  private sequence = 0;
  private cancelled = 0;
  fired = 0;
  private eventsAtSameTime = 0;
  private limit = 0;
  private resolved = false;
  private violationBeforeEvent = lastViolation();
  private readonly held: Promise<unknown>[] = [];

  constructor(options: LaneOptions) {
    this.index = options.index;
    this.name = options.name;
    this.lookahead = options.lookahead;
    this.limits = options.limits;
    this.trace = new TraceWriter(options.index);
  }

  /** Schedules an event of this lane, at `time` or now, whichever is later. */
  at(
    time: number,
    run: () => void,
    cause: Cause | undefined = this.cause,
    deadline?: number,
  ): LaneEvent {
    assert(!Number.isNaN(time), 'the time of an event is a number');
    const event: LaneEvent = {
      time: Math.max(time, this.now),
      source: this.index,
      sequence: this.sequence++,
      cause,
      action: run,
      deadline,
      cancelled: false,
    };
    this.queue.push(event);
    return event;
  }

  /** Schedules an event for now, after all messages that have arrived from `source` for this time. */
  afterMessagesFrom(source: number, run: () => void): void {
    const { now: time, cause } = this;
    const sequence = AFTER_MESSAGES + this.sequence++;
    this.queue.push({
      time,
      source,
      sequence,
      cause,
      action: run,
      deadline: undefined,
      cancelled: false,
    });
  }

  cancel(event: LaneEvent): void {
    if (event.cancelled) return;
    event.cancelled = true;
    // A cancelled event stays in the queue until it is popped or purged, so drop its closure to free memory.
    event.action = noop;
    this.cancelled++;
    if (this.cancelled > 32 && this.cancelled * 2 > this.queue.length) this.removeCancelled();
  }

  /** Recomputes the time of all pending events with a `deadline`, after a clock fault. */
  retime(timeOf: (deadline: number) => number): void {
    for (const event of this.queue.events) {
      if (event.deadline !== undefined) event.time = Math.max(timeOf(event.deadline), this.now);
    }
    this.removeCancelled();
  }

  /** Sends a message that arrives at `time`, at least one look-ahead from now. */
  send(to: number, time: number, body: PlainValue): void {
    assert(time >= this.now + this.lookahead, 'a message takes at least one look-ahead');
    const { index: source, cause } = this;
    this.outbox.push({ to, time, source, sequence: this.sequence++, cause, body });
    this.limitWindow();
  }

  /** Sends a message that the timeline gets before this instant's events of the trace, whose numbers are not negative. */
  sendToTimelineFirst(body: PlainValue): void {
    const { index: source, cause } = this;
    const sequence = this.sequence++ - AFTER_MESSAGES;
    this.outbox.push({ to: 0, time: this.now + this.lookahead, source, sequence, cause, body });
    this.limitWindow();
  }

  deliver(message: LaneMessage): void {
    assert(message.to === this.index, 'a message is delivered to its recipient');
    assert(message.time >= this.now, 'no lane runs past the arrival of a message');
    this.queue.push({
      time: message.time,
      source: message.source,
      sequence: message.sequence,
      cause: message.cause,
      action: message,
      deadline: undefined,
      cancelled: false,
    });
  }

  /** Adds an event to the trace, and makes it the cause of everything else that the current lane event does. */
  emit<K extends string>(kind: K, data: DataOf<K>, pid = 0, awaits?: readonly string[]): EventRef {
    const ref = this.trace.write(this.now, pid, kind, data, this.cause, awaits);
    this.cause = ref;
    this.limitWindow();
    return ref;
  }

  /** Like `emit`. Readers find the fields of `wording` in the event's data, but they are not hashed. */
  emitWorded<K extends RuntimeKind, Worded extends keyof RuntimeEvents[K]>(
    kind: K,
    data: Omit<RuntimeEvents[K], NoInfer<Worded>> & RecordData,
    wording: Pick<RuntimeEvents[K], Worded> & RecordData,
    pid = 0,
  ): void {
    this.cause = this.trace.write(this.now, pid, kind, data, this.cause, [], wording);
    this.limitWindow();
  }

  /** Adds an annotation to the trace, at most once per topic. */
  annotateOnce(topic: string, words: readonly string[]): void {
    if (this.topics.has(topic)) return;
    this.topics.add(topic);
    this.trace.annotate(this.now, words);
  }

  /** Attaches an annotation to the trace. Annotations are never dropped, so the caller must limit them. */
  annotate(words: readonly string[]): void {
    this.annotationCount++;
    this.trace.annotate(this.now, words);
  }

  switchTo(process: RunningProcess | undefined): void {
    this.current?.context?.leave();
    this.current = process;
    process?.context?.enter();
  }

  /** Call when a kernel promise settles, so that the lane runs its continuations before the next event. */
  markWoken(): void {
    this.resolved = true;
  }

  /** Freezes virtual time until a promise from outside the simulation settles, such as a wait for user input. */
  hold<T>(promise: Promise<T>): Promise<T> {
    this.resolved = true;
    this.held.push(promise.catch(() => {}));
    return promise;
  }

  /** Ends the run with a failure of this lane, which fires no more events. */
  fail(code: ErrorCode, parameters: ErrorParameters, detail = ''): void {
    if (this.frozen) return;
    this.emitWorded(FAILED_EVENT, { code }, { parameters }, this.current?.pid ?? 0);
    this.detail = detail;
    this.frozen = true;
  }

  get next(): number {
    if (this.frozen) return Number.POSITIVE_INFINITY;
    this.skipCancelled();
    return this.queue.peek()?.time ?? Number.POSITIVE_INFINITY;
  }

  /** Fires the events before `end`. Stops sooner if a reply from another lane could arrive before then. */
  run(end: number): void | Promise<void> {
    this.limit = end;
    while (this.next < this.limit) {
      this.fire();
      while (this.resolved) {
        if (this.held.length > 0 || !canDrainNow()) return this.runAsync();
        this.resolved = false;
        drainNow();
      }
      this.finish();
    }
  }

  step(): void | Promise<void> {
    this.limit = Number.NEGATIVE_INFINITY;
    this.fire();
    return this.resolved ? this.runAsync() : this.finish();
  }

  takeOutbox(): LaneMessage[] {
    const taken = this.outbox;
    if (taken.length > 0) this.outbox = [];
    return taken;
  }

  takeTrace(): Uint8Array {
    return this.trace.take();
  }

  /** Waits for pending promise continuations to finish, then fires the remaining events of the window. */
  private async runAsync(): Promise<void> {
    for (;;) {
      while (this.resolved) {
        this.resolved = false;
        if (this.held.length > 0) await Promise.all(this.held.splice(0));
        await drainMicrotasks();
      }
      this.finish();
      if (this.next >= this.limit) return;
      this.fire();
    }
  }

  private fire(): void {
    const event = this.queue.pop()!;
    this.advanceTo(event);
    this.cause = event.cause;
    this.violationBeforeEvent = lastViolation();
    try {
      const { action } = event;
      if (typeof action === 'function') action();
      else this.receive(action);
    } catch (error) {
      this.onThrow(error);
    }
    this.checkLimits();
  }

  private finish(): void {
    // Fail the lane if an assertion failed during this event. The timeline (lane 0) reports its errors itself.
    const violation = lastViolation();
    if (violation && violation !== this.violationBeforeEvent && this.index !== 0) {
      this.fail(violation.code, violation.parameters, violation.detail);
    }
    this.switchTo(undefined);
    this.afterEvent?.();
    this.cause = undefined;
    this.progress?.leave();
  }

  private advanceTo(event: LaneEvent): void {
    assert(event.time >= this.now, 'the events of a lane fire in order of time');
    this.fired++;
    this.eventsAtSameTime = event.time === this.now ? this.eventsAtSameTime + 1 : 1;
    this.now = event.time;
  }

  private checkLimits(): void {
    if (this.eventsAtSameTime > this.limits.instant)
      this.failAtLimit('kernel/livelock', this.eventsAtSameTime);
    else if (this.fired > this.limits.events)
      this.failAtLimit('kernel/too-many-events', this.fired);
  }

  private failAtLimit(code: ErrorCode, events: number): void {
    this.fail(code, {
      process: this.current ? this.current.title : 'the host itself',
      host: this.name,
      events,
      time: formatSeconds(this.now),
    });
  }

  /** Ends the window before the earliest possible reply, which is two look-aheads from now. */
  private limitWindow(): void {
    const reach = this.now + 2 * this.lookahead;
    if (reach < this.limit) this.limit = reach;
  }

  private skipCancelled(): void {
    for (let head = this.queue.peek(); head?.cancelled; head = this.queue.peek()) {
      this.queue.pop();
      this.cancelled--;
    }
  }

  private removeCancelled(): void {
    this.queue = new EventQueue(this.queue.events.filter((event) => !event.cancelled));
    this.cancelled = 0;
  }
}

function noop(): void {}
