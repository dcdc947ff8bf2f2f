/**
 * Advances virtual time in windows, so that hosts can run in parallel and still give the trace of a sequential run
 * (conservative parallel simulation, as in Shadow). Each host is a lane with its own event queue and clock, and lane 0
 * is the timeline. Lanes exchange their messages only between windows.
 *
 * The invariant: no lane runs past the arrival time of a message that it has yet to receive. Nothing can be rolled
 * back, so `Lane.deliver` and `route` assert this. It rests on the look-ahead L, the minimum delay of any message: the
 * cluster's network latency, but at most 1 ms. A message sent in `[T, T + L)` cannot arrive in that interval.
 *
 * Windows of length L would be safe, but a host that works alone would need one for nearly every event. So `windowEnds`
 * lets each lane run until L after the first event of any other lane. With L = 1 ms:
 *
 *     lane A: next event at 10 ms    may run until 51 ms, since B sends nothing before 50 ms
 *     lane B: next event at 50 ms    must wait, since a message from A may arrive at 11 ms
 *
 * That assumes that A does not wake B. If A sends a request at 20 ms, the reply can be back at 22 ms, so
 * `Lane.limitWindow` ends A's window there. Emitting a trace event does the same, as the timeline may react to it. A
 * message that waits in an inbox counts as its recipient's next event (`scheduleNoLaterThan`, `earliestArrival`);
 * otherwise an idle host would never wake, and the other lanes would run past its reply.
 *
 * The timeline obeys the same rule: it sees a host's event after L (`forwardToTimeline`), and its commands take another
 * L. Letting it react between two windows would be simpler, but the time of a fault would then depend on where the
 * windows end. For the same reason, `outcome` cuts the trace at the end of the run, which some hosts may have passed.
 * `--verify-determinism` compares the traces of several window sizes, through the `windows` option.
 */

import { assert } from './assert.ts';
import type { PlainValue } from './codec.ts';
import type { Executor, WindowRequest, WindowResult } from './executor.ts';
import type { Lane } from './lane.ts';
import { LaneHeap } from './lane-heap.ts';
import type { LaneMessage } from './message.ts';
import { canDrainNow, drainNow, outsideMicrotasks } from './microtasks.ts';
import type { PageStore } from './page-store.ts';
import type { Annotation, TraceRecord } from './trace.ts';
import { TraceLog } from './trace-log.ts';

/** The window size: `reach` for the longest safe windows, a length in microseconds, or `heap` for event by event. */
export type WindowMode = 'reach' | 'heap' | number;

export interface Timeline {
  readonly lane: Lane;
  observes(kind: string): boolean;
  /** Passes a host's trace record to the timeline. Runs on lane 0, one look-ahead after the recorded event. */
  observe(record: TraceRecord): void;
  /** The time at which the run ended. Events from this time on do not count. */
  readonly endedAt: number | undefined;
  /** Set if the timeline may go on after `endedAt`, so that no host may run ahead of it. */
  readonly mayResume?: boolean;
}

/**
 * Synchronizes the run with a clock and delivers external messages. Each message gets a time that no
 * lane has reached yet, so replaying the same messages as input gives an identical run.
 */
export interface Pacer {
  /** The latest virtual time at which events may run now. Read it after calling `due`. */
  readonly horizon: number;
  /** Returns new messages in time order. No lane has run beyond `executed`; `next` is the time of the next event. */
  take(executed: number, next: number): readonly LaneMessage[];
  /** Resolves when an event at `next` may be due or a message arrives. Returns undefined if it is due now. */
  due(next: number): Promise<void> | undefined;
}

/** Called between windows with the start time of the next one. Returning true ends the run there. */
type Interruption = (time: number) => boolean;

export interface CoordinatorOptions {
  readonly lanes: number;
  readonly lookahead: number;
  readonly windows: WindowMode;
  /** Number of records to keep per lane: 0 for none, Infinity for all. */
  readonly keepTrace: number;
  readonly pageStore?: PageStore | undefined;
  /** Ties virtual time to a clock. If unset, the run goes as fast as possible. */
  readonly pace?: Pacer | undefined;
  readonly inputs?: readonly LaneMessage[] | undefined;
  readonly interrupted: Interruption;
  /** Called between windows, so that the thread can still receive messages when it also runs the hosts. */
  readonly yieldToEventLoop?: (() => Promise<void> | undefined) | undefined;
}

export interface RunOutcome {
  readonly log: TraceLog;
  readonly hash: string;
  readonly events: number;
  readonly windows: number;
  readonly end: number;
  readonly reason: 'ended' | 'idle' | 'interrupted';
  /** Stack traces of failures by lane. Not part of the trace. */
  readonly details: ReadonlyMap<number, string>;
}

type Results = readonly WindowResult[];

const TIMELINE = 0;
/** The longest window in microseconds, so that a run with one busy lane can still be interrupted. */
const MAX_WINDOW = 1_000_000;
/** The most windows in one turn of the event loop, so that the thread still receives messages. */
const WINDOWS_PER_TURN = 512;

const noKinds = (): boolean => false;

