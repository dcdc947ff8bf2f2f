/** Builds the reports for the client of a job: state, progress and counters. */

import type { Configuration } from '../../hadoop-common/api.ts';
import { type Counters, sumCounters } from '../counters.ts';
import { mapredKeys } from '../keys.ts';
import type { JobReport, TaskReport } from '../protocols/mr-client-protocol.ts';
import type { Job } from './job.ts';
import type { Task, TaskAttempt } from './task.ts';
import { taskMemoryMb } from './task-size.ts';

/** @param isUnregistered the job counts as running until its ApplicationMaster has unregistered */
export function createJobReport(job: Job, isUnregistered: boolean): JobReport {
  const isKilled = job.end === 'KILLED';
  return {
    state: isUnregistered && job.end ? job.end : 'RUNNING',
    mapProgress: isKilled ? 1 : averageOf(job.maps),
    reduceProgress: isKilled ? 1 : averageOf(job.reduces),
    diagnostics: job.diagnostics,
  };
}

export function taskReportOf(task: Task): TaskReport {
  const attempts = task.attempts.map(({ id, state, host, startedAt, endedAt, diagnostics }) => {
    return { attemptId: id, state, host, startedAt, endedAt, diagnostics };
  });
  return {
    taskId: task.text,
    state: task.state,
    startedAt: attempts.find(({ startedAt }) => startedAt > 0)?.startedAt ?? 0,
    endedAt: Math.max(0, ...attempts.map(({ endedAt }) => endedAt)),
    hosts: task.split?.hosts ?? [],
    attempts,
  };
}

/** The job's progress, weighting the map phase and the reduce phase equally. */
export function progressOf({ maps, reduces }: Job): number {
  return (averageOf(maps) + averageOf(reduces)) / (reduces.length > 0 ? 2 : 1);
}

function averageOf(tasks: readonly Task[]): number {
  if (tasks.length === 0) return 0;
  return tasks.reduce((sum, { progress }) => sum + progress, 0) / tasks.length;
}

/** Collects the job's counters. Until an attempt has ended, returns only the number of launched maps. */
export function collectJobCounters(job: Job, conf: Configuration): Counters {
  const { maps, reduces, tasks, attempts, end } = job;
  if (!end && !attempts.some(({ isOver }) => isOver)) return launched('map', startedOf(maps));
  return sumCounters([
    countTasks('map', maps, conf),
    startedOf(reduces).length > 0
      ? countTasks('reduce', reduces, conf)
      : { ...killedOf(reduces), 'Total time spent by all reduces in occupied slots (ms)': 0 },
    ...tasks.flatMap(({ successful }) => (successful ? [successful.counters] : [])),
  ]);
}

/** Reduce tasks that were killed before they ran. */
function killedOf(reduces: readonly Task[]): Counters {
  const killed = reduces.filter(({ state }) => state === 'KILLED').length;
  return killed > 0 ? { 'Killed reduce tasks': killed } : {};
}

function countTasks(kind: 'map' | 'reduce', tasks: readonly Task[], conf: Configuration): Counters {
  const started = startedOf(tasks);
  const ms = started.reduce((sum, { startedAt, endedAt }) => {
    return sum + Math.max(0, endedAt - startedAt);
  }, 0);
  const cores = conf.read(mapredKeys[`mapreduce.${kind}.cpu.vcores`]);
  const memoryMb = taskMemoryMb(kind, conf);

  return {
    ...launched(kind, started),
    [`Total time spent by all ${kind}s in occupied slots (ms)`]: ms,
    [`Total time spent by all ${kind} tasks (ms)`]: ms,
    [`Total vcore-milliseconds taken by all ${kind} tasks`]: ms * cores,
    [`Total megabyte-milliseconds taken by all ${kind} tasks`]: ms * memoryMb,
  };
}

const startedOf = (tasks: readonly Task[]): readonly TaskAttempt[] =>
  tasks.flatMap(({ attempts }) => attempts).filter(({ startedAt }) => startedAt > 0);

function launched(kind: 'map' | 'reduce', started: readonly TaskAttempt[]): Counters {
  const inState = (state: TaskAttempt['state']) =>
    started.filter((attempt) => attempt.state === state).length;
  const counts = {
    [`Failed ${kind} tasks`]: inState('FAILED'),
    [`Killed ${kind} tasks`]: inState('KILLED'),
    [`Launched ${kind} tasks`]: started.length,
    ...(kind === 'map' ? placesOf(started) : {}),
  };
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
}

function placesOf(maps: readonly TaskAttempt[]): Counters {
  const count = (isSo: (hosts: readonly string[], host: string) => boolean) =>
    maps.filter(({ task, host }) => isSo(task.split?.hosts ?? [], host)).length;
  return {
    'Other local map tasks': count((hosts) => hosts.length === 0),
    'Data-local map tasks': count((hosts, host) => hosts.includes(host)),
    'Rack-local map tasks': count((hosts, host) => hosts.length > 0 && !hosts.includes(host)),
  };
}
