/** `HistoryClientService`: answers clients of finished jobs, on port 10020. */

import { JAVA, JavaException, type RpcImplementation } from '../../hadoop-common/api.ts';
import type { JobRecord } from '../history/job-record.ts';
import type { HSClientProtocol } from '../protocols/mr-client-protocol.ts';
import type { HistoryFileManager } from './history-file-manager.ts';

type Protocol = RpcImplementation<HSClientProtocol>;

export class HistoryClientService implements Protocol {
  /** @param pages the address of the web server: `m1:19888` */
  constructor(
    private readonly files: HistoryFileManager,
    private readonly pages: string,
  ) {}

  getJobReport: Protocol['getJobReport'] = async ({ jobId }) => {
    const job = await this.files.find(jobId);
    if (!job) return null;

    const { fs } = this.files;
    const { diagnostics } = await this.files.read(job);

    return {
      state: job.state,
      mapProgress: 1,
      reduceProgress: 1,
      diagnostics,
      jobFile: fs.qualify(`${job.folder}/${jobId}_conf.xml`),
      trackingUrl: `http://${this.pages}/jobhistory/job/${jobId}`,
      historyFile: fs.qualify(`${job.folder}/${job.file}`),
    };
  };

  getCounters: Protocol['getCounters'] = async ({ jobId }) =>
    (await this.record(jobId)).counters?.total ?? null;

  getTaskAttemptCompletionEvents: Protocol['getTaskAttemptCompletionEvents'] = async (params) => {
    const { events } = await this.record(params.jobId);
    return events.slice(params.from, params.from + params.max);
  };

  getDiagnostics: Protocol['getDiagnostics'] = async ({ jobId, attemptId }) => {
    const { tasks } = await this.record(jobId);
    const attempts = tasks.flatMap((task) => task.attempts);
    return attempts.find((attempt) => attempt.attemptId === attemptId)?.diagnostics ?? [];
  };

  getTaskReports: Protocol['getTaskReports'] = async ({ jobId, type }) => {
    const { tasks } = await this.record(jobId);
    return tasks.filter(({ taskId }) => taskId.includes(`_${type}_`));
  };

  /** @throws JavaException IOException */
  private async record(jobId: string): Promise<JobRecord> {
    const job = await this.files.find(jobId);
    if (!job) throw new JavaException(JAVA.io, `Unknown Job ${jobId}`);
    return this.files.read(job);
  }
}
