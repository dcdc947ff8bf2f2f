/** `MRClientProtocol`: the calls from the client of a job to its ApplicationMaster. */

import type { Counters } from '../counters.ts';
import type { TaskType } from '../ids.ts';

/** `JobStatus.State` */
export type JobState = 'PREP' | 'RUNNING' | 'SUCCEEDED' | 'FAILED' | 'KILLED';

export interface JobReport {
  readonly state: JobState;
  /** From 0 to 1. */
  readonly mapProgress: number;
  readonly reduceProgress: number;
  readonly diagnostics: string;
  /** These three fields come only from the JobHistoryServer. Clients derive the first two for a running job. */
  readonly jobFile?: string;
  readonly trackingUrl?: string;
  readonly historyFile?: string;
}

export type TaskState = 'SCHEDULED' | 'RUNNING' | 'SUCCEEDED' | 'FAILED' | 'KILLED';

export interface TaskReport {
  /** `task_1797606950000_0002_m_000000` */
  readonly taskId: string;
  readonly state: TaskState;
  /** When the first attempt started and the last attempt ended; 0 if that has not happened yet. */
  readonly startedAt: number;
  readonly endedAt: number;
  /** Hosts that have the input of a map. */
  readonly hosts: readonly string[];
  readonly attempts: readonly TaskAttemptReport[];
}

export interface TaskAttemptReport {
  readonly attemptId: string;
  readonly state: Exclude<TaskState, 'SCHEDULED'> | 'UNASSIGNED' | 'ASSIGNED';
  readonly host: string;
  readonly startedAt: number;
  readonly endedAt: number;
  readonly diagnostics: readonly string[];
}

export interface CompletionEvent {
  /** `attempt_1797606950000_0002_m_000000_0` */
  readonly attemptId: string;
  readonly status: 'SUCCEEDED' | 'FAILED' | 'KILLED' | 'OBSOLETE';
  /** `m1:13562`: where reduce tasks fetch the output of a map. */
  readonly shuffleAddress: string;
}

export interface MRClientProtocol {
  /** Null if the JobHistoryServer does not know the job. */
  getJobReport(params: object): JobReport | null;
  /** Null for jobs that have ended without success. */
  getCounters(params: object): Counters | null;
  getTaskAttemptCompletionEvents(params: { from: number; max: number }): readonly CompletionEvent[];
  getDiagnostics(params: { attemptId: string }): readonly string[];
  getTaskReports(params: { type: TaskType }): readonly TaskReport[];
  killJob(params: object): null;
}

export const MR_CLIENT_PROTOCOL = 'org.apache.hadoop.mapreduce.v2.api.MRClientProtocolPB';

/** The same calls to the JobHistoryServer, with the id of the job. */
export type HSClientProtocol = {
  readonly [M in Exclude<keyof MRClientProtocol, 'killJob'>]: (
    params: Parameters<MRClientProtocol[M]>[0] & { readonly jobId: string },
  ) => ReturnType<MRClientProtocol[M]>;
};

export const HS_CLIENT_PROTOCOL = 'org.apache.hadoop.mapreduce.v2.api.HSClientProtocolPB';
