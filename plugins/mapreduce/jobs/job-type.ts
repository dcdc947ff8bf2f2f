/** The interface of a MapReduce program. `jobs/index.ts` lists all programs. */

import type { Random, System } from '../../../core/plugin/index.ts';
import type { Configuration, HadoopProcess } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import type { Pair, PairType } from '../io/i-file.ts';
import type { FileRange, Split } from '../io/split.ts';

/** The environment of a map or reduce task. */
export interface TaskContext {
  readonly conf: Configuration;
  readonly fs: DistributedFileSystem;
  readonly random: Random;
  sleep: System['sleep'];
  /** Runs a program in the container's folder. @throws JavaException if it cannot start */
  run(argv: readonly string[], input: string): Promise<{ code: number; output: string }>;
}

/** The client-side context in which a MapReduce program's command runs. */
export interface JobTool extends HadoopProcess {
  readonly fs: DistributedFileSystem;
  /** Submits a job, and waits for its end. @throws JavaException */
  runJob(type: AnyJobType, spec: JobSpec): Promise<JobResult>;
}

export interface JobSpec {
  readonly name: string;
  /** Input files and folders. A job without data has `splits` instead. */
  readonly input?: readonly string[];
  readonly splits?: readonly Split[];
  /** The folder of the result, which must not exist. */
  readonly output?: string;
}

export interface JobResult {
  readonly jobId: string;
  readonly isSuccessful: boolean;
}

/** `I`: an input record. `K`, `V`: the output of maps. */
export interface JobType<I, K, V> {
  /** `mapreduce.job.map.class`, by which tasks find this declaration. */
  readonly mapClass: string;
  /** The program's name on the command line, such as `wordcount`. */
  readonly program: string;
  /**
   * The client-side command: parses its arguments, then submits jobs. Omitted if another job type submits this job.
   * @returns the exit code
   */
  run?(tool: JobTool, args: readonly string[]): Promise<number>;
  /** Whether the job uses the old `mapred` API, which aims for two splits and names its output `part-00000`. */
  readonly isOldApi?: boolean;
  /** Types of the output of maps. */
  readonly output: PairType<K, V>;
  /** Reads a split. `file` is undefined for splits without data. */
  read(context: TaskContext, file: FileRange | undefined): Promise<InputRead<I>>;
  map?(context: TaskContext, record: I, emit: Emit<K, V>): void | Promise<void>;
  /** In place of `map`: returns the output for all records of a split. */
  mapAll?(context: TaskContext, records: readonly I[]): MaybePromise<readonly Pair<K, V>[]>;
  /** Reduces the output of each map before it is written. */
  readonly combine?: (key: K, values: readonly V[]) => V;
  /** Creates the reducer for one reduce task. The reducer may keep state between keys. */
  reducer(context: TaskContext): Reducer<K, V>;
}

type MaybePromise<T> = T | Promise<T>;
/** A key and its values. */
type Group<K, V> = readonly [key: K, values: readonly V[]];

export type Emit<K, V> = (key: K, value: V) => void;

export interface InputRead<I> {
  readonly records: readonly I[];
  /** The number of bytes read from HDFS. */
  readonly bytes: number;
}

export interface Reducer<K, V> {
  /** Returns the value to write for the key, or undefined. */
  reduce?(key: K, values: readonly V[]): V | undefined | Promise<V | undefined>;
  /** In place of `reduce`: returns all pairs to write. */
  reduceAll?(groups: readonly Group<K, V>[]): MaybePromise<readonly Pair<K, V>[]>;
  /** Called after the last key. @returns the number of bytes written to additional files */
  cleanup?(): Promise<number>;
  /** Encodes `part-r-00000`. Jobs without it write no files. */
  encode?(pairs: readonly Pair<K, V>[]): Uint8Array;
}

/** A job type with any record types: the framework only passes records on. */
// biome-ignore lint/suspicious/noExplicitAny: each program declares its own types of records
export type AnyJobType = JobType<any, any, any>;
