/** `TaskAttemptListenerImpl`: the ApplicationMaster's server for calls from its tasks. */

import { msg } from '../../../core/plugin/internal.ts';
import type { HadoopProcess, RpcImplementation } from '../../hadoop-common/api.ts';
import { mapredKeys } from '../keys.ts';
import type { TaskUmbilicalProtocol } from '../protocols/task-umbilical-protocol.ts';
import type { Job } from './job.ts';
import type { TaskAttempt } from './task.ts';

const LOG = 'mapred.TaskAttemptListenerImpl';
type Protocol = RpcImplementation<TaskUmbilicalProtocol>;

export class TaskListener implements Protocol {
  constructor(
    private readonly process: HadoopProcess,
    private readonly job: Job,
    private readonly applicationAttempt: number,
    private readonly isInTouch: () => boolean,
  ) {}

  getTask: Protocol['getTask'] = ({ attemptId }) => {
    const attempt = this.alive(attemptId);
    if (!attempt) return null;
    this.process.log.info(LOG, `JVM with ID: ${attemptId} given task: ${attemptId}`);
    return {
      split: attempt.task.split ?? null,
      maps: this.job.maps.length,
      applicationAttempt: this.applicationAttempt,
    };
  };

  statusUpdate: Protocol['statusUpdate'] = ({ attemptId, progress }) => {
    const attempt = this.alive(attemptId);
    if (!attempt) return false;
    attempt.progress = progress;
    this.process.log.info(LOG, `Progress of TaskAttempt ${attemptId} is : ${progress}`);
    return true;
  };

  getMapCompletionEvents: Protocol['getMapCompletionEvents'] = ({ from, max }) =>
    this.job.events.filter(({ attemptId }) => attemptId.includes('_m_')).slice(from, from + max);

  reportFetchFailure: Protocol['reportFetchFailure'] = ({ attemptId, mapAttemptId }) => {
    const reduce = this.alive(attemptId);
    if (reduce) this.job.fetchFailed(mapAttemptId, reduce);
    return null;
  };

  canCommit: Protocol['canCommit'] = ({ attemptId }) => {
    const attempt = this.alive(attemptId);
    if (!attempt || !this.isInTouch()) return false;
    const { task } = attempt;
    if (!task.committer || task.committer.isOver) task.committer = attempt;
    const answer = task.committer === attempt;
    this.process.log.info(LOG, `Result of canCommit for ${attemptId}:${answer}`);
    return answer;
  };

  done: Protocol['done'] = ({ attemptId, counters }) => {
    this.process.log.info(LOG, `Done acknowledgment from ${attemptId}`);
    const attempt = this.alive(attemptId);
    if (attempt) this.job.succeeded(attempt, counters);
    return null;
  };

  fatalError: Protocol['fatalError'] = ({ attemptId, message }) => {
    this.process.log.fatal(LOG, `Task: ${attemptId} - exited : ${message}`);
    const attempt = this.alive(attemptId);
    if (attempt) this.job.failed(attempt, `Error: ${message}`);
    return null;
  };

  /** `TaskHeartbeatHandler`: fails attempts that have not reported within `mapreduce.task.timeout`. */
  endSilent(): void {
    const { conf, sys } = this.process;
    const key = mapredKeys['mapreduce.task.timeout'];
    const limitMs = conf.read(key);
    if (limitMs <= 0) return;

    const now = sys.clock.monotonic();
    for (const attempt of this.job.attempts) {
      if (attempt.state !== 'RUNNING' || !attempt.isLive || now - attempt.heardAt <= limitMs)
        continue;

      const limits = `task timeout set: ${Math.floor(limitMs / 1_000)}s, taskTimedOut: true; task stuck timeout set: 600s, taskStuck: false`;
      const abandon = () =>
        void this.job.abandon(attempt, 'FAILED', `AttemptID:${attempt.id} ${limits}`);

      // A timer without delay puts the key of the time-out into the trace.
      const name = {
        label: `no heartbeat of ${attempt.id}`,
        description: msg`[no-heartbeat] a heartbeat from ${attempt.id}`,
      };
      sys.timer(0, abandon, { ...name, key: key.name, limitMs, awaits: attempt.host });
    }
  }

  private alive(attemptId: string): TaskAttempt | undefined {
    const attempt = this.job.attempt(attemptId);
    if (!attempt?.isLive || this.job.end) return undefined;
    attempt.heardAt = this.process.sys.clock.monotonic();
    return attempt;
  }
}
