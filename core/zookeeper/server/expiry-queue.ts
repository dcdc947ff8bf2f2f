/**
 * Things that expire when they are not touched for some time. A deadline is the first multiple of
 * the interval after the time-out, so all that share it expire together, on one timer.
 */

import type { Awaited, System, Timer, TimerOrigin } from '../../machine/system.ts';

interface Alarm {
  /** Number of members with this deadline. There is a timer while there are any. */
  count: number;
  timer?: Timer;
}

export class ExpiryQueue<T> {
  /** In the order in which the members got their deadlines. */
  private readonly deadlines = new Map<T, number>();
  /** Reports list an alarm until its time, even if nothing is left for it. */
  private readonly alarms = new Map<number, Alarm>();

  /** `awaited` returns what must touch a member. */
  constructor(
    private readonly sys: System,
    private readonly intervalMs: number,
    private readonly origin: TimerOrigin,
    private readonly awaited: (member: T) => Awaited,
    private readonly expire: (member: T) => void,
  ) {}

  touch(member: T, timeoutMs: number): void {
    const earliestMs = Math.floor(this.sys.clock.monotonic()) + timeoutMs;
    const dueMs = earliestMs - (earliestMs % this.intervalMs) + this.intervalMs;
    if (this.deadlines.get(member) === dueMs) return;
    this.remove(member);
    this.deadlines.set(member, dueMs);
    const alarm = this.alarms.get(dueMs) ?? { count: 0 };
    if (alarm.count++ > 0) return;
    this.forgetPast();
    this.alarms.set(dueMs, alarm);
    alarm.timer = this.ring(dueMs, timeoutMs);
  }

  remove(member: T): void {
    const alarm = this.alarms.get(this.deadlines.get(member) ?? -1);
    this.deadlines.delete(member);
    if (alarm && --alarm.count === 0) alarm.timer?.cancel();
  }

  /** For `dump`: members by deadline, in order, on the monotonic clock. */
  sets(): readonly { readonly timeMs: number; readonly members: readonly T[] }[] {
    this.forgetPast();
    const times = [...this.alarms.keys()].sort((a, b) => a - b);
    return times.map((timeMs) => ({ timeMs, members: this.dueAt(timeMs) }));
  }

  stop(): void {
    for (const member of this.deadlines.keys()) this.remove(member);
  }

  private dueAt(timeMs: number): T[] {
    return [...this.deadlines.keys()].filter((member) => this.deadlines.get(member) === timeMs);
  }

  private ring(dueMs: number, limitMs: number): Timer {
    const awaited = () => this.dueAt(dueMs).map(this.awaited);
    const rung = () => {
      for (const member of this.dueAt(dueMs)) {
        this.remove(member);
        this.expire(member);
      }
    };
    return this.sys.timer(Math.max(0, dueMs - this.sys.clock.monotonic()), rung, {
      ...this.origin,
      limitMs,
      get awaits() {
        return awaited();
      },
    });
  }

  private forgetPast(): void {
    const nowMs = this.sys.clock.monotonic();
    for (const [dueMs, { count }] of this.alarms)
      if (count === 0 && dueMs < nowMs) this.alarms.delete(dueMs);
  }
}
