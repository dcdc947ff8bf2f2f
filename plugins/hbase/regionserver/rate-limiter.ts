/** `AverageIntervalRateLimiter`: a token bucket with linear refill. */

import type { System } from '../../../core/plugin/index.ts';
import { type Throttle, UNIT_MS } from '../protocols/quotas.ts';

export class RateLimiter {
  private available: number;
  private refilledMs: number;

  constructor(
    private readonly sys: System,
    readonly throttle: Throttle,
  ) {
    this.available = throttle.limit;
    this.refilledMs = sys.clock.monotonic();
  }

  /** How long a request of this size must wait; 0 if it can run now. */
  waitMs(amount: number): number {
    const { limit, unit } = this.throttle;
    const now = this.sys.clock.monotonic();
    const grown = Math.floor((limit * (now - this.refilledMs)) / UNIT_MS[unit]);
    if (grown > 0) {
      this.available = Math.min(limit, this.available + grown);
      this.refilledMs = now;
    }
    if (this.available >= amount) return 0;
    return Math.ceil((UNIT_MS[unit] * (amount - this.available)) / limit);
  }

  consume(amount: number): void {
    this.available -= amount;
  }
}
