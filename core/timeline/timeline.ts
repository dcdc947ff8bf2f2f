/**
 * Runs the timeline as a pseudo-host on lane 0. Events and commands between it and hosts take one look-ahead.
 *
 * The look-ahead is the minimum time that a message needs between two lanes. Steps must wait through `sleepUntil` or
 * `until`, whose promises tell the lane to run their continuations before its next event.
 */

import type { Step } from '../scenario/model.ts';
import { encodeHostCommand, type HostCommand } from '../simulator/host/control/control.ts';
import { DAEMON_DATA_CHANGED, PROCESS_ACTED, SHOWED_TRANSIENT } from '../simulator/host/kinds.ts';
import { GAP_MESSAGE, type ReportedGap } from '../simulator/host/records/gaps.ts';
import type { Transient } from '../simulator/host/system.ts';
import type { PlainValue } from '../simulator/kernel/codec.ts';
import type { Timeline } from '../simulator/kernel/coordinator.ts';
import { FAILED_EVENT } from '../simulator/kernel/failure.ts';
import { Lane } from '../simulator/kernel/lane.ts';
import type { RecordOf, TraceRecord } from '../simulator/kernel/trace.ts';

const LIMITS = { instant: 1_000_000, events: Number.MAX_SAFE_INTEGER };

type Listener = (record: TraceRecord) => void;

/** `abandon` is a stop after which nobody needs a pass, so it does without the last watch of real members. */
export type TimelineInput =
  readonly ['step', Step] | readonly ['stop' | 'abandon', graceMicros?: number];

interface Waiter {
  /** The event kinds that can settle the promise; undefined means any kind. */
  readonly kinds: ReadonlySet<string> | undefined;
  /** Called after every event. Returns true once the promise is settled. */
  readonly poll: () => boolean;
}

type Subscriber = (record: TraceRecord | undefined) => void;

export class TimelineHost implements Timeline {
  readonly lane: Lane;
  endedAt: number | undefined;
  /** Whether the timeline may go on after `endedAt`, for the watch's overtime (core/runner/phases/overtime.ts). */
  mayResume = false;
  /** Set by `suspend`, in a replay that stops the timeline to test whether clients can write at that moment. */
  isSuspended = false;
  /** The number of commands so far that may change a host. */
  actionCount = 0;
  onInput: (input: TimelineInput) => void = () => {};
  onQuietAnswer: (id: number, answer: PlainValue) => void = () => {};
  onTransientShown: (lane: number, pid: number, shown: Transient) => void = () => {};
  onDaemonDataChanged: (lane: number) => void = () => {};
  onProcessActed: (lane: number, pid: number) => void = () => {};
  onGap: (lane: number, gap: ReportedGap) => void = () => {};
  private readonly listeners = new Map<string, Listener[]>();
  private readonly actionListeners: (() => void)[] = [];
  private readonly subscribers = new Set<Subscriber>();
  private waiters: Waiter[] = [];
  /** While an event of a host is being observed: resolves the promises that it has settled. */
  private deferredWakeUps: (() => void)[] | undefined;

  constructor(
    private readonly lanes: ReadonlyMap<string, number>,
    lookahead: number,
  ) {
    this.lane = new Lane({ index: 0, name: 'the timeline', lookahead, limits: LIMITS });
    this.lane.receive = ({ body, source }) => {
      // A trace event arrives as an object. All other messages are arrays that start with a tag.
      if (!Array.isArray(body)) this.observe(body as unknown as TraceRecord);
      else if (body[0] === 'answer') this.onQuietAnswer(body[1], body[2]);
      else if (body[0] === DAEMON_DATA_CHANGED) this.onDaemonDataChanged(source);
      else if (body[0] === PROCESS_ACTED) this.onProcessActed(source, body[1]);
      else if (body[0] === SHOWED_TRANSIENT) this.onTransientShown(source, body[1], body[2]);
      else if (body[0] === GAP_MESSAGE) this.onGap(source, body[1]);
      else this.onInput(body as unknown as TimelineInput);
    };

    // Makes `observes` true for this kind, even without a listener.
    this.listeners.set(FAILED_EVENT, []);
  }

  get now(): number {
    return this.lane.now;
  }

  /** The time after which the effect of a command to a host is visible here, in microseconds. */
  get roundTripUs(): number {
    return 2 * this.lane.lookahead + 1;
  }

  observes(kind: string): boolean {
    return this.listeners.has(kind);
  }

