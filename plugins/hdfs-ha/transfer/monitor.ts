/** `Object.wait()` and `notifyAll()`. */

import type { System } from '../../../core/plugin/index.ts';
import { removeItem } from '../../../core/plugin/internal.ts';

export class Monitor {
  private readonly waiting: (() => void)[] = [];

  constructor(private readonly sys: System) {}

  /** Waits for the next {@link notifyAll} or the timeout. */
  wait(timeoutMs?: number): Promise<void> {
    return this.sys.promise<void>((resolve) => {
      const wake = () => {
        removeItem(this.waiting, wake);
        timer?.cancel();
        resolve();
      };
      const timer = timeoutMs === undefined ? undefined : this.sys.timer(timeoutMs, wake);
      this.waiting.push(wake);
    });
  }

  notifyAll(): void {
    while (this.waiting.length > 0) this.waiting[0]!();
  }
}
