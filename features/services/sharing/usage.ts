/** Measures what the active runs use together, by sampling Quorate and its descendants in `/proc`. */

import { constants, lstatSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import { statusOf } from '../../machine/images/root-paths.ts';
import { readProc } from '../../machine/keeper/process-tree.ts';
import { isOwnOutput } from '../outside-data/outside-files.ts';

export interface Usage {
  /** The mean over the run. */
  readonly cores: number;
  /** The peak. */
  readonly memoryMb: number;
  /** A file that a process had open for writing or had locked, and that another run would share. */
  readonly outsideFile?: string | undefined;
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
/** The directories of a run, a host's own mounts, the JVM's counters, and files without a name. */
const PRIVATE_FILE = /\/quorate-(real|disk)-\w+\/|^\/(dev|proc)\/|\/hsperfdata_| \(deleted\)$/;
/** A read-only descriptor can hold one too. */
const EXCLUSIVE_LOCK = /^lock:.* WRITE /m;

/**
 * Returns a function that ends the measurement. Linux only.
 * @param onSecond gets the usage of each second
 */
export function startUsageMeter(onSecond?: (usage: Usage) => void): () => Usage {
  const start = { ms: performance.now(), cpuMs: ownCpuMs() };
  let last = start;
  let lastCpuMs = 0;
  let spentCpuMs = 0;
  let peakMb = 0;
  let outsideFile: string | undefined;

  const timer = setInterval(() => {
    const samples = sampleDescendants();
    const cpuMs = samples.reduce((sum, sample) => sum + sample.cpuMs, 0);
    // The sum falls when a host is switched off.
    spentCpuMs += Math.max(0, cpuMs - lastCpuMs);
    lastCpuMs = cpuMs;

    const memoryMb = samples.reduce((sum, { pid }) => sum + residentMb(pid), THREAD_MEMORY_MB);
    peakMb = Math.max(peakMb, memoryMb);
    outsideFile ??= samples.flatMap(({ pid }) => sharedFilesOf(pid))[0];

    const now = { ms: performance.now(), cpuMs: ownCpuMs() + spentCpuMs };
    onSecond?.({ cores: (now.cpuMs - last.cpuMs) / (now.ms - last.ms), memoryMb, outsideFile });
    last = now;
  }, SAMPLE_MS).unref();

  return () => {
    clearInterval(timer);
    const cores = (ownCpuMs() + spentCpuMs - start.cpuMs) / (performance.now() - start.ms);
    return { cores, memoryMb: Math.max(peakMb, THREAD_MEMORY_MB), outsideFile };
  };
}

function ownCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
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

function sharedFilesOf(pid: number): string[] {
  if (isInContainer(pid)) return [];

  return numberedEntries(`/proc/${pid}/fd`).flatMap((descriptor) => {
    const link = `/proc/${pid}/fd/${descriptor}`;
    try {
      const path = readlinkSync(link);
      if (!path.startsWith('/') || PRIVATE_FILE.test(path)) return [];

      // The permissions of the link show how the file was opened.
      const isWritable = (lstatSync(link).mode & constants.S_IWUSR) !== 0;
      const status = statSync(link);
      if (!status.isFile() || isOwnOutput(status)) return [];
      return isWritable || EXCLUSIVE_LOCK.test(readProc(pid, `fdinfo/${descriptor}`)) ? path : [];
    } catch {
      // The file has been closed.
      return [];
    }
  });
}

/** All that a process in an image can write is its host's own. */
function isInContainer(pid: number): boolean {
  return statusOf(`/proc/${pid}/root/`)?.dev !== statSync('/').dev;
}

/** Empty if the directory's process has ended, or belongs to another user. */
function numberedEntries(directory: string): number[] {
  try {
    return readdirSync(directory).map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}
