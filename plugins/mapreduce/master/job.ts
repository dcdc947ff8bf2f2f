/** `JobImpl`: the tasks of a job, their retries, and the completion events for clients. */

import type { HadoopProcess } from '../../hadoop-common/api.ts';
import { SHUFFLE_PORT } from '../../yarn-ha/api.ts';
import type { Counters } from '../counters.ts';
import { parseTaskAttemptId } from '../ids.ts';
import { mapredKeys } from '../keys.ts';
import type { CompletionEvent, JobState } from '../protocols/mr-client-protocol.ts';
import type { FinishedTask } from './job-history.ts';
import type { AttemptState, Task, TaskAttempt } from './task.ts';

/** After this many fetch failures, the output of a map counts as lost. */
const MAX_FETCH_FAILURES = 3;

/** The job's interface to the rest of the ApplicationMaster. */
interface Workers {
  /** @param isUrgent whether an earlier attempt has failed */
  request(attempt: TaskAttempt, isUrgent: boolean): void;
  /** Ends a container that is not needed any more. */
  stop(attempt: TaskAttempt): Promise<void>;
  /** Called when a task has succeeded. */
  completed(attempt: TaskAttempt): void;
  /** Called when an attempt has failed while it had a container on this host. */
  failedOn(host: string): void;
}

export class Job {
  readonly events: CompletionEvent[] = [];
  /** The final state. Clients see it only after the ApplicationMaster has unregistered. */
  end: Exclude<JobState, 'PREP' | 'RUNNING'> | undefined;
  diagnostics = '';
  private readonly fetchFailures = new Map<string, number>();
  private finish: () => void = () => {};
  /** Resolves when all tasks are done, or one of them has failed. */
  readonly tasksEnded: Promise<void>;

  constructor(
    private readonly process: HadoopProcess,
    readonly jobId: string,
    readonly maps: readonly Task[],
    readonly reduces: readonly Task[],
    private readonly workers: Workers,
  ) {
    this.tasksEnded = process.sys.promise((resolve) => {
      this.finish = () => resolve();
    });
  }

  get tasks(): readonly Task[] {
    return [...this.maps, ...this.reduces];
  }

  get attempts(): readonly TaskAttempt[] {
    return this.tasks.flatMap(({ attempts }) => attempts);
  }

  get completedMaps(): number {
    return this.maps.filter(({ successful }) => successful).length;
  }

  start(): void {
    for (const task of this.tasks)
      if (!task.successful) this.workers.request(task.addAttempt(), false);
    this.finishIfComplete();
  }

  attempt(id: string): TaskAttempt | undefined {
    return this.attempts.find((attempt) => attempt.id === id);
  }

  // --- attempts ------------------------------------------------------------------------------

  succeeded(attempt: TaskAttempt, counters: Counters): void {
    if (!attempt.isLive) return;
    attempt.counters = counters;
    attempt.progress = 1;
    this.move(attempt, 'SUCCEEDED');
    const { log } = this.process;
    log.info('impl.TaskImpl', `Task succeeded with attempt ${attempt.id}`);
    const done = this.tasks.filter(({ successful }) => successful).length;
    log.info('impl.JobImpl', `Num completed Tasks: ${done}`);
    this.workers.completed(attempt);
    this.finishIfComplete();
  }

  /** Restores a task that succeeded under an earlier ApplicationMaster. */
  recover({ id, container, startedAt, endedAt, counters }: FinishedTask): void {
    const { type, number, attempt } = parseTaskAttemptId(id);
    const recovered = (type === 'm' ? this.maps : this.reduces)[number]?.addAttempt(attempt);
    if (!recovered) return;
    recovered.container = container;
    this.succeeded(recovered, counters);
    Object.assign(recovered, { startedAt, endedAt });
  }

  /** Fails an attempt. After too many failed attempts of a task, the job fails. */
  failed(attempt: TaskAttempt, why: string): void {
    if (!attempt.isLive) return;
    this.report(attempt, why);
    void this.workers.stop(attempt);
    this.endAndRetry(attempt, 'FAILED');
  }

  /**
   * Gives up on an attempt. A killed attempt does not count as a failure. The task runs again only after
   * the node has stopped the container or has timed out, which can take minutes.
   */
  async abandon(attempt: TaskAttempt, state: 'FAILED' | 'KILLED', why: string): Promise<void> {
    if (!attempt.isLive) return;
    attempt.isAbandoned = true;
    this.report(attempt, why);
    await this.workers.stop(attempt);
    if (!attempt.isOver) this.endAndRetry(attempt, state);
  }

