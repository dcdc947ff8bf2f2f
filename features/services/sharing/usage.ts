/** Measures what a run uses, by sampling Quorate and its descendants in `/proc`. Nothing else may run meanwhile. */

import { constants, lstatSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import { readProc } from '../keeper/process-tree.ts';

export interface Usage {
  /** The mean over the run. */
  readonly cores: number;
  /** The peak. */
  readonly memoryMb: number;
  /** Whether a process had a file open for writing that another run would share. */
  readonly writesOutside: boolean;
}

interface Sample {
  readonly pid: number;
  readonly ppid: number;
  /** Includes the children that have ended. */
  readonly cpuMs: number;
}

const SAMPLE_MS = 1_000;
const CLOCK_TICK_MS = 10;
/** The thread that runs the scenario. */
const THREAD_MEMORY_MB = 200;
/** The directory of a run, a host's own mounts, the JVM's counters, and files without a name. */
const PRIVATE_FILE = /\/quorate-real-\w+\/|^\/(dev|proc)\/|\/hsperfdata_| \(deleted\)$/;

/** Returns a function that ends the measurement. Linux only. */
export function startUsageMeter(): () => Usage {
  const start = { ms: performance.now(), cpu: process.cpuUsage() };
  let lastCpuMs = 0;
  let spentCpuMs = 0;
  let peakMb = 0;
  let writesOutside = false;

  const timer = setInterval(() => {
    const samples = sampleDescendants();
    const cpuMs = samples.reduce((sum, sample) => sum + sample.cpuMs, 0);
    // The sum falls when a host is switched off.
    spentCpuMs += Math.max(0, cpuMs - lastCpuMs);
    lastCpuMs = cpuMs;

    const memoryMb = samples.reduce((sum, { pid }) => sum + residentMb(pid), 0);
    peakMb = Math.max(peakMb, memoryMb);
    writesOutside ||= samples.some(({ pid }) => writesSharedFile(pid));
  }, SAMPLE_MS).unref();

  return () => {
    clearInterval(timer);
    const { user, system } = process.cpuUsage(start.cpu);
    const cores = (spentCpuMs + (user + system) / 1_000) / (performance.now() - start.ms);
    return { cores, memoryMb: peakMb + THREAD_MEMORY_MB, writesOutside };
  };
}

function sampleDescendants(): Sample[] {
  const samples = numberedEntries('/proc').map(sampleProcess);
  const descendantsOf = (pid: number): Sample[] =>
    samples
      .filter(({ ppid }) => ppid === pid)
      .flatMap((child) => [child, ...descendantsOf(child.pid)]);
  return descendantsOf(process.pid);
}

/** See proc_pid_stat(5). */
function sampleProcess(pid: number): Sample {
  const stat = readProc(pid, 'stat');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { pid, ppid: Number(fields[1]), cpuMs: ticks * CLOCK_TICK_MS };
}

function residentMb(pid: number): number {
  const [, kib = 0] = /^VmRSS:\s*(\d+)/m.exec(readProc(pid, 'status')) ?? [];
  return Number(kib) / 1_024;
}

function writesSharedFile(pid: number): boolean {
  return numberedEntries(`/proc/${pid}/fd`).some((descriptor) => {
    const link = `/proc/${pid}/fd/${descriptor}`;
    try {
      const path = readlinkSync(link);
      if (!path.startsWith('/') || PRIVATE_FILE.test(path)) return false;

      // The permissions of the link show how the file was opened.
      return (lstatSync(link).mode & constants.S_IWUSR) !== 0 && statSync(link).isFile();
    } catch {
      // The file has been closed.
      return false;
    }
  });
}

/** Empty if the directory's process has ended, or belongs to another user. */
function numberedEntries(directory: string): number[] {
  try {
    return readdirSync(directory).map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}
