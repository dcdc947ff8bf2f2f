/** Paces a run of the real software. Unlike in `quorate serve`, virtual time never lags behind the wall clock. */

import type { Pacer } from '../../../core/simulator/kernel/coordinator.ts';
import type { LaneMessage } from '../../../core/simulator/kernel/message.ts';

/** The longest single wait, so that a stop request is noticed promptly. */
const MAX_WAIT_MS = 200;

export class WallClock implements Pacer {
  horizon = 0;
  private originMs: number | undefined;
  private readonly woken = new Set<number>();
  private sequence = 0;
  private resume: (() => void) | undefined;

  /** @param source the sender id of the clock's wake-up messages; it must not be the index of a lane */
  constructor(private readonly source: number) {}

  wake(lane: number): void {
    this.woken.add(lane);
    this.resume?.();
  }

  take(executed: number): readonly LaneMessage[] {
    const time = Math.max(this.now(), executed);
    const { source } = this;
    const messages = [...this.woken].map((to) => {
      return { to, time, source, sequence: this.sequence++, cause: undefined, body: null };
    });
    this.woken.clear();
    return messages;
  }

  due(next: number): Promise<void> | undefined {
    this.horizon = this.now();
    if (next <= this.horizon) return undefined;
    return new Promise((resolve) => {
      const waitMs = this.woken.size > 0 ? 0 : (next - this.horizon) / 1_000;
      const timer = setTimeout(resolve, Math.min(waitMs, MAX_WAIT_MS));
      this.resume = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  /** Microseconds since the first call. */
  now(): number {
    this.originMs ??= performance.now();
    return Math.floor((performance.now() - this.originMs) * 1_000);
  }
}
