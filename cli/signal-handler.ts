/** Handles Ctrl-C and SIGTERM: the first signal stops the run, the second ends the process. */

import { setImmediate } from 'node:timers/promises';
import { SIGNAL_EXIT, type StopSignal } from '../report/exit-code.ts';

/** Ctrl-Break counts as SIGTERM on Windows, which has no SIGTERM of its own. */
const SIGNALS = ['SIGINT', 'SIGTERM', ...(process.platform === 'win32' ? ['SIGBREAK'] : [])];

export class SignalHandler {
  signal: StopSignal | undefined;

  private readonly listeners = SIGNALS.map(
    (name) => [name, () => this.received(name === 'SIGINT' ? name : 'SIGTERM')] as const,
  );

  constructor(public onSignal: () => void = () => {}) {
    for (const [name, listener] of this.listeners) process.on(name, listener);
  }

  /** Acts like SIGTERM, unless a signal has already arrived. */
  interrupt(): void {
    if (!this.signal) this.received('SIGTERM');
  }

  /** Gives the signals their default effect again. */
  close(): void {
    for (const [name, listener] of this.listeners) process.off(name, listener);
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