export class Coordinator {
  /** The events that all hosts have fired so far. */
  firedEvents = 0;
  private readonly log: TraceLog;
  private readonly agenda: LaneHeap;
  private readonly inboxes: LaneMessage[][];
  private readonly firedByLane: number[];
  private windowCount = 0;
  private executed = 0;
  private isDone: Interruption = () => false;
  private readonly details = new Map<number, string>();
  private readonly observed = (kind: string): boolean => this.timeline.observes(kind);

  constructor(
    private readonly executor: Executor,
    private readonly timeline: Timeline,
    private readonly options: CoordinatorOptions,
  ) {
    this.log = new TraceLog(options.lanes, options.keepTrace, options.pageStore);
    this.agenda = new LaneHeap(options.lanes);
    this.inboxes = Array.from({ length: options.lanes }, () => []);
    this.firedByLane = this.inboxes.map(() => 0);
    for (const message of options.inputs ?? []) this.route(message);
  }

  async run(): Promise<RunOutcome> {
    this.applyResults(await this.executor.start());
    return this.untilEnd();
  }

  /** Goes on after the timeline has resumed. The trace stays as it was at the first end. */
  async resume(isDone: Interruption = () => false): Promise<RunOutcome['reason']> {
    this.log.discardLater();
    return (await this.goOn(isDone)).reason;
  }

  /** Like `resume`, but adds to the trace. Readers of the earlier outcome must not be used any more. */
  extend(isDone: Interruption): Promise<RunOutcome> {
    this.log.reopen();
    return this.goOn(isDone);
  }

  private goOn(isDone: Interruption): Promise<RunOutcome> {
    this.isDone = isDone;
    this.applyTimelineResult();
    return this.untilEnd();
  }

  private async untilEnd(): Promise<RunOutcome> {
    // With a pace, most windows wait anyway.
    const isWithoutWaits = !this.options.pace;
    const advance = () => this.advance();
    for (;;) {
      const outcome = await (isWithoutWaits
        ? outsideMicrotasks<RunOutcome | void>(advance)
        : advance());
      if (outcome) return outcome;
    }
  }

  /** Returns the most recent finalized trace records in merged order, and the number of records before them. */
  tail(): { readonly before: number; readonly records: readonly TraceRecord[] } {
    return this.log.tail();
  }

  /** Returns the records that the timeline can see, which are at least one look-ahead old. */
  visibleRecords(wants?: (kind: string) => boolean): TraceRecord[] {
    return this.log.before(this.timeline.lane.now - this.options.lookahead + 1, wants);
  }

  annotations(before: number): Annotation[] {
    return this.log.annotations(before);
  }

  /** Reads a host's state between windows, even if its lane has failed. Null if the executor cannot. */
  readonly inspectHost = (lane: number, probe: PlainValue): PlainValue | Promise<PlainValue> =>
    this.executor.inspect?.(lane, probe) ?? null;

  /** Sends a query to a host after the end of the run. The answer is not part of the run. */
  async queryHost(to: number, body: PlainValue): Promise<readonly TraceRecord[]> {
    const { lane, mayResume } = this.timeline;
    const arrival = lane.now + this.options.lookahead;
    // If the run may go on, no host has passed that time, and none may do so alone.
    const time = mayResume ? arrival : Math.max(this.executed, arrival);
    const query = { to, time, source: TIMELINE, sequence: 0, cause: undefined, body };
    const inbox = [...this.takeInbox(to), query];
    const [result] = await this.executor.window([{ lane: to, end: time + 1, inbox }]);
    if (!result) return [];

    const records = this.log.push(to, result.trace);
    // The host has also fired its own events up to the query. A run that goes on must not lose what they have sent.
    if (mayResume)
      this.applyResult(
        result,
        records.filter(({ kind }) => this.observed(kind)),
      );
    return records;
  }

  /** Runs some windows. Returns early if the run ends, or has to wait for the returned promise. */
  private advance(): RunOutcome | Promise<void> | undefined {
    const { pace } = this.options;
    for (let left = WINDOWS_PER_TURN; left > 0; left--) {
      if (pace)
        for (const message of pace.take(this.executed, this.agenda.first)) this.route(message);

      const next = this.agenda.first;
      const ended = this.timeline.endedAt ?? Number.POSITIVE_INFINITY;
      if (ended <= next && ended < Number.POSITIVE_INFINITY) return this.outcome(ended, 'ended');
      if (next === Number.POSITIVE_INFINITY && !pace)
        return this.outcome(this.timeline.lane.now + 1, 'idle');

      const listening = this.options.yieldToEventLoop?.();
      if (listening) return listening;
      if (this.options.interrupted(next) || this.isDone(next))
        return this.outcome(next, 'interrupted');

      const waiting = pace?.due(next);
      if (waiting) return waiting;

      this.log.seal(next);
      this.windowCount++;

      const running = this.options.windows === 'heap' ? this.step(next) : this.window(next);
      if (running instanceof Promise || !canDrainNow())
        return Promise.resolve(running).then((results) => this.applyResults(results));

      // A program that awaits a promise of its own fails here, in the window in which it did so.
      drainNow();
      this.applyResults(running);
    }

    return undefined;
  }

