/** Handles Ctrl-C and SIGTERM: the first signal stops the run, the second ends the process. */

import { setImmediate } from 'node:timers/promises';
import { SIGNAL_EXIT, type StopSignal } from '../report/exit-code.ts';

export class SignalHandler {
  signal: StopSignal | undefined;

  constructor(public onSignal: () => void = () => {}) {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      process.on(signal, () => this.received(signal));
    }
    // Treat Ctrl-Break as SIGTERM on Windows, which has no SIGTERM of its own.
    if (process.platform === 'win32') process.on('SIGBREAK', () => this.received('SIGTERM'));
  }

  /** Whether a signal has arrived, including one that Node has not dispatched yet. */
  async isSignalled(): Promise<boolean> {
    await setImmediate();
    return this.signal !== undefined;
  }

  private received(signal: StopSignal): void {
    if (this.signal) process.exit(SIGNAL_EXIT[signal]);
    this.signal = signal;
    this.onSignal();
  }
}
