/** How many runs a command makes at once if the user has not set `--jobs`. */

import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { MAX_HOST_THREADS } from '../../../core/workers/default-executor.ts';
import { type MachineResources, machineResources } from './machine-resources.ts';

export interface RunSize {
  readonly hosts: number;
  readonly hasHostThreads: boolean;
}

export interface JobDemand {
  /** Any job may get any of these runs, so the most demanding one decides. */
  readonly sizes: readonly RunSize[];
  /** How many jobs the command can keep busy. */
  readonly maxJobs: number;
  /** The jobs of another pool of the command, which keep their memory meanwhile. */
  readonly otherJobs?: number;
}

/** Generous estimates, from the peak memory in docs/evidence/performance.md. */
const MEMORY_MB = { job: 400, host: 1, hostThread: 60 } as const;
const USABLE_MEMORY_SHARE = 0.75;
/** Host threads mostly take turns, but each compiles its own code in the background. */
const CORES_PER_THREADED_JOB = 2;

export function defaultJobs(
  { sizes, maxJobs, otherJobs = 0 }: JobDemand,
  { cores, memoryMb }: MachineResources = machineResources(),
): number {
  const fitting = sizes.reduce(
    (jobs, size) => {
      const byCores = size.hasHostThreads ? cores / CORES_PER_THREADED_JOB : cores;
      const byMemory = (memoryMb * USABLE_MEMORY_SHARE) / jobMemoryMb(size) - otherJobs;
      return Math.min(jobs, byCores, byMemory);
    },
    Math.min(maxJobs, cores),
  );
  return Math.max(1, Math.floor(fitting));
}

export function inlineSize({ hosts }: ClusterPlan): RunSize {
  return { hosts: hosts.length, hasHostThreads: false };
}

function jobMemoryMb({ hosts, hasHostThreads }: RunSize): number {
  const threads = hasHostThreads ? Math.min(hosts, MAX_HOST_THREADS) : 0;
  return MEMORY_MB.job + hosts * MEMORY_MB.host + threads * MEMORY_MB.hostThread;
}
