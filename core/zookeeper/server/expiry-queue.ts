/**
 * Expires members (sessions or connections) that are not touched in time. Deadlines are rounded up to a
 * multiple of the interval, so that all members of one bucket expire on one timer.
 */

import type { AwaitedPeer, System, Timer, TimerOrigin } from '../../simulator/host/system.ts';

interface Bucket {
  /** Number of members with this deadline. `timer` runs only while this is above 0. */
  count: number;
  timer?: Timer;
}

/** A class, since a getter in an object literal is slow to create, and every ping needs one. */
class BucketOrigin<T> implements TimerOrigin {
  readonly label: TimerOrigin['label'];
  readonly description: TimerOrigin['description'];
  readonly key: TimerOrigin['key'];

  constructor(
    { label, description, key }: TimerOrigin,
    private readonly members: () => T[],
    private readonly awaited: (member: T) => AwaitedPeer,
    private readonly timeoutsMs: ReadonlyMap<T, number>,
  ) {
    this.label = label;
    this.description = description;
    this.key = key;
  }

  get awaits(): AwaitedPeer[] {
    return this.members().map(this.awaited);
  }

  /** The member that opened the bucket may have left it, and may have had another timeout. */
  get limitMs(): number {
    return this.timeoutsMs.get(this.members()[0]!) ?? 0;
  }
}

export class ExpiryQueue<T> {
  /** Each member's deadline, in the order in which the deadlines were set. */
  private readonly deadlines = new Map<T, number>();
  private readonly timeoutsMs = new Map<T, number>();
  /** Buckets by deadline. An empty bucket is kept until its deadline, because `dump` lists it. */
  private readonly buckets = new Map<number, Bucket>();

  /** `awaited` returns the connection or session that a member waits for, for failure reports. */
  constructor(
    private readonly sys: System,
    private readonly intervalMs: number,
    private readonly origin: TimerOrigin,
    private readonly awaited: (member: T) => AwaitedPeer,
    private readonly expire: (member: T) => void,
  ) {}

  touch(member: T, timeoutMs: number): void {
    const earliestMs = Math.floor(this.sys.clock.monotonic()) + timeoutMs;
    const dueMs = earliestMs - (earliestMs % this.intervalMs) + this.intervalMs;
    if (this.deadlines.get(member) === dueMs) return;
    this.remove(member);
    this.deadlines.set(member, dueMs);
    this.timeoutsMs.set(member, timeoutMs);
    const bucket = this.buckets.get(dueMs) ?? { count: 0 };
    if (bucket.count++ > 0) return;
    this.dropPastBuckets();
    this.buckets.set(dueMs, bucket);
    bucket.timer = this.startTimer(dueMs);
  }

  remove(member: T): void {
    const bucket = this.buckets.get(this.deadlines.get(member) ?? -1);
    this.deadlines.delete(member);
    this.timeoutsMs.delete(member);
    if (bucket && --bucket.count === 0) bucket.timer?.cancel();
  }

  /** Returns the members grouped by deadline (monotonic clock), earliest first, as `dump` lists them. */
  sets(): readonly { readonly timeMs: number; readonly members: readonly T[] }[] {
    this.dropPastBuckets();
    const times = [...this.buckets.keys()].sort((a, b) => a - b);
    return times.map((timeMs) => ({ timeMs, members: this.dueAt(timeMs) }));
  }

  stop(): void {
    for (const member of this.deadlines.keys()) this.remove(member);
  }

  private dueAt(timeMs: number): T[] {
    return [...this.deadlines.keys()].filter((member) => this.deadlines.get(member) === timeMs);
  }

  private startTimer(dueMs: number): Timer {
    const members = () => this.dueAt(dueMs);
    const expireDue = () => {
      for (const member of members()) {
        this.remove(member);
        this.expire(member);
      }
    };
    const origin = new BucketOrigin(this.origin, members, this.awaited, this.timeoutsMs);
    return this.sys.timer(Math.max(0, dueMs - this.sys.clock.monotonic()), expireDue, origin);
  }

  private dropPastBuckets(): void {
    const nowMs = this.sys.clock.monotonic();
    for (const [dueMs, { count }] of this.buckets)
      if (count === 0 && dueMs < nowMs) this.buckets.delete(dueMs);
  }
}
