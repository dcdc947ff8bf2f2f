/** Handles Ctrl-C, SIGTERM and SIGHUP: the first request stops the run, and the second ends the process. */

import { setImmediate, setTimeout } from 'node:timers/promises';
import { SIGNAL_EXIT, type StopSignal } from '../report/exit-code.ts';

/** Ctrl-Break counts as SIGTERM on Windows, which has no SIGTERM of its own. */
const SIGNALS: Readonly<Record<string, StopSignal>> = {
  SIGHUP: 'SIGHUP',
  SIGINT: 'SIGINT',
  SIGTERM: 'SIGTERM',
  ...(process.platform === 'win32' && { SIGBREAK: 'SIGTERM' }),
};
/** One request often arrives twice: a terminal or `timeout` signals the whole group, and npm forwards its own signal. */
const SAME_REQUEST_MS = 1_000;

export class SignalHandler {
  signal: StopSignal | undefined;

  private readonly controller = new AbortController();
  /** Aborted by the first signal. */
  readonly abortSignal: AbortSignal = this.controller.signal;
  private isNextSignalFatal = false;
  private readonly listeners = Object.entries(SIGNALS).map(
    ([name, signal]) => [name, () => this.received(signal)] as const,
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
    if (this.isNextSignalFatal) process.exit(SIGNAL_EXIT[signal]);
    if (this.signal) return;

    this.signal = signal;
    void this.ignoreRepeats();
    this.controller.abort();
    this.onSignal();
  }

  private async ignoreRepeats(): Promise<void> {
    await setTimeout(SAME_REQUEST_MS, undefined, { ref: false });
    // If the thread has been busy, Node has yet to dispatch a repeat that arrived in time.
    await setImmediate();
    this.isNextSignalFatal = true;
  }
}
