/** Measures how busy the processors are, since a member that gets no time looks like one that hangs. */

import { cpus } from 'node:os';

/** Returns a function that gives the share of the processors' time since this call that was not idle, from 0 to 1. */
export function startLoadMeter(): () => number {
  const [startMs, idleAtStartMs] = [performance.now(), meanIdleMs()];
  // Measured against the clock, waiting for the disk and the time that a hypervisor takes count as load too.
  return () => 1 - (meanIdleMs() - idleAtStartMs) / (performance.now() - startMs);
}

function meanIdleMs(): number {
  const all = cpus();
  return all.reduce((sum, { times }) => sum + times.idle, 0) / all.length;
}