  private window(start: number): Results | Promise<Results> {
    const { agenda, timeline } = this;
    const { reach, othersEnd } = this.windowEnds(start);
    assert(start < othersEnd && othersEnd <= reach, 'a window includes its first event');
    this.executed = Math.max(this.executed, reach);

    const requests: WindowRequest[] = [];
    let timelineEnd: number | undefined;
    for (const lane of agenda.before(othersEnd)) {
      const end = agenda.timeOf(lane) === start ? reach : othersEnd;
      if (lane === TIMELINE) timelineEnd = end;
      else requests.push({ lane, end, inbox: this.takeInbox(lane) });
    }

    const running = requests.length > 0 ? this.executor.window(requests) : [];
    if (timelineEnd === undefined) return running;

    this.deliverToTimeline();
    const handled = timeline.lane.run(timelineEnd);
    return handled ? handled.then(() => running) : running;
  }

  /** Fires the first event in `(time, lane)` order. */
  private async step(next: number): Promise<Results> {
    const lane = Math.min(
      ...this.agenda.before(next + 1).filter((due) => this.agenda.timeOf(due) === next),
    );
    if (lane !== TIMELINE) return [await this.executor.step!(lane, this.takeInbox(lane))];
    this.deliverToTimeline();
    await this.timeline.lane.step();
    return [];
  }

  /**
   * Each lane may run until one look-ahead after the first event of any other lane. The window ends at
   * `reach` for the lane with the earliest event, and at `othersEnd` for all other lanes.
   */
  private windowEnds(start: number): { readonly reach: number; readonly othersEnd: number } {
    const { windows, lookahead, pace } = this.options;
    if (typeof windows === 'number') return { reach: start + windows, othersEnd: start + windows };
    const due = pace ? pace.horizon + 1 : Number.POSITIVE_INFINITY;
    const maxEnd = start + Math.max(lookahead, MAX_WINDOW);
    const reach = Math.min(this.agenda.second + lookahead, maxEnd, due);
    return { reach, othersEnd: Math.min(start + lookahead, due) };
  }

  private takeInbox(lane: number): LaneMessage[] {
    const inbox = this.inboxes[lane]!;
    if (inbox.length > 0) this.inboxes[lane] = [];
    return inbox;
  }

  private deliverToTimeline(): void {
    for (const message of this.takeInbox(TIMELINE)) this.timeline.lane.deliver(message);
  }

  private applyResults(results: Results): void {
    for (const result of results)
      this.applyResult(result, this.log.push(result.lane, result.trace, this.observed));
    this.applyTimelineResult();
  }

  private applyResult(result: WindowResult, observed: readonly TraceRecord[]): void {
    const { lane, next, fired, outbox, detail } = result;
    assert(next >= this.log.sealedUntil, 'a host has no event before the start of its window');
    this.agenda.set(lane, Math.min(next, this.earliestArrival(lane)));
    this.firedEvents += fired - this.firedByLane[lane]!;
    this.firedByLane[lane] = fired;
    if (detail !== '') this.details.set(lane, detail);
    for (const message of outbox) this.route(message);
    for (const record of observed) this.forwardToTimeline(record);
  }

  private applyTimelineResult(): void {
    const { lane, mayResume } = this.timeline;
    const next = mayResume ? lane.now : lane.next;
    this.log.push(TIMELINE, lane.takeTrace(), noKinds);
    this.agenda.set(TIMELINE, Math.min(next, this.earliestArrival(TIMELINE)));
    for (const message of lane.takeOutbox()) this.route(message);
  }

  private route(message: LaneMessage): void {
    assert(message.time >= this.log.sealedUntil, 'no message arrives in a window that has ended');
    this.inboxes[message.to]!.push(message);
    this.scheduleNoLaterThan(message.to, message.time);
  }

  private forwardToTimeline(record: TraceRecord): void {
    const time = record.time + this.options.lookahead;
    const { timeline } = this;
    timeline.lane.deliver({
      to: TIMELINE,
      time,
      source: record.lane,
      sequence: record.sequence,
      cause: { lane: record.lane, sequence: record.sequence },
      body: record as unknown as PlainValue,
    });
    this.scheduleNoLaterThan(TIMELINE, time);
  }

  private scheduleNoLaterThan(lane: number, time: number): void {
    if (time < this.agenda.timeOf(lane)) this.agenda.set(lane, time);
  }

  private earliestArrival(lane: number): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const message of this.inboxes[lane]!) earliest = Math.min(earliest, message.time);
    return earliest;
  }

  private outcome(end: number, reason: RunOutcome['reason']): RunOutcome {
    const validUntil = reason === 'interrupted' ? Math.min(end, this.agenda.first) : end;
    this.log.close(validUntil);
    return {
      log: this.log,
      hash: this.log.hash(),
      events: this.log.count,
      windows: this.windowCount,
      end: validUntil,
      reason,
      details: this.details,
    };
  }
}
