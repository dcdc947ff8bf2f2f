/** The cores and the memory that this process may use, within the limits of its container or batch job. */

import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';

export interface MachineResources {
  readonly cores: number;
  readonly memoryMb: number;
}

/** Returns the text of a file, or an empty string if it cannot be read. */
type FileReader = (path: string) => string;

const CGROUP_ROOT = '/sys/fs/cgroup';
const MB = 2 ** 20;

export function machineResources(): MachineResources {
  const bytes = Math.min(totalmem(), cgroupMemoryBytes(readIfPresent));
  return { cores: availableParallelism(), memoryMb: bytes / MB };
}

/**
 * Returns the tightest memory limit of cgroups v1 and v2, or Infinity. `process.constrainedMemory` reads only the
 * process's own group, but a batch job's limit is on a group above it.
 */
export function cgroupMemoryBytes(read: FileReader): number {
  const memberships = read('/proc/self/cgroup');
  const inV1 = groupDirectories(memberships, 'memory', `${CGROUP_ROOT}/memory`);
  const inV2 = groupDirectories(memberships, '', CGROUP_ROOT);
  const files = [
    ...inV1.map((group) => `${group}/memory.limit_in_bytes`),
    ...inV2.flatMap((group) => [`${group}/memory.max`, `${group}/memory.high`]),
  ];

  // `max` and a missing file mean that there is no limit.
  return Math.min(...files.map((path) => Number(read(path)) || Infinity));
}

/** Returns for how long CPU quotas have stopped this process's group and those above it, in cgroups v1 and v2. */
export function cgroupThrottledUs(read: FileReader = readIfPresent): number {
  const memberships = read('/proc/self/cgroup');
  const groups = [
    ...groupDirectories(memberships, 'cpu', `${CGROUP_ROOT}/cpu`),
    ...groupDirectories(memberships, '', CGROUP_ROOT),
  ];

  return groups.reduce((totalUs, group) => {
    const statistics = read(`${group}/cpu.stat`);
    const [, microseconds = 0] = /^throttled_usec (\d+)/m.exec(statistics) ?? [];
    const [, nanoseconds = 0] = /^throttled_time (\d+)/m.exec(statistics) ?? [];
    return totalUs + Number(microseconds) + Number(nanoseconds) / 1_000;
  }, 0);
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

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
