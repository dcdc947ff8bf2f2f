/** Measures whether the machine was overloaded during a real run, and by whom. */

import { availableParallelism, cpus, loadavg } from 'node:os';
import { setTimeout } from 'node:timers/promises';

const HIGH_LOAD_PER_CORE = 4;
const BUSY_SHARE = 0.5;
const SAMPLE_MS = 1_000;

export interface Load {
  readonly load: number;
  readonly cores: number;
}

/** At most one is set, and only if the load was high enough to have delayed the real software. */
export interface HighLoad {
  /** Other programs were busy too. */
  readonly overload?: Load;
  /** Nothing but the run itself was busy. */
  readonly ownLoad?: Load;
}

/** The load average includes the run's own JVMs, so other programs are measured before these start and after they end. */
export async function measureLoad<T>(
  run: () => Promise<T>,
): Promise<{ result: T; load: HighLoad }> {
  const before = await sampleBusyShare();
  const result = await run();
  // The higher of the 1-minute and 5-minute averages.
  const load = Math.round(Math.max(...loadavg().slice(0, 2)));
  const busyShare = Math.max(before, await sampleBusyShare());
  return { result, load: attributeLoad({ load, cores: availableParallelism() }, busyShare) };
}

/** @param busyShare the share of all CPU time, from 0 to 1, that other programs used */
export function attributeLoad(measured: Load, busyShare: number): HighLoad {
  if (measured.load < HIGH_LOAD_PER_CORE * measured.cores) return {};
  return busyShare >= BUSY_SHARE ? { overload: measured } : { ownLoad: measured };
}

async function sampleBusyShare(): Promise<number> {
  const [startMs, ownStart] = [busyMs(), process.cpuUsage()];
  await setTimeout(SAMPLE_MS);
  const ownUsage = process.cpuUsage(ownStart);
  const othersMs = busyMs() - startMs - (ownUsage.user + ownUsage.system) / 1_000;
  return othersMs / (SAMPLE_MS * cpus().length);
}

function busyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
}
