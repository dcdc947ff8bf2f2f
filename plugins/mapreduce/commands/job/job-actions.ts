/** The actions of `mapred job` on a single job, through its ApplicationMaster or the JobHistoryServer. */

import type { System } from '../../../../core/plugin/index.ts';
import { floatText } from '../../../../core/stdlib/java/index.ts';
import { FAILED, JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { YarnClient } from '../../../yarn-ha/api.ts';
import type { JobClient } from '../../client/job-client.ts';
import { RemoteJob } from '../../client/remote-job.ts';
import { formatCounters, groupCounters } from '../../counters.ts';
import type { JobRecord } from '../../history/job-record.ts';
import { applicationIdOf, parseJobId } from '../../ids.ts';
import { readFile } from '../../io/files.ts';
import { hdfsUriPath } from '../../io/split.ts';
import type { JobReport, TaskReport } from '../../protocols/mr-client-protocol.ts';
import { formatJobHistory } from './history-text.ts';
import { printJobUsage } from './usage.ts';

const EVENTS = 10;
/** Maps the states that users type to task states. */
const STATES: Readonly<Record<string, TaskReport['state']>> = {
  pending: 'SCHEDULED',
  running: 'RUNNING',
  completed: 'SUCCEEDED',
  failed: 'FAILED',
  killed: 'KILLED',
};

export async function showStatus(client: JobClient, [text = '']: readonly string[]) {
  const job = await findJob(client, text);
  if (!job) return FAILED;

  const { remote, report } = job;
  const counters = await remote.ask.getCounters({});
  const maps = await remote.ask.getTaskReports({ type: 'm' });
  const reduces = await remote.ask.getTaskReports({ type: 'r' });
  const lines = {
    'Job: ': remote.jobId,
    'Job File: ': report.jobFile ?? client.jobFile(remote.jobId, remote.application?.user),
    'Job Tracking URL : ': report.trackingUrl ?? remote.application?.trackingUrl ?? '',
    'Uber job : ': false,
    'Number of maps: ': maps.length,
    'Number of reduces: ': reduces.length,
    'map() completion: ': floatText(report.mapProgress),
    'reduce() completion: ': floatText(report.reduceProgress),
    'Job state: ': report.state,
    'retired: ': false,
    'reason for failure: ': report.state === 'FAILED' ? await failureOf(remote) : ' ',
  };

  if (report.state === 'PREP' || report.state === 'RUNNING') client.sys.reportTransient?.('job');
  client.sys.print('');
  for (const [title, value] of Object.entries(lines)) client.sys.print(`${title}${value}`);
  client.sys.print(counters ? formatCounters(counters) : 'Counters not available. Job is retired.');
  return 0;
}

/** Describes the last failed task of a job. */
async function failureOf(remote: RemoteJob): Promise<string> {
  const events = await remote.ask.getTaskAttemptCompletionEvents({ from: 0, max: EVENTS });
  const failed = events.filter(({ status }) => status === 'FAILED');
  const last = failed.at(-1);
  if (!last) {
    return 'There are no failed tasks for the job. Job is failed due to some other reason and reason can be found in the logs.';
  }
  const task = last.attemptId.slice('attempt_'.length, -'_0'.length);
  const where = `For details check tasktracker at: http://${last.shuffleAddress}`;
  return ` task ${task} failed ${failed.length} times ${where}`;
}

export async function printCounter(client: JobClient, args: readonly string[]): Promise<number> {
  const [text = '', groupName, name] = args;
  const job = await findJob(client, text);
  if (!job) return FAILED;
  const counters = await job.remote.ask.getCounters({});
  if (!counters) {
    client.sys.print(`Counters not available for retired job ${text}`);
    return FAILED;
  }
  const group = groupCounters(counters).find((counterGroup) => counterGroup.name === groupName);
  client.sys.print(String(group?.counters.find((counter) => counter.name === name)?.value ?? 0));
  return 0;
}

export async function listAttempts(client: JobClient, args: readonly string[]): Promise<number> {
  const [text = '', type = '', stateName = ''] = args;
  const { sys } = client;
  const state = STATES[stateName.toLowerCase()];
  const isType = ['MAP', 'REDUCE'].includes(type.toUpperCase());
  if (!isType || state === undefined) {
    sys.print(`Error: Invalid ${isType ? `task-state: ${stateName}` : `task-type: ${type}`}`);
    printJobUsage(sys, 'list-attempt-ids');
    return FAILED;
  }

  const job = await findJob(client, text);
  if (!job) return FAILED;

  const taskType = type.toUpperCase() === 'MAP' ? 'm' : 'r';
  const tasks = await job.remote.ask.getTaskReports({ type: taskType });
  // Hadoop prints attempts only for running and completed tasks.
  const isShown = state === 'RUNNING' || state === 'SUCCEEDED';
  for (const task of isShown ? tasks.filter((report) => report.state === state) : []) {
    for (const attempt of task.attempts) if (attempt.state === state) sys.print(attempt.attemptId);
  }
  return 0;
}

const POLL_MS = 1_000;
/** `yarn.app.mapreduce.am.hard-kill-timeout-ms` */
const HARD_KILL_MS = 10_000;

const TOO_LATE: Readonly<Partial<Record<JobReport['state'], string>>> = {
  SUCCEEDED: 'already succeeded',
  FAILED: 'already failed',
  KILLED: 'already been killed',
};

/** Kills a job through its ApplicationMaster. Falls back to the ResourceManager on timeout or if it is not running. */
export async function killJob(client: JobClient, [text = '']: readonly string[]): Promise<number> {
  const { sys } = client;
  const job = await findJob(client, text);
  if (!job) return FAILED;

  const { remote, report } = job;
  const { jobId } = remote;
  const tooLate = TOO_LATE[report.state];
  if (tooLate) {
    sys.print(`Could not kill the job ${jobId}, as it has ${tooLate}.`);
    return FAILED;
  }

  const hasEnded = report.state === 'RUNNING' && (await killGracefully(sys, remote));
  if (!hasEnded) await new YarnClient(client).kill(applicationIdOf(jobId));
  sys.print(`Killed job ${jobId}`);
  return 0;
}

async function killGracefully(sys: System, { ask }: RemoteJob): Promise<boolean> {
  await ask.killJob({});
  const deadlineMs = sys.clock.monotonic() + HARD_KILL_MS;
  while (sys.clock.monotonic() < deadlineMs) {
    await sys.sleep(POLL_MS);
    const report = await ask.getJobReport({});
    if (!report || report.state in TOO_LATE) return report !== null;
  }
  return false;
}

/** Prints the `.jhist` file of a finished job. Takes the job's id, or the path of the file. */
export async function viewHistory(client: JobClient, [text = '']: readonly string[]) {
  if (text.endsWith('.jhist')) return printHistory(client, text);
  const job = await findJob(client, text);
  if (!job) return FAILED;
  const { historyFile } = job.report;
  if (historyFile !== undefined) return printHistory(client, historyFile);
  client.sys.print(`History file for job ${text} is currently unavailable.`);
  return FAILED;
}

async function printHistory({ fs, sys }: JobClient, file: string): Promise<number> {
  const bytes = await readFile(fs, hdfsUriPath(file));
  let record: JobRecord;
  try {
    record = JSON.parse(new TextDecoder().decode(bytes)) as JobRecord;
  } catch {
    throw new JavaException(JAVA.io, 'Unable to initialize History Viewer');
  }
  sys.stdout.write(formatJobHistory(record));
  return 0;
}

/** `mapreduce.client.job.max-retries` and `mapreduce.client.job.retry-interval` */
const RETRIES = 3;
const RETRY_MS = 2_000;

/**
 * `CLI.getJob`: looks up a job, with a few retries. Prints a message and returns undefined if it is unknown.
 * @throws JavaException
 */
async function findJob(client: JobClient, text: string) {
  const { sys, log } = client;
  const jobId = parseJobId(text);
  client.requireYarn();

  const remote = new RemoteJob(client, jobId, new YarnClient(client));
  for (let tries = 1; ; tries++) {
    const report = await remote.ask.getJobReport({});
    if (report) return { remote, report };
    if (tries > RETRIES) break;
    const pause = `Sleeping for ${RETRY_MS / 1_000} seconds and retrying.`;
    log.info('tools.CLI', `Could not obtain job info after ${tries} attempt(s). ${pause}`);
    await sys.sleep(RETRY_MS);
  }

  sys.print(`Could not find job ${text}`);
  return undefined;
}
