/** Estimates the duration of a real run from the simulated one. */

import type { StartedProcess } from '../../core/runner/collectors/started-processes.ts';

/** Creating and removing the hosts. */
const OVERHEAD_MS = 3_000;
/** How much longer a real JVM takes to start than a simulated one, on two cores. */
const JVM_DELAY_MS = 1_000;

export function estimateRealMs(
  virtualTimeMs: number,
  processes: readonly StartedProcess[],
): number {
  const jvms = processes.filter(({ isJvm }) => isJvm).length;
  return Math.round(OVERHEAD_MS + virtualTimeMs + jvms * JVM_DELAY_MS);
}
