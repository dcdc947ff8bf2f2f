/** `HumanReadableHistoryViewerPrinter`: the output of `mapred job -history`. */

import { formatTime } from '../../../../core/plugin/index.ts';
import { groupCounters } from '../../counters.ts';
import type { JobRecord } from '../../history/job-record.ts';
import type { TaskReport } from '../../protocols/mr-client-protocol.ts';

const RULE = '=====================================';
const SHORT_RULE = '============================';
const LONG_RULE = '====================================================';
const WORST = 10;
const CELLS = [30, 30, 10, 10, 10];
const MINUTE = 60;
const HOUR = 3_600;

type Attempt = TaskReport['attempts'][number];

const isMap = ({ taskId }: TaskReport): boolean => taskId.includes('_m_');

const timeText = (ms: number): string => formatTime(ms, '%d-%b-%Y %H:%M:%S');

/** `StringUtils.formatTime`: `1hrs, 2mins, 3sec` */
function spanText(ms: number): string {
  const all = Math.floor(ms / 1_000);
  const hours = Math.floor(all / HOUR);
  const minutes = Math.floor((all % HOUR) / MINUTE);
  return `${hours ? `${hours}hrs, ` : ''}${minutes ? `${minutes}mins, ` : ''}${all % MINUTE}sec`;
}

const endText = (end: number, start: number): string =>
  `${timeText(end)} (${spanText(end - start)})`;

export function formatJobHistory(job: JobRecord): string {
  const maps = job.tasks.filter(isMap);
  const reduces = job.tasks.filter((task) => !isMap(task));
  const lines = [
    '',
    `Hadoop job: ${job.jobId}`,
    RULE,
    `User: ${job.user}`,
    `JobName: ${job.name}`,
    `JobConf: ${job.jobFile}`,
    `Submitted At: ${timeText(job.submittedAt)}`,
    `Launched At: ${endText(job.startedAt, job.submittedAt)}`,
    `Finished At: ${endText(job.finishedAt, job.startedAt)}`,
    `Status: ${job.state}`,
    ...counterLines(job),
    '',
    RULE,
    '',
    'Task Summary',
    SHORT_RULE,
    'Kind\tTotal\tSuccessful\tFailed\tKilled\tStartTime\tFinishTime',
    '',
    summaryLine('Setup', []),
    summaryLine('Map', maps),
    summaryLine('Reduce', reduces),
    summaryLine('Cleanup', []),
    SHORT_RULE,
    '',
    ...analysisLines(job),
    ...failedLines(job),
    ...(['FAILED', 'KILLED'] as const).flatMap((state) => nodeLines(job, state)),
  ];
  return `${lines.join('\n')}\n`;
}

function counterLines({ counters }: JobRecord): string[] {
  if (!counters) return [];
  const row = (cells: readonly string[]) =>
    `|${cells.map((cell, at) => cell.padEnd(CELLS[at] ?? 0)).join('|')}`;
  const number = (value = 0) => String(value).replaceAll(/\B(?=(\d{3})+$)/g, ',');
  const head = row(['Group Name', 'Counter name', 'Map Value', 'Reduce Value', 'Total Value']);
  const rows = groupCounters(counters.total).flatMap((group) =>
    group.counters.map(({ title, value }) => {
      const [map, reduce] = [counters.map[title], counters.reduce[title]];
      return row([group.title, title, number(map), number(reduce), number(value)]);
    }),
  );
  return ['Counters: ', '', `${head}|`, '-'.repeat(87), ...rows];
}

/** Formats a row of the task summary, counting only attempts that started. */
function summaryLine(kind: string, tasks: readonly TaskReport[]): string {
  const ran = tasks.flatMap(({ attempts }) => attempts).filter(({ startedAt }) => startedAt > 0);
  const count = (state: Attempt['state']) => ran.filter((report) => report.state === state).length;
  const start = Math.min(...ran.map(({ startedAt }) => startedAt));
  const end = Math.max(...ran.map(({ endedAt }) => endedAt));
  const times = ran.length > 0 ? `${timeText(start)}\t${endText(end, start)}` : '\t';
  return `${kind}\t${ran.length}\t${count('SUCCEEDED')}\t\t${count('FAILED')}\t${count('KILLED')}\t${times}`;
}

/** The analysis section. Covers only map tasks, because the shuffle finish time of reduce tasks is not recorded. */
function analysisLines({ state, tasks, startedAt }: JobRecord): string[] {
  if (state !== 'SUCCEEDED') return ['No Analysis available as job did not finish'];

  const maps = tasks.filter(isMap).flatMap(({ taskId, attempts }) => {
    const successful = attempts.filter((attempt) => attempt.state === 'SUCCEEDED');
    return successful.map(({ startedAt, endedAt }) => ({
      taskId,
      endedAt,
      ms: endedAt - startedAt,
    }));
  });
  maps.sort((a, b) => b.ms - a.ms);

  const best = maps.at(-1);
  if (!best) return ['', 'Analysis', '=========', '========='];

  const last = maps.reduce((latest, task) => (task.endedAt > latest.endedAt ? task : latest));
  const average = maps.reduce((sum, { ms }) => sum + ms, 0) / maps.length;

  return [
    '',
    'Analysis',
    '=========',
    '',
    `Time taken by best performing map task ${best.taskId}: ${spanText(best.ms)}`,
    `Average time taken by map tasks: ${spanText(average)}`,
    'Worse performing map tasks: ',
    'TaskId\t\tTimetaken',
    ...maps.slice(0, WORST).map(({ taskId, ms }) => `${taskId} ${spanText(ms)}`),
    `The last map task ${last.taskId} finished at (relative to the Job launch time): ${endText(last.endedAt, startedAt)}`,
    '=========',
  ];
}

/** Like Hadoop, repeats the title for each task, and counts killed tasks as failed. */
function failedLines({ jobId, tasks, startedAt }: JobRecord): string[] {
  return tasks
    .filter(({ state }) => state !== 'SUCCEEDED')
    .flatMap((task) => {
      const [kind, more, splits] = isMap(task)
        ? ['MAP', '\tInputSplits', '\t']
        : ['REDUCE', '', ''];
      const start = task.startedAt || startedAt;
      const failed = task.attempts.findLast(({ state }) => state === 'FAILED');
      const error = failed?.diagnostics.join(', ');
      const times = `${timeText(start)}\t${endText(Math.max(start, task.endedAt), start)}`;

      return [
        '',
        `FAILED ${kind} task list for ${jobId}`,
        `TaskId\t\tStartTime\tFinishTime\tError${more}`,
        LONG_RULE,
        `${task.taskId}\t${times}\t${error ?? ''}${splits}${task.hosts.join(',')}`,
      ];
    });
}

function nodeLines({ tasks }: JobRecord, state: Attempt['state']): string[] {
  const nodes = new Map<string, Set<string>>();
  for (const { taskId, attempts } of tasks) {
    for (const attempt of attempts) {
      if (attempt.state !== state || attempt.host === '') continue;
      nodes.set(attempt.host, (nodes.get(attempt.host) ?? new Set()).add(taskId));
    }
  }
  if (nodes.size === 0) return [];

  const rows = [...nodes].map(
    ([host, ids]) => `${host}\t${[...ids].map((id) => `${id}, `).join('')}`,
  );
  const title = `${state} task attempts by nodes`;
  return ['', title, 'Hostname\tFailedTasks', '='.repeat(31), ...rows];
}
