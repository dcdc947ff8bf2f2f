/** The state that map and reduce tasks have in common: job type, context and progress. */

import { type HadoopProcess, JavaException, type Remote } from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import type { TaskId, TaskType } from '../ids.ts';
import { JOB_TYPES } from '../jobs/index.ts';
import type { AnyJobType, TaskContext } from '../jobs/job-type.ts';
import { mapredKeys } from '../keys.ts';
import { OutputCommitter } from '../output-committer.ts';
import type { TaskSpec, TaskUmbilicalProtocol } from '../protocols/task-umbilical-protocol.ts';
import { createTaskContext } from './task-context.ts';

const COMMIT_AGAIN_MS = 1_000;

export class TaskProcess {
  readonly type: AnyJobType;
  readonly fs: DistributedFileSystem;
  readonly context: TaskContext;
  readonly reduces: number;
  /** From 0 to 1. */
  progress = 0;

  constructor(
    readonly process: HadoopProcess,
    readonly umbilical: Remote<TaskUmbilicalProtocol>,
    readonly attemptId: string,
    readonly id: TaskId,
    readonly spec: TaskSpec,
  ) {
    const { sys, conf } = process;
    const mapClass = conf.get('mapreduce.job.map.class');
    const type = JOB_TYPES.find((jobType) => jobType.mapClass === mapClass);
    if (!type)
      throw new JavaException('java.lang.ClassNotFoundException', `Class ${mapClass} not found`);

    this.type = type;
    this.fs = DistributedFileSystem.of(sys, conf);
    this.reduces = conf.read(mapredKeys['mapreduce.job.reduces']);
    this.context = createTaskContext(process, this.fs, attemptId);
  }

  /** Writes `part-r-00000`, and commits it when the ApplicationMaster allows that. */
  async writeOutput(bytes: Uint8Array): Promise<void> {
    const { sys, conf, log } = this.process;
    const committer = OutputCommitter.of(this.fs, conf, this.spec.applicationAttempt);
    if (!committer) return;
    const { attemptId, id } = this;
    await committer.write(attemptId, outputName(this.type, id.type, id.number), bytes);
    log.info('mapred.Task', `Task:${attemptId} is done. And is in the process of committing`);
    while (!(await this.umbilical.canCommit({ attemptId }))) await sys.sleep(COMMIT_AGAIN_MS);
    log.info('mapred.Task', `Task ${attemptId} is allowed to commit now`);
    await committer.commitTask(attemptId);
  }
}

/** `part-r-00000`, or `part-00000` */
export function outputName({ isOldApi }: AnyJobType, kind: TaskType, number: number): string {
  return `part-${isOldApi ? '' : `${kind}-`}${String(number).padStart(5, '0')}`;
}
