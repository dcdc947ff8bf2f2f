/** `TaskUmbilicalProtocol`: how a task gets its work from the ApplicationMaster, and reports to it. */

import type { Counters } from '../counters.ts';
import type { CompletionEvent } from './mr-client-protocol.ts';

export interface TaskSpec {
  /** For a map task: the position of its split in `job.split`. */
  readonly split: { readonly offset: number; readonly size: number } | null;
  readonly maps: number;
  /** The application attempt number, which selects the directory for temporary output. */
  readonly applicationAttempt: number;
}

interface FromAttempt {
  readonly attemptId: string;
}

export interface TaskUmbilicalProtocol {
  /** Returns null if the task's process must exit immediately. */
  getTask(params: FromAttempt): TaskSpec | null;
  /** Returns whether the attempt may go on. */
  statusUpdate(params: FromAttempt & { progress: number }): boolean;
  getMapCompletionEvents(params: { from: number; max: number }): readonly CompletionEvent[];
  reportFetchFailure(params: FromAttempt & { mapAttemptId: string }): null;
  /** Polled until it returns true: only one attempt of a task may commit its output. */
  canCommit(params: FromAttempt): boolean;
  done(params: FromAttempt & { counters: Counters }): null;
  fatalError(params: FromAttempt & { message: string }): null;
}

export const TASK_UMBILICAL_PROTOCOL = 'org.apache.hadoop.mapred.TaskUmbilicalProtocol';
