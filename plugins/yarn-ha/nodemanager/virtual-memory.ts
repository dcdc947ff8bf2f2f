/**
 * The limit on the virtual memory of a container. Quorate counts only what every 64-bit JVM reserves: its
 * heap, and the space for classes and compiled code. Real processes are larger, so more of them are killed.
 */

import { msg } from '../../../core/plugin/internal.ts';
import type { Configuration, HadoopProcess } from '../../hadoop-common/api.ts';
import { binaryPrefix } from '../../hdfs-ha/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { Resource } from '../records/resource.ts';

const MEGABYTE = 1_048_576;
const UNITS: Readonly<Record<string, number>> = { '': 1 / MEGABYTE, k: 1 / 1_024, m: 1, g: 1_024 };
/** Reserved sizes in MB, each with the JVM options that reduce it. */
const RESERVED = [
  [1_024, /-XX:(CompressedClassSpaceSize|MaxMetaspaceSize|-UseCompressed)/],
  [240, /-XX:(ReservedCodeCacheSize|-TieredCompilation|TieredStopAtLevel)/],
] as const;
/** A generous estimate of what a real JVM maps besides: stacks, arenas of malloc, and libraries. */
const UNCOUNTED_MB = 1_024;
const TASK_CLASS = 'YarnChild';
const LEFT_TO_CGROUPS = yarnKeys['yarn.nodemanager.resource.memory.enforced'];
const CHECK_ENABLED = yarnKeys['yarn.nodemanager.vmem-check-enabled'];
const RATIO = yarnKeys['yarn.nodemanager.vmem-pmem-ratio'];
/**
 * Kill delays. The monitor polls every 3 s, and kills at its first poll above twice the limit, else at its second.
 * That of 3.3.6 skips the first poll, so it spares a task that is as short as the simulated ones. Quorate does not,
 * because the tasks of a real job last longer.
 */
const FIRST_LOOK_MS = 500;
const SECOND_LOOK_MS = 4_500;

/** The last `-Xmx` among options of Java, in MB. */
export function parseMaxHeapMb(options: string): number | undefined {
  const [, count, unit = ''] = /.*(?:^|\s)-Xmx(\d+)([kmg]?)(?:\s|$)/is.exec(options) ?? [];
  return count === undefined ? undefined : Math.floor(Number(count) * UNITS[unit.toLowerCase()]!);
}

/** Returns when and with which message a container is killed; undefined if it stays within its limit. */
export function virtualMemoryOverrun(
  conf: Configuration,
  command: string,
  { memoryMb }: Resource,
): { readonly afterMs: number; readonly text: string } | undefined {
  const usedMb = countedMb(command);
  if (usedMb === undefined || !isChecked(conf)) return undefined;

  const limitMb = memoryMb * conf.read(RATIO);
  if (usedMb <= limitMb) return undefined;

  const size = (mb: number): string => `${binaryPrefix(Math.round(mb * MEGABYTE), '', 1)}B`;
  return {
    afterMs: usedMb > 2 * limitMb ? FIRST_LOOK_MS : SECOND_LOOK_MS,
    text: `is running ${Math.round((usedMb - limitMb) * MEGABYTE)}B beyond the 'VIRTUAL' memory limit. Current usage: 0B of ${size(memoryMb)} physical memory used; ${size(usedMb)} of ${size(limitMb)} virtual memory used. Killing container.`,
  };
}

/** Notes a task that is killed here, but that can end before the real NodeManager has measured it. */
export function notePossibleEscape({ sys }: HadoopProcess, command: string): void {
  if (!command.includes(TASK_CLASS)) return;
  sys.caveat({
    notModelled: msg`[memory-polls] when the virtual memory of a task is measured`,
    what: msg`[short-task-spared] the real NodeManager spares a task that ends within 3 to 6 s`,
  });
}

/** Notes a container that survives here, but that the real NodeManager may kill. */
export function notePossibleOverrun(
  { conf, sys }: HadoopProcess,
  command: string,
  { memoryMb }: Resource,
): void {
  const usedMb = countedMb(command);
  const releaseChecks = conf.isKnown(LEFT_TO_CGROUPS.name)
    ? isChecked(conf)
    : conf.read(CHECK_ENABLED);
  if (usedMb === undefined || !releaseChecks) return;
  if (usedMb + UNCOUNTED_MB <= memoryMb * conf.read(RATIO)) return;

  sys.caveat({
    notModelled: msg`[full-virtual-memory] a container's full virtual memory`,
    what: msg`[may-exceed-virtual-memory] the real NodeManager may kill it for exceeding ${RATIO.name}`,
    isLenient: true,
  });
}

function countedMb(command: string): number | undefined {
  const heapMb = parseMaxHeapMb(command);
  if (heapMb === undefined) return undefined;
  return RESERVED.reduce((sum, [mb, option]) => (option.test(command) ? sum : sum + mb), heapMb);
}

/** Whether the limit is enforced. By default it is not: Hadoop 3.3.6 defers to cgroups, even on nodes without any. */
function isChecked(conf: Configuration): boolean {
  // Releases without the key leave nothing to cgroups, so `false` counts there too.
  const isLeftToCgroups = LEFT_TO_CGROUPS.parse(conf.get(LEFT_TO_CGROUPS.name) ?? '');
  return !isLeftToCgroups && conf.read(CHECK_ENABLED);
}
