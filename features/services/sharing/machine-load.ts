/** Measures how busy the processors are, since a member that gets no time looks like one that hangs. */

import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Above this load, a member may get too little time. */
export const MAX_LOAD = 0.9;

/** Linux's pressure stall information: that of the container, or else of the machine. */
const PRESSURE_FILES = ['/sys/fs/cgroup/cpu.pressure', '/proc/pressure/cpu'];

/**
 * Returns a function that gives the load since this call, from 0 to 1. That is the share of the time in which the
 * processors were not idle, which includes waiting for the disk. A container with one of 64 processors starves on an idle
 * machine, so the share of the time in which a process was waiting for a processor counts instead, if it is larger.
 */
export function startLoadMeter(): () => number {
  const start = { ms: performance.now(), idleMs: meanIdleMs(), stalledMs: stalledMs() };
  return () => {
    const elapsedMs = performance.now() - start.ms;
    const busyMs = elapsedMs - (meanIdleMs() - start.idleMs);
    return Math.min(1, Math.max(busyMs, stalledMs() - start.stalledMs) / elapsedMs);
  };
}

function meanIdleMs(): number {
  const processors = cpus();
  return processors.reduce((sum, { times }) => sum + times.idle, 0) / processors.length;
}

function stalledMs(): number {
  for (const file of PRESSURE_FILES) {
    try {
      return Number(/^some .* total=(\d+)/.exec(readFileSync(file, 'utf8'))![1]) / 1_000;
    } catch {
      // Other systems lack the file, and a kernel can have it disabled.
    }
  }
  return 0;
}
