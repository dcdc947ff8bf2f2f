/** A min-heap of lanes by the time of their next event, so that a window visits only lanes that are due. */

import { assert } from './assert.ts';

const NEVER = Number.POSITIVE_INFINITY;

export class LaneHeap {
  private readonly times: Float64Array;
  /** Lane numbers. The parent of index `i` is at `(i - 1) >> 1`. */
  private readonly heap: Int32Array;
  private readonly heapIndexes: Int32Array;

  constructor(lanes: number) {
    this.times = new Float64Array(lanes).fill(NEVER);
    this.heap = Int32Array.from({ length: lanes }, (_, lane) => lane);
    this.heapIndexes = this.heap.slice();
  }

  timeOf(lane: number): number {
    return this.times[lane]!;
  }

  set(lane: number, time: number): void {
    assert(time >= 0, 'the next event of a lane has a time');
    const before = this.times[lane]!;
    this.times[lane] = time;
    if (time < before) this.siftUp(lane);
    else if (time > before) this.siftDown(lane);
  }

  get first(): number {
    return this.times[this.heap[0]!]!;
  }

  /** The second-earliest of the lanes' next event times. */
  get second(): number {
    return Math.min(this.timeAt(1), this.timeAt(2));
  }

  /** Returns the lanes that have an event before `end`, in any order. */
  before(end: number): number[] {
    const due: number[] = [];
    this.collect(0, end, due);
    return due;
  }

  private timeAt(index: number): number {
    return index < this.heap.length ? this.times[this.heap[index]!]! : NEVER;
  }

  private collect(index: number, end: number, due: number[]): void {
    if (this.timeAt(index) >= end) return;
    due.push(this.heap[index]!);
    this.collect(2 * index + 1, end, due);
    this.collect(2 * index + 2, end, due);
  }

  private siftUp(lane: number): void {
    const time = this.times[lane]!;
    let index = this.heapIndexes[lane]!;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (this.timeAt(parent) <= time) break;
      this.put(index, this.heap[parent]!);
      index = parent;
    }
    this.put(index, lane);
  }

  private siftDown(lane: number): void {
    const time = this.times[lane]!;
    let index = this.heapIndexes[lane]!;
    for (;;) {
      const left = 2 * index + 1;
      const child = this.timeAt(left + 1) < this.timeAt(left) ? left + 1 : left;
      if (this.timeAt(child) >= time) break;
      this.put(index, this.heap[child]!);
      index = child;
    }
    this.put(index, lane);
  }

  private put(index: number, lane: number): void {
    this.heap[index] = lane;
    this.heapIndexes[lane] = index;
  }
}
