/** Tracks the outages of one subject of a workload: a client, file or region. Times are in microseconds. */

import type { Text } from '../../base/errors/message.ts';
import { removeItem } from '../../base/util/lists.ts';
import type { Period } from '../../plugin/declarations/workload.ts';
import type { EventRef } from '../../simulator/kernel/trace.ts';

/** A shorter wait is not listed or charted as an outage. */
export const MIN_OUTAGE_US = 1_000_000;

export interface LoggedOperation {
  readonly subject: OperationSubject;
  readonly beganAt: number;
  readonly begin: EventRef;
  /** Undefined if neither the workload nor its model says so. */
  isWrite?: boolean | undefined;
  /** The host that was asked, if the workload names it. */
  server?: string | undefined;
  /** True if the client gave up on a server that could have answered. */
  hasTimedOut?: boolean;
  endedAt: number | undefined;
  end: 'acknowledged' | 'failed' | 'unknown' | 'open';
  /** The error message, if any, and the end event. */
  answer: { readonly why: string; readonly event: EventRef } | undefined;
  /** The outage that its success has ended. */
  outage: Outage | undefined;
}

/**
 * The period from the start of an operation until the next success on the same subject. Every success ends one, however
 * short the wait was, so even a healthy subject has outages.
 */
export interface Outage extends Period {
  readonly subject: OperationSubject;
  /** The successful operation that ended the outage. If undefined, the outage's length is a lower bound. */
  readonly endedBy: LoggedOperation | undefined;
}

export class OperationSubject {
  readonly operations: LoggedOperation[] = [];
  /** When the subject's client ended normally. Undefined if it is still running or has failed. */
  goneAt: number | undefined;
  private readonly ended: Outage[] = [];
  private longest: Outage | undefined;
  private readonly inFlight: LoggedOperation[] = [];
  /** When the subject began to wait with no operation in flight: while preparing, or after a failure. */
  private idleWaitSince: number | undefined;
  /** Whether any operation has ever ended unacknowledged. Unlike `isFailing`, a later success does not reset it. */
  private hasFailed = false;
  /**
   * When the subject's client was stopped. Set only if the subject was being served at the end of the timeline, or
   * later.
   */
  servedUntil: number | undefined;

  /** `source` identifies the workload process. `name` is empty if the workload does not name its subjects. */
  constructor(
    readonly source: string,
    readonly name: Text,
  ) {}

  /** Whether an operation has failed since the last success. */
  get isFailing(): boolean {
    const last = this.operations.findLast(({ end }) => end !== 'open');
    return last !== undefined && last.end !== 'acknowledged';
  }

  /**
   * Whether the subject is waiting only because its client was stopped, after being served to the end of the timeline.
   */
  get wasCutShort(): boolean {
    return (
      this.servedUntil !== undefined &&
      (this.operations.at(-1)?.beganAt ?? Infinity) <= this.servedUntil
    );
  }

  /** When its current wait began, if it waits. */
  get waitingSince(): number | undefined {
    const [oldest] = this.inFlight;
    return oldest ? Math.min(oldest.beganAt, this.idleWaitSince ?? Infinity) : this.idleWaitSince;
  }

  /**
   * Whether the subject is waiting after a failure, or for longer than both `MIN_OUTAGE_US` and its longest earlier
   * wait.
   */
  isInTrouble(now: number): boolean {
    const { waitingSince, longest } = this;
    if (waitingSince === undefined) return false;
    const usualUs = longest ? Math.max(MIN_OUTAGE_US, periodLength(longest)) : Infinity;
    return this.hasFailed || now - waitingSince > usualUs;
  }

  /** How many of its outages have ended. */
  get successes(): number {
    return this.ended.length;
  }

  waitFrom(time: number): void {
    this.idleWaitSince = Math.min(time, this.idleWaitSince ?? time);
  }

  begin(time: number, begin: EventRef): LoggedOperation {
    const operation: LoggedOperation = {
      subject: this,
      beganAt: time,
      begin,
      endedAt: undefined,
      end: 'open',
      answer: undefined,
      outage: undefined,
    };
    this.operations.push(operation);
    this.inFlight.push(operation);
    return operation;
  }

  end(operation: LoggedOperation, end: LoggedOperation['end'], time: number): void {
    operation.end = end;
    operation.endedAt = time;
    removeItem(this.inFlight, operation);
    this.waitFrom(operation.beganAt);
    this.hasFailed ||= end !== 'acknowledged';
    if (end !== 'acknowledged') return;
    const outage = { subject: this, from: this.idleWaitSince!, to: time, endedBy: operation };
    this.idleWaitSince = undefined;
    operation.outage = outage;
    this.ended.push(outage);
    if (!this.longest || periodLength(outage) > periodLength(this.longest)) this.longest = outage;
  }

  get openOperations(): readonly LoggedOperation[] {
    return this.inFlight;
  }

  /** The ongoing outage, or else the last that has ended. */
  latestOutage(now: number): Outage | undefined {
    return this.ongoingOutage(now) ?? this.ended.at(-1);
  }

  /** Lists the outages. With `onlyLongest`, lists only the longest finished outage and any ongoing one, for speed. */
  outages(now: number, onlyLongest: boolean): readonly Outage[] {
    let { ended } = this;
    if (onlyLongest) ended = this.longest ? [this.longest] : [];

    const ongoing = this.ongoingOutage(now);
    return ongoing ? [...ended, ongoing] : ended;
  }

  private ongoingOutage(now: number): Outage | undefined {
    const to = this.goneAt ?? now;
    const from = this.waitingSince ?? to;
    return from < to ? { subject: this, from, to, endedBy: undefined } : undefined;
  }
}

export function periodLength({ from, to }: Period): number {
  return to - from;
}