  private report({ id, diagnostics }: TaskAttempt, why: string): void {
    diagnostics.push(why);
    this.process.log.info('impl.TaskAttemptImpl', `Diagnostics report from ${id}: ${why}`);
  }

  private endAndRetry(attempt: TaskAttempt, state: 'FAILED' | 'KILLED'): void {
    const { conf, sys } = this.process;
    const { task } = attempt;
    const hadContainer = attempt.container !== undefined && !attempt.isOver;
    this.move(attempt, state);
    if (this.end) return;

    if (state === 'FAILED' && hadContainer) this.workers.failedOn(attempt.host);
    const limit = mapredKeys[`mapreduce.${task.kind}.maxattempts`];
    if (task.failures < conf.read(limit)) {
      this.workers.request(task.addAttempt(), state === 'FAILED');
    } else {
      sys.ranOut(limit.name, conf.read(limit));
      this.fail(task);
    }
  }

  /** Handles a reduce task's report that it could not fetch a map's output. */
  fetchFailed(mapAttemptId: string, reduce: TaskAttempt): void {
    const map = this.attempt(mapAttemptId);
    if (map?.state !== 'SUCCEEDED') return;

    const failures = (this.fetchFailures.get(map.id) ?? 0) + 1;
    this.fetchFailures.set(map.id, failures);

    const running = this.reduces.filter(({ attempts }) =>
      attempts.some(({ state }) => state === 'RUNNING'),
    );
    if (failures < MAX_FETCH_FAILURES || failures < running.length / 2) return;

    this.process.log.info(
      'impl.JobImpl',
      `Too many fetch-failures for output of task attempt: ${map.id} ... raising fetch failure to map`,
    );

    const event = this.events.findIndex(({ attemptId }) => attemptId === map.id);
    this.events[event] = { ...this.events[event]!, status: 'OBSOLETE' };

    const reporter = `Last failure reported by ${reduce.id} from host ${reduce.host}`;
    this.report(map, `Too many fetch failures. Failing the attempt. ${reporter}`);
    this.endAndRetry(map, 'FAILED');
  }

  move(attempt: TaskAttempt, to: AttemptState): void {
    const { log, sys } = this.process;
    const text = `${attempt.id} TaskAttempt Transitioned from ${attempt.state} to ${to}`;
    log.info('impl.TaskAttemptImpl', text);
    attempt.state = to;
    if (to === 'ASSIGNED') attempt.startedAt = sys.clock.wall();
    if (!attempt.isOver) return;
    attempt.endedAt = sys.clock.wall();
    const status = to as CompletionEvent['status'];
    const shuffleAddress = `${attempt.host}:${SHUFFLE_PORT}`;
    this.events.push({ attemptId: attempt.id, status, shuffleAddress });
  }

  // --- the end -------------------------------------------------------------------------------

  /** @param user the requesting user and address, for the diagnostics */
  kill(user: string): void {
    if (this.end) return;
    const running = this.attempts.filter((attempt) => !attempt.isOver);
    const why = `Kill job ${this.jobId} received from ${user}`;
    this.conclude('KILLED', `${why}\nJob received Kill while in RUNNING state.\n`);
    for (const attempt of running) this.move(attempt, 'KILLED');
  }

  private finishIfComplete(): void {
    if (!this.end && this.tasks.every(({ successful }) => successful)) this.conclude('SUCCEEDED');
  }

  private fail(task: Task): void {
    const failed = `failedMaps:${Number(task.isMap)} failedReduces:${Number(!task.isMap)}`;
    const counts = `${failed} killedMaps:0 killedReduces: 0`;
    this.conclude('FAILED', `Task failed ${task.text}\nJob failed as tasks failed. ${counts}\n`);
  }

  /** Marks the job as failed when its tasks succeeded but the output commit failed. */
  revoke(diagnostics: string): void {
    this.end = 'FAILED';
    this.diagnostics = diagnostics;
  }

  /** Ends the job, and stops its running attempts. */
  conclude(end: NonNullable<Job['end']>, diagnostics = ''): void {
    if (this.end) return;
    this.end = end;
    this.diagnostics = diagnostics;
    if (diagnostics) this.process.log.info('impl.JobImpl', diagnostics.trimEnd());
    for (const attempt of this.attempts) if (attempt.isLive) void this.workers.stop(attempt);
    this.finish();
  }
}
