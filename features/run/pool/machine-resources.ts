/** The cores and the memory that this process may use, within the limits of its container or batch job. */

import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';

export interface MachineResources {
  /** A CPU quota can make it a fraction. */
  readonly cores: number;
  readonly memoryMb: number;
}

/** Returns the text of a file, or an empty string if it cannot be read. */
type FileReader = (path: string) => string;

const CGROUP_ROOT = '/sys/fs/cgroup';
const MB = 2 ** 20;

export function machineResources(): MachineResources {
  // Node 20 knows no CPU quota, and `totalmem` is the memory of the whole node.
  const limits = cgroupLimits(readIfPresent);
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return {
    cores: Math.min(availableParallelism(), limits.cores),
    memoryMb: Math.min(bytes / MB, limits.memoryMb),
  };
}

/** Returns the tightest limits of cgroups v1 and v2. A resource without a limit is infinite. */
export function cgroupLimits(read: FileReader): MachineResources {
  const memberships = read('/proc/self/cgroup');
  const inV1 = (controller: string) =>
    groupDirectories(memberships, controller, `${CGROUP_ROOT}/${controller}`);
  const inV2 = groupDirectories(memberships, '', CGROUP_ROOT);
  const cores = [
    ...inV2.map((group) => quotaInCores(...read(`${group}/cpu.max`).split(' '))),
    ...inV1('cpu').map((group) =>
      quotaInCores(read(`${group}/cpu.cfs_quota_us`), read(`${group}/cpu.cfs_period_us`)),
    ),
  ];

  const bytes = [
    ...inV2.flatMap((group) => [`${group}/memory.max`, `${group}/memory.high`]),
    ...inV1('memory').map((group) => `${group}/memory.limit_in_bytes`),
  ].map((path) => limitOf(Number(read(path))));
  return { cores: Math.min(...cores), memoryMb: Math.min(...bytes) / MB };
}

/**
 * Lists the directories of this process's group and of all groups above it, whose limits apply too. A container
 * may have only the topmost, since its own group is mounted there.
 * @param controller empty for cgroups v2
 */
function groupDirectories(memberships: string, controller: string, mount: string): string[] {
  // Each line is `ID:CONTROLLERS:PATH`, such as `4:cpu,cpuacct:/a/b`, or `0::/a/b` in v2. The path may contain colons.
  const lines = memberships.split('\n').map((line) => line.split(':'));
  const membership = lines.find(([, controllers]) => controllers?.split(',').includes(controller));
  const names = (membership ?? []).slice(2).join(':').split('/').filter(Boolean);
  return [mount, ...names.map((_, at) => [mount, ...names.slice(0, at + 1)].join('/'))];
}

function quotaInCores(quotaUs = '', periodUs = ''): number {
  return limitOf(Number(quotaUs) / Number(periodUs));
}

/** `max`, -1 and a missing file all mean that there is no limit. */
function limitOf(value: number): number {
  return value > 0 ? value : Infinity;
}

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
