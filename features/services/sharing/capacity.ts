/** Decides whether the machine has room for another real run. */

import { freemem } from 'node:os';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { type MachineResources, machineResources } from '../../run/pool/machine-resources.ts';
import { startLoadMeter } from './machine-load.ts';
import { mayHaveOutsideState } from './outside-state.ts';
import { startUsageMeter, type Usage } from './usage.ts';

interface MachineState extends MachineResources {
  /** From 0 to 1. */
  readonly load: number;
  readonly freeMemoryMb: number;
}

/** Leaves room for bursts, below the load at which a failure is in doubt. */
const USABLE_SHARE = 0.8;
/** The load is measured for this long before each further start. That also keeps the costly starts apart. */
const LOAD_WINDOW_MS = 2_000;

/** The measured load decides below this bound. Real clusters also share the disk, which is not measured. */
const DEFAULT_JOBS = 8;

/** Returns the most real runs that may run at once. */
export function realJobs({ jobs }: { readonly jobs?: number | undefined }): number {
  return jobs ?? DEFAULT_JOBS;
}

export class Capacity {
  /** What one more run would use. */
  private usage: Usage = { cores: 0, memoryMb: 0 };
  private mayCollide = false;
  /** Set once the first run has been admitted. */
  private window: { readonly startMs: number; readonly readLoad: () => number } | undefined;

  /** Makes a run, and measures it if none has been admitted yet. The most that such a run uses is expected of the rest. */
  async observe<T>(cluster: ClusterModel, run: () => Promise<T>): Promise<T> {
    this.mayCollide ||= mayHaveOutsideState(cluster);
    if (this.mayCollide || this.window) return run();

    const readUsage = startUsageMeter();
    return run().finally(() => this.add(readUsage()));
  }

  /** For runs that differ, and so cannot be measured beforehand. */
  expect(usage: Usage): void {
    this.usage = usage;
  }

  /** Whether a run may start beside so many others. */
  admits(running: number): boolean {
    const { window, usage } = this;
    const nowMs = performance.now();
    if (running > 0 && window && nowMs - window.startMs < LOAD_WINDOW_MS) return false;

    this.window = { startMs: nowMs, readLoad: startLoadMeter() };
    if (running === 0) return true;
    if (this.mayCollide || !window) return false;

    const machine = {
      ...machineResources(),
      load: window.readLoad(),
      freeMemoryMb: freemem() / 2 ** 20,
    };
    return fitsBeside(running, usage, machine);
  }

  private add({ cores, memoryMb, outsideFile }: Usage): void {
    this.usage = {
      cores: Math.max(this.usage.cores, cores),
      memoryMb: Math.max(this.usage.memoryMb, memoryMb),
      outsideFile: this.usage.outsideFile ?? outsideFile,
    };
  }
}

/** The present load is not enough: the active runs may be in a quiet moment, and a container has its own limits. */
export function fitsBeside(running: number, usage: Usage, machine: MachineState): boolean {
  const cpuShare = usage.cores / machine.cores;
  const shares = [
    (running + 1) * cpuShare,
    machine.load + cpuShare,
    ((running + 1) * usage.memoryMb) / machine.memoryMb,
    usage.memoryMb / machine.freeMemoryMb,
  ];
  return usage.outsideFile === undefined && shares.every((share) => share <= USABLE_SHARE);
}
