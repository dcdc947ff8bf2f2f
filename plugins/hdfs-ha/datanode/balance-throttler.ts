/**
 * Limits the number and the bandwidth of a DataNode's moves for the balancer. Bandwidth is granted in
 * slices of half a second, and a sender waits until the grants cover all requests. Slices that stay
 * unused for a second are lost.
 */

import type { System } from '../../../core/plugin/index.ts';

const SLICE_MS = 500;

export class BalanceThrottler {
  moves = 0;
  /** Cumulative byte counts. */
  private readonly bytes = { asked: 0, sent: 0, granted: 0 };
  private nextSliceMs: number;

  constructor(
    private readonly sys: System,
    public bytesPerSecond: number,
    public maxMoves: number,
  ) {
    this.bytes.granted = this.slice;
    this.nextSliceMs = sys.clock.monotonic() + SLICE_MS;
  }

  async throttle(count: number): Promise<void> {
    const { bytes, sys } = this;
    bytes.asked += count;

    while (count > 0 && bytes.granted <= bytes.asked) {
      const lateMs = sys.clock.monotonic() - this.nextSliceMs;
      if (lateMs < 0) {
        await sys.sleep(-lateMs);
        continue;
      }
      const wasIdle = lateMs >= 2 * SLICE_MS;
      bytes.granted = (wasIdle ? bytes.sent : bytes.granted) + this.slice;
      this.nextSliceMs = (wasIdle ? sys.clock.monotonic() : this.nextSliceMs) + SLICE_MS;
    }
    bytes.sent += count;
  }

  private get slice(): number {
    return Math.trunc((this.bytesPerSecond * SLICE_MS) / 1_000);
  }
}
