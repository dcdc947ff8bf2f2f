/** `Object.wait()` and `notifyAll()`. */

import type { System } from '../../../core/plugin/index.ts';

export class Monitor {
  private waiting: readonly (() => void)[] = [];

  constructor(private readonly sys: System) {}

  /** Waits for the next {@link notifyAll} or the timeout. */
  wait(timeoutMs?: number): Promise<void> {
    return this.sys.promise<void>((resolve) => {
      const wake = () => {
        this.waiting = this.waiting.filter((other) => other !== wake);
        timer?.cancel();
        resolve();
      };
      const timer = timeoutMs === undefined ? undefined : this.sys.timer(timeoutMs, wake);
      this.waiting = this.waiting.concat(wake);
    });
  }

  notifyAll(): void {
    for (const wake of this.waiting) wake();
  }
}
