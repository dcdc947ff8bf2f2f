/**
 * Records when a CPU quota has stopped Quorate and the members. Each stop is shorter than the quota's period, usually
 * 100 ms, so no timer is late enough to show it, and the run's clock has no lag. The members are only slower.
 */

import type { RealTimeClock } from '../../live/real-time-clock.ts';
import type { Stall } from './meter.ts';

/** Spans several periods of a quota. */
const WINDOW_US = 500_000;
/** Short bursts exceed a generous quota too. */
const TOLERATED_SHARE = 0.2;

export class ThrottleMeter {
  /** Each lasts for the part of its window in which the processes were stopped. */
  private periods: Stall[] = [];
  private last: { readonly atUs: number; readonly throttledUs: number } | undefined;

  /** @param readThrottledUs returns the kernel's running total */
  constructor(
    private readonly clock: Pick<RealTimeClock, 'wall'>,
    private readonly readThrottledUs: () => number,
  ) {}

  /** Returns the list that gets the throttled periods from now until the next call. */
  startNewList(): readonly Stall[] {
    this.closeWindow();
    this.periods = [];
    return this.periods;
  }

  sample(): void {
    if (this.last && this.clock.wall() - this.last.atUs >= WINDOW_US) this.closeWindow();
  }

  /** Records the time since the last window, even if that is short. */
  closeWindow(): void {
    const nowUs = this.clock.wall();
    const { last } = this;
    this.last = { atUs: nowUs, throttledUs: this.readThrottledUs() };
    if (!last) return;

    // The kernel adds up the times of all processors.
    const windowUs = nowUs - last.atUs;
    const durationUs = Math.min(this.last.throttledUs - last.throttledUs, windowUs);
    if (durationUs > TOLERATED_SHARE * windowUs)
      this.periods.push({ fromUs: last.atUs, toUs: nowUs, durationUs, lagUs: 0 });
  }
}
