/**
 * The pending events of a lane, in `(time, source, sequence)` order. Most events are due before all timers, so the
 * earliest one waits beside the heap, and does not have to travel up and down through it.
 */

import TinyQueue from 'tinyqueue';

interface Ordered {
  readonly time: number;
  readonly source: number;
  readonly sequence: number;
}

export class EventQueue<E extends Ordered> {
  /** If set, it precedes every event of the heap. */
  private front: E | undefined;
  private readonly heap: TinyQueue<E>;

  constructor(events: E[] = []) {
    this.heap = new TinyQueue(events, byOrder);
  }

  get length(): number {
    return this.heap.length + (this.front ? 1 : 0);
  }

  /** In no particular order. */
  get events(): readonly E[] {
    return this.front ? [this.front, ...this.heap.data] : this.heap.data;
  }

  peek(): E | undefined {
    return this.front ?? this.heap.peek();
  }

  push(event: E): void {
    const first = this.peek();
    if (first && byOrder(event, first) >= 0) return this.heap.push(event);
    if (this.front) this.heap.push(this.front);
    this.front = event;
  }

  pop(): E | undefined {
    const { front } = this;
    this.front = undefined;
    return front ?? this.heap.pop();
  }
}

function byOrder(a: Ordered, b: Ordered): number {
  return a.time - b.time || a.source - b.source || a.sequence - b.sequence;
}
