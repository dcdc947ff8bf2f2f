/**
 * Prints the progress of a job while its client waits: changes of progress, failed attempts, and at the
 * end the result and the counters. Each progress line shows the report from one poll interval earlier.
 */

import { type HadoopProcess, JAVA, JavaException } from '../../hadoop-common/api.ts';
import type { YarnClient } from '../../yarn-ha/api.ts';
import { formatCounters } from '../counters.ts';
import { mapredKeys } from '../keys.ts';
import type { CompletionEvent, JobReport } from '../protocols/mr-client-protocol.ts';
import { RemoteJob } from './remote-job.ts';

const LOG = 'mapreduce.Job';
const EVENTS_AT_ONCE = 10;

/** Returns whether the job succeeded. @throws JavaException if its state cannot be found out */
export async function monitorJob(
  process: HadoopProcess,
  jobId: string,
  yarn: YarnClient,
): Promise<boolean> {
  const { sys, log } = process;
  const { ask } = new RemoteJob(process, jobId, yarn);
  const seen: CompletionEvent[] = [];
  let shown: readonly string[] = [];
  const show = async ({ mapProgress, reduceProgress }: JobReport): Promise<void> => {
    const lines = [
      `Job ${jobId} running in uber mode : false`,
      ` map ${percent(mapProgress)} reduce ${percent(reduceProgress)}`,
    ];
    for (const line of lines) if (!shown.includes(line)) log.info(LOG, line);
    shown = lines;

    const from = seen.length;
    const news = await ask.getTaskAttemptCompletionEvents({ from, max: EVENTS_AT_ONCE });
    seen.push(...news);

    for (const { attemptId } of news.filter(({ status }) => status === 'FAILED')) {
      log.info(LOG, `Task Id : ${attemptId}, Status : FAILED`);
      for (const line of await ask.getDiagnostics({ attemptId })) sys.stderr.write(`${line}\n`);
    }
  };

  log.info(LOG, `Running job: ${jobId}`);
  const end = await untilEnded(process, ask, show);
  await show(end);
  const isSuccessful = end.state === 'SUCCEEDED';
  const failed = `failed with state ${end.state} due to: ${end.diagnostics}`;
  log.info(LOG, `Job ${jobId} ${isSuccessful ? 'completed successfully' : failed}`);
  const counters = await ask.getCounters({});
  if (counters) log.info(LOG, formatCounters(counters));
  return isSuccessful;
}

async function untilEnded(
  { sys, conf }: HadoopProcess,
  job: RemoteJob['ask'],
  whileRunning: (report: JobReport) => Promise<void>,
): Promise<JobReport> {
  for (;;) {
    const report = await job.getJobReport({});
    if (!report) throw new JavaException(JAVA.io, 'Job status not available ');
    if (!['PREP', 'RUNNING'].includes(report.state)) return report;
    await sys.sleep(conf.read(mapredKeys['mapreduce.client.progressmonitor.pollinterval']));
    if (report.state === 'RUNNING') await whileRunning(report);
  }
}

const percent = (part: number): string => `${Math.round(part * 100)}%`;
