/** A daemon thread that sleeps between iterations and can be interrupted (`Thread.interrupt`). */

import type { System } from '../../../core/plugin/index.ts';

export class DaemonLoop {
  running = true;
  readonly stopped: Promise<void>;
  private wake = () => {};

  constructor(private readonly sys: System) {
    this.stopped = sys.promise<void>((resolve) => {
      this.wake = resolve;
    });
  }

  /** Returns after `ms`, or earlier when the loop is stopped. */
  sleep(ms: number): Promise<void> {
    return this.sys.sleep(ms, this.stopped);
  }

  stop(): void {
    this.running = false;
    this.wake();
  }
}
