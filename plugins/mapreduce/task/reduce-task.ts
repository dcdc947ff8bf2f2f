/** `ReduceTask`: merges the output of all maps by key, reduces each key, and writes the result. */

import type { Counters } from '../counters.ts';
import { decodePairs, groupByKey, type Pair } from '../io/i-file.ts';
import type { TaskWork } from './map-task.ts';
import { COPY_PHASE, fetchMapOutputs } from './shuffle.ts';
import type { TaskProcess } from './task-process.ts';

/** A reduce task's progress after the copy and sort phases, before it reduces the first key. */
const BEFORE_REDUCE = 2 * COPY_PHASE;

type Value = unknown;

export interface TaskResult {
  /** The output file of the task, if the program writes one. */
  readonly bytes: Uint8Array | undefined;
  readonly counters: Counters;
}

export async function runReduce(task: TaskProcess): Promise<Counters> {
  const parts = await fetchMapOutputs(task);
  const { bytes, counters } = await reduceParts(task, parts, (part) => {
    task.progress = BEFORE_REDUCE + (1 - BEFORE_REDUCE) * part;
  });
  if (bytes) await task.writeOutput(bytes);
  return counters;
}

/** Reduces one part of each map's output. */
export async function reduceParts(
  { type, context }: TaskWork,
  parts: readonly Uint8Array[],
  onProgress: (part: number) => void = () => {},
): Promise<TaskResult> {
  const input = parts.flatMap((part) => decodePairs<Value, Value>(type.output, part));
  const groups = groupByKey<Value, Value>(type.output, input);
  const reducer = type.reducer(context);
  const result: Pair<Value, Value>[] = [...((await reducer.reduceAll?.(groups)) ?? [])];
  for (const [at, [key, values]] of groups.entries()) {
    const reduced = reducer.reduce?.(key, values);
    const value = reduced instanceof Promise ? await reduced : reduced;
    if (value !== undefined) result.push([key, value]);
    onProgress((at + 1) / groups.length);
  }

  const further = (await reducer.cleanup?.()) ?? 0;
  const bytes = reducer.encode?.(result);
  const written = bytes?.length ?? 0;
  const counters = {
    'HDFS: Number of bytes written': written + further,
    'Combine input records': 0,
    'Combine output records': 0,
    'Reduce input groups': groups.length,
    'Reduce shuffle bytes': parts.reduce((sum, { length }) => sum + length, 0),
    'Reduce input records': input.length,
    'Reduce output records': result.length,
    'Spilled Records': input.length,
    'Shuffled Maps ': parts.length,
    'Failed Shuffles': 0,
    'Merged Map outputs': parts.length,
    'Bytes Written': written,
  };
  return { bytes, counters };
}
