/** Limits the CPU time of grading an answer. A wall-clock limit would fail answers on a busy machine. */

/** The limit for unattended grading, where no user can press Ctrl-C. */
export const GRADING_CPU_LIMIT_MS = 30_000;

const POLL_INTERVAL_MS = 100;

export class CpuLimit {
  /** The number of active limits. They share the process's CPU time evenly, since Node has no per-thread figure. */
  private static running = 0;
  private readonly controller = new AbortController();
  readonly signal: AbortSignal = this.controller.signal;
  private readonly timer = setInterval(() => this.isExceeded(), POLL_INTERVAL_MS).unref();
  private lastCpuMs = processCpuMs();

  constructor(private remainingMs: number) {
    CpuLimit.running++;
  }

  /** Whether the limit is exceeded. Code that blocks the event loop must poll this, since the timer cannot fire. */
  isExceeded(): boolean {
    const nowMs = processCpuMs();
    this.remainingMs -= (nowMs - this.lastCpuMs) / CpuLimit.running;
    this.lastCpuMs = nowMs;
    if (this.remainingMs < 0) this.controller.abort();
    return this.signal.aborted;
  }

  stop(): void {
    clearInterval(this.timer);
    CpuLimit.running--;
  }
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
