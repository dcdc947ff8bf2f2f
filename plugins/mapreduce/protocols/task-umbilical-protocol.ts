/** `TaskUmbilicalProtocol`: how a task gets its work from the ApplicationMaster, and reports to it. */

import type { Counters } from '../counters.ts';
import type { CompletionEvent } from './mr-client-protocol.ts';

export interface TaskSpec {
  /** Place of the split of a map task in `job.split`. */
  readonly split: { readonly offset: number; readonly size: number } | null;
  readonly maps: number;
  /** Attempt of the application, which owns a folder of temporary output. */
  readonly applicationAttempt: number;
}

interface Own {
  readonly attemptId: string;
}

export interface TaskUmbilicalProtocol {
  /** Null if the attempt must end at once. */
  getTask(params: Own): TaskSpec | null;
  /** Returns whether the attempt may go on. */
  statusUpdate(params: Own & { progress: number }): boolean;
  getMapCompletionEvents(params: { from: number; max: number }): readonly CompletionEvent[];
  reportFetchFailure(params: Own & { mapAttemptId: string }): null;
  /** Asked until it is true: only one attempt of a task may write its output. */
  canCommit(params: Own): boolean;
  done(params: Own & { counters: Counters }): null;
  fatalError(params: Own & { message: string }): null;
}

export const TASK_UMBILICAL_PROTOCOL = 'org.apache.hadoop.mapred.TaskUmbilicalProtocol';
