/**
 * A read time-out on a socket. The timer that appears in the trace is armed only after half the time-out has passed
 * without data, so that the trace is not flooded with timers that are soon cancelled.
 */

import type { Connection, System, Timer, TimerOrigin } from '../../simulator/host/system.ts';
import type { QuorumTimeLimit } from './role.ts';

export class ReadTimeout {
  private limitMs = 0;
  private origin: TimerOrigin = { label: 'no packet' };
  private lastReadMs = 0;
  private timer: Timer | undefined;
  private isArmed = false;

  constructor(
    private readonly sys: System,
    private readonly expired: () => void,
  ) {}

  /** Sets the time limit and restarts the wait for data on `connection`. */
  set({ ms, origin }: QuorumTimeLimit, connection: Connection): void {
    this.limitMs = ms;
    this.origin = { ...origin, awaits: connection, limitMs: ms };
    this.lastReadMs = this.sys.clock.monotonic();
    this.reschedule();
  }

  reset(): void {
    this.lastReadMs = this.sys.clock.monotonic();
    if (this.isArmed) this.reschedule();
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.isArmed = false;
  }

  private reschedule(): void {
    this.timer?.cancel();
    this.isArmed = false;

    const silentMs = this.sys.clock.monotonic() - this.lastReadMs;
    const half = this.limitMs / 2;
    if (silentMs < half) {
      const interim = { ...this.origin, isInterim: true };
      this.timer = this.sys.timer(half - silentMs + 1, () => this.reschedule(), interim);
      return;
    }
    this.isArmed = true;

    const expire = () => {
      this.stop();
      this.expired();
    };

    this.timer = this.sys.timer(Math.max(this.limitMs - silentMs, 0), expire, this.origin);
  }
}
