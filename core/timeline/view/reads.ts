/**
 * Tracks what a computation reads of the view, so that it is repeated only after one of those things has changed.
 * The parts of the view report their own reads and changes. It therefore makes no difference through which method
 * or helper a check gets at them.
 */

import { getOrCreate } from '../../base/util/maps.ts';

/** Comparing more values than this after each event would cost as much as evaluating. */
const MAX_COMPARED = 16;

export class ReadTracker {
  /** The reads of the computation that is running. */
  current: Reads | undefined;

  /** `name` says which part of the view it is, for tests that leave one out. */
  part(_name: string): TrackedPart {
    return new TrackedPart(this);
  }

  reads(): Reads {
    return new Reads(this);
  }

  /** Reads a value whose changes nobody reports. It is compared whenever the result is to be used again. */
  compared<T>(read: () => T): T {
    const value = read();
    this.current?.compare(() => read() === value);
    return value;
  }

  /** The running computation reads something that can change unnoticed, such as the time. It will be repeated. */
  untracked(): void {
    this.current?.invalidate();
  }
}

/** A part of the view. With keys, such as the names of hosts, its items change separately. */
export class TrackedPart {
  private readonly readers = new Map<string, Set<Reads>>();

  constructor(private readonly tracker: ReadTracker) {}

  read(key = ''): void {
    this.tracker.current?.join(getOrCreate(this.readers, key, () => new Set()));
  }

  changed(key = ''): void {
    const readers = this.readers.get(key);
    if (readers) for (const reads of readers) reads.invalidate();
  }
}

/** All that one computation has ever read, since it may have kept a list of events that goes on growing. */
export class Reads {
  private readonly joined: Set<Reads>[] = [];
  private comparisons: (() => boolean)[] = [];
  private isValid = false;
  private isClosed = false;

  constructor(private readonly tracker: ReadTracker) {}

  /** Whether the computation would read the same as last time. */
  get areCurrent(): boolean {
    return this.isValid && this.comparisons.every((isSame) => isSame());
  }

  /** Runs the computation. One that throws is not current afterwards. */
  track<T>(compute: () => T): T {
    this.isValid = !this.isClosed;
    this.comparisons = [];
    const { tracker } = this;
    const outer = tracker.current;
    // The outer computation does not learn of these reads.
    outer?.invalidate();
    tracker.current = this;
    try {
      return compute();
    } catch (error) {
      this.invalidate();
      throw error;
    } finally {
      tracker.current = outer;
    }
  }

  join(readers: Set<Reads>): void {
    if (this.isClosed || readers.has(this)) return;
    readers.add(this);
    this.joined.push(readers);
  }

  compare(isSame: () => boolean): void {
    if (this.comparisons.length < MAX_COMPARED) this.comparisons.push(isSame);
    else this.invalidate();
  }

  invalidate(): void {
    this.isValid = false;
  }

  /** Stops following changes. From now on, the computation is always repeated. */
  close(): void {
    this.isClosed = true;
    this.invalidate();
    for (const readers of this.joined.splice(0)) readers.delete(this);
  }
}
