/** Shared memory in which each thread records the process that it is running, so that a hang can be attributed. */

import { threadId } from 'node:worker_threads';
import type { ProgressListener } from '../simulator/kernel/lane.ts';

const MAX_TITLE_LENGTH = 96;
/**
 * Each lane has a slot of five 32-bit words, followed by the process's title in UTF-16. The words are, by offset: 0 the
 * number of wake-ups, 1 whether the lane is busy, 2 the title's length, 3 the pid, 4 the thread's id.
 */
const WORDS = 5;
const SLOT_BYTES = WORDS * 4 + MAX_TITLE_LENGTH * 2;

export interface LanePosition {
  readonly lane: number;
  readonly process: string;
  /** Number of wake-ups of the lane. */
  readonly event: number;
  readonly threadId: number;
}

export class ProgressBoard implements ProgressListener {
  private readonly words: Int32Array;
  private readonly characters: Uint16Array;
  /** The lane that this thread is running, or -1. */
  private inside = -1;

  constructor(readonly shared: SharedArrayBuffer) {
    this.words = new Int32Array(shared);
    this.characters = new Uint16Array(shared);
  }

  static forLanes(lanes: number): ProgressBoard {
    return new ProgressBoard(new SharedArrayBuffer(lanes * SLOT_BYTES));
  }

  enter(lane: number, pid: number, process: string): void {
    const at = (lane * SLOT_BYTES) / 4;
    this.words[at]!++;
    this.words[at + 1] = 1;
    this.words[at + 4] = threadId;
    this.inside = lane;
    // The slot still holds this process's title.
    if (this.words[at + 3] === pid) return;

    this.words[at + 3] = pid;
    const start = (at + WORDS) * 2;
    const length = Math.min(process.length, MAX_TITLE_LENGTH);
    for (let index = 0; index < length; index++)
      this.characters[start + index] = process.charCodeAt(index);
    this.words[at + 2] = length;
  }

  leave(): void {
    if (this.inside < 0) return;
    this.words[(this.inside * SLOT_BYTES) / 4 + 1] = 0;
    this.inside = -1;
  }

  positions(): LanePosition[] {
    const positions: LanePosition[] = [];
    for (let lane = 0; lane * SLOT_BYTES < this.shared.byteLength; lane++) {
      const at = (lane * SLOT_BYTES) / 4;
      if (this.words[at + 1] !== 1) continue;
      const start = (at + WORDS) * 2;
      const title = this.characters.subarray(start, start + this.words[at + 2]!);
      positions.push({
        lane,
        process: String.fromCharCode(...title),
        event: this.words[at]!,
        threadId: this.words[at + 4]!,
      });
    }

    return positions;
  }
}
