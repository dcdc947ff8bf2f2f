/** How many scenarios run at once if the user has not set `--jobs`. */

import { availableParallelism, totalmem } from 'node:os';
import { MAX_HOST_THREADS } from '../../workers/default-executor.ts';

export interface MachineResources {
  readonly cores: number;
  readonly memoryMb: number;
}

export interface RunSize {
  readonly hosts: number;
  readonly hasHostThreads: boolean;
}

/** Generous estimates, from the peak memory in docs/evidence/performance.md. */
const MEMORY_MB = { job: 400, host: 1, hostThread: 60 } as const;
const USABLE_MEMORY_SHARE = 0.75;
/** Host threads mostly take turns, but each compiles its own code in the background. */
const CORES_PER_THREADED_JOB = 2;

/** Any job may get any run, so the most demanding run decides. */
export function defaultJobs(
  runs: readonly RunSize[],
  machine: MachineResources = thisMachine(),
): number {
  return runs.reduce(
    (jobs, run) => Math.min(jobs, jobsThatFit(run, machine)),
    Math.max(1, runs.length),
  );
}

function jobsThatFit(
  { hosts, hasHostThreads }: RunSize,
  { cores, memoryMb }: MachineResources,
): number {
  const threads = hasHostThreads ? Math.min(hosts, MAX_HOST_THREADS) : 0;
  const jobMb = MEMORY_MB.job + hosts * MEMORY_MB.host + threads * MEMORY_MB.hostThread;
  const byCores = hasHostThreads ? cores / CORES_PER_THREADED_JOB : cores;
  return Math.max(1, Math.floor(Math.min(byCores, (memoryMb * USABLE_MEMORY_SHARE) / jobMb)));
}

function thisMachine(): MachineResources {
  // In a container, `totalmem` is the memory of the whole node.
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return { cores: availableParallelism(), memoryMb: bytes / 2 ** 20 };
}