  /**
   * Handles a host's event. Code that awaited the event resumes only after the host's other events of the same instant.
   */
  observe(record: TraceRecord): void {
    const deferredWakeUps: (() => void)[] = [];
    this.deferredWakeUps = deferredWakeUps;
    for (const listener of this.listeners.get(record.kind) ?? []) listener(record);
    this.changed(record);
    this.deferredWakeUps = undefined;
    if (deferredWakeUps.length === 0) return;
    this.lane.afterMessagesFrom(record.lane, () => {
      for (const resolve of deferredWakeUps) resolve();
    });
  }

  /** Registers a listener for every event of a kind. Listeners are called in order of registration. */
  on<K extends string>(kind: K, listener: (record: RecordOf<K>) => void): void {
    this.listeners.getOrInsertComputed(kind, () => []).push(listener as Listener);
  }

  /**
   * Calls `subscriber` after the listeners of each observed event, and after each change without an event.
   * Returns a function that ends this.
   */
  subscribe(subscriber: Subscriber): () => void {
    this.subscribers.add(subscriber);
    return () => void this.subscribers.delete(subscriber);
  }

  laneOf(host: string): number {
    return this.lanes.get(host)!;
  }

  /** @param isAction whether the command may change what the cluster does for a client */
  send(host: string, control: HostCommand, isAction = !isProbe(control)): void {
    if (this.isSuspended) return;
    this.deliver(host, control);
    if (!isAction) return;
    this.actionCount++;
    for (const listener of this.actionListeners) listener();
  }

  /** Registers a listener that is called after each command that may change a host. */
  onAction(listener: () => void): void {
    this.actionListeners.push(listener);
  }

  /** Leaves the hosts to themselves: no step goes on, no fault is healed and no check is sampled. */
  suspend(): void {
    this.isSuspended = true;
    this.subscribers.clear();
    this.waiters = [];
  }

  /** Like `send`, but also works while the timeline is suspended. */
  deliver(host: string, control: HostCommand): void {
    this.lane.send(this.laneOf(host), this.now + this.lane.lookahead, encodeHostCommand(control));
  }

  /** Resolves at `time`, or immediately if that time has passed. */
  sleepUntil(time: number): Promise<void> {
    return this.promise((resolve) => {
      this.lane.at(time, () => resolve(undefined));
    });
  }

  /**
   * Resolves when `probe` returns a value, or with `undefined` at the deadline.
   * @param kinds the only events that can change the result of `probe`; all by default
   */
  until<T>(
    probe: () => T | undefined,
    deadline = Number.POSITIVE_INFINITY,
    kinds?: ReadonlySet<string>,
  ): Promise<T | undefined> {
    const currentValue = probe();
    if (currentValue !== undefined) return Promise.resolve(currentValue);

    return this.promise<T | undefined>((resolve) => {
      let isSettled = false;
      const settle = (value: T | undefined) => {
        isSettled = true;
        resolve(value);
      };

      const poll = () => {
        const value = isSettled ? undefined : probe();
        if (value !== undefined) settle(value);
        return isSettled;
      };

      this.waiters.push({ kinds, poll });
      if (deadline < Number.POSITIVE_INFINITY) {
        this.lane.at(deadline, () => {
          if (!isSettled) settle(undefined);
        });
      }
    });
  }

  /** Notifies subscribers and pending `until` calls. Omit `record` after a change that had no event, such as a partition. */
  changed(record?: TraceRecord): void {
    for (const subscriber of this.subscribers) subscriber(record);
    this.pollWaiters(record);
  }

  /** Settles the pending `until` calls whose probe now has a value. */
  pollWaiters(record?: TraceRecord): void {
    if (this.waiters.length === 0) return;
    const concerns = (kinds: Waiter['kinds']) => !record || !kinds || kinds.has(record.kind);
    this.waiters = this.waiters.filter(({ kinds, poll }) => !concerns(kinds) || !poll());
  }

  end({ mayResume = false } = {}): void {
    if (this.endedAt !== undefined || this.isSuspended) return;
    this.endedAt = this.now;
    this.mayResume = mayResume;
    this.lane.frozen = true;
  }

  resume(): void {
    this.endedAt = undefined;
    this.mayResume = false;
    this.lane.frozen = false;
  }

  private promise<T>(start: (resolve: (value: T) => void) => void): Promise<T> {
    return new Promise((resolve) =>
      start((value) => {
        const wake = () => {
          if (this.isSuspended) return;
          this.lane.markWoken();
          resolve(value);
        };
        if (this.deferredWakeUps) this.deferredWakeUps.push(wake);
        else wake();
      }),
    );
  }
}

function isProbe({ verb }: HostCommand): boolean {
  return verb === 'probe' || verb === 'unprobe';
}
