/**
 * The two clocks of a host. Timers use the monotonic clock, which starts at boot, has a rate error
 * and never jumps. Dates use the wall clock, with offset and rate. Rates are integer parts per
 * million, so all arithmetic is exact.
 */

import { assert } from '../kernel/assert.ts';

const MILLION = 1_000_000;

export class HostClock {
  /** Wall clock at `since`, microseconds since 1970. */
  private wallBase: number;
  /** Monotonic clock at `since`, microseconds since boot. */
  private monotonicBase = 0;
  private since = 0;
  private ratePpm = 0;

  constructor(epochMs: number) {
    this.wallBase = epochMs * 1_000;
  }

  /** Whole milliseconds since 1970. */
  wallMs(now: number): number {
    return Math.floor((this.wallBase + this.elapsed(now)) / 1_000);
  }

  monotonicMicros(now: number): number {
    return this.monotonicBase + this.elapsed(now);
  }

  /** Returns the virtual time at which the host's monotonic clock reaches `deadline`, rounded up. */
  runTimeOfDeadline(deadline: number): number {
    const ahead = deadline - this.monotonicBase;
    if (this.ratePpm === 0) return this.since + ahead;
    const rate = BigInt(MILLION + this.ratePpm);
    return this.since + Number((BigInt(ahead) * BigInt(MILLION) + rate - 1n) / rate);
  }

  change(now: number, offsetMs: number | undefined, ratePpm = this.ratePpm): void {
    this.rebase(now);
    if (offsetMs !== undefined) this.wallBase += Math.round(offsetMs * 1_000);
    this.ratePpm = ratePpm;
    assert(this.ratePpm > -MILLION, 'a clock runs forward');
  }

  /** Resets the monotonic clock. The wall clock keeps running, like a battery-backed hardware clock. */
  boot(now: number): void {
    this.rebase(now);
    this.monotonicBase = 0;
  }

  private rebase(now: number): void {
    const elapsed = this.elapsed(now);
    this.wallBase += elapsed;
    this.monotonicBase += elapsed;
    this.since = now;
  }

  private elapsed(now: number): number {
    const real = now - this.since;
    if (this.ratePpm === 0) return real;
    return Number((BigInt(real) * BigInt(MILLION + this.ratePpm)) / BigInt(MILLION));
  }
}
