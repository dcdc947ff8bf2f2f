/** A task's container memory and JVM heap size. If only one is configured, the other is derived from it. */

import type { Configuration } from '../../hadoop-common/api.ts';
import { parseMaxHeapMb } from '../../yarn-ha/api.ts';
import { mapredKeys } from '../keys.ts';

const USUAL_MEMORY_MB = 1_024;

type Kind = 'map' | 'reduce';

const writtenOptions = (kind: Kind, conf: Configuration): string =>
  conf.read(mapredKeys[`mapreduce.${kind}.java.opts`]) ||
  conf.read(mapredKeys['mapred.child.java.opts']);

const heapPart = (conf: Configuration): number =>
  conf.read(mapredKeys['mapreduce.job.heap.memory-mb.ratio']);

export function taskMemoryMb(kind: Kind, conf: Configuration): number {
  const memoryMb = conf.read(mapredKeys[`mapreduce.${kind}.memory.mb`]);
  if (memoryMb > 0) return memoryMb;
  const heapMb = parseMaxHeapMb(writtenOptions(kind, conf));
  return heapMb ? Math.ceil(heapMb / heapPart(conf)) : USUAL_MEMORY_MB;
}

export function javaOptionsOf(kind: Kind, conf: Configuration): string {
  const options = writtenOptions(kind, conf);
  return options.includes('-Xmx')
    ? options
    : `${options} -Xmx${Math.ceil(taskMemoryMb(kind, conf) * heapPart(conf))}m`;
}
