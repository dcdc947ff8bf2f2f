/** Ids of jobs, tasks and task attempts, as strings in Hadoop's format. */

import { JAVA, JavaException } from '../hadoop-common/api.ts';
import { parseApplicationId } from '../yarn-ha/api.ts';

export type TaskType = 'm' | 'r';

export interface TaskId {
  readonly jobId: string;
  readonly type: TaskType;
  /** The zero-based task number. */
  readonly number: number;
}

const padded = (value: number, length: number): string => String(value).padStart(length, '0');

/** `job_1797606950000_0002` */
export const jobIdOf = (applicationId: string): string =>
  applicationId.replace('application', 'job');

export const applicationIdOf = (jobId: string): string => jobId.replace('job', 'application');

/** `JobID.forName`: normalizes the number to four digits. @throws JavaException IllegalArgumentException */
export function parseJobId(text: string): string {
  const [, timestamp, number = ''] = /^job_(\d+)_(\d+)$/.exec(text) ?? [];
  if (timestamp !== undefined) return `job_${timestamp}_${padded(Number(number), 4)}`;
  throw new JavaException(JAVA.illegalArgument, `JobId string : ${text} is not properly formed`);
}

/** `task_1797606950000_0002_m_000000` */
export function taskIdText({ jobId, type, number }: TaskId): string {
  return `${jobId.replace('job', 'task')}_${type}_${padded(number, 6)}`;
}

/** `attempt_1797606950000_0002_m_000000_0` */
export function taskAttemptIdText(task: TaskId, attempt: number): string {
  return `${taskIdText(task).replace('task', 'attempt')}_${attempt}`;
}

/** @throws JavaException IllegalArgumentException */
export function parseTaskAttemptId(text: string): TaskId & { readonly attempt: number } {
  const [, timestamp, job, type, number, attempt] =
    /^attempt_(\d+)_(\d+)_([mr])_(\d+)_(\d+)$/.exec(text) ?? [];
  const jobId = `job_${timestamp}_${job}`;
  parseApplicationId(applicationIdOf(jobId));
  return { jobId, type: type as TaskType, number: Number(number), attempt: Number(attempt) };
}
