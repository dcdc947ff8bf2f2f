/** `LocalJobRunner`: without YARN, the client runs the tasks of a job itself, one after the other. */

import { JavaException } from '../../hadoop-common/api.ts';
import { type Counters, formatCounters, sumCounters } from '../counters.ts';
import { type TaskType, taskAttemptIdText } from '../ids.ts';
import { fileSplits } from '../io/file-input.ts';
import { readSplitInfo, type Split, writeSplits } from '../io/split.ts';
import type { AnyJobType, JobResult, JobSpec, JobTool, TaskContext } from '../jobs/job-type.ts';
import { mapredKeys } from '../keys.ts';
import { OutputCommitter } from '../output-committer.ts';
import { mapSplit, sortOutput, splitText } from '../task/map-task.ts';
import { reduceParts, type TaskResult } from '../task/reduce-task.ts';
import { createTaskContext } from '../task/task-context.ts';
import { outputName } from '../task/task-process.ts';
import { configureJob } from './job-submitter.ts';

const RUNNER = 'mapred.LocalJobRunner';
const JOB = 'mapreduce.Job';
const SUBMITTER = 'mapreduce.JobSubmitter';
const LARGEST_INT = 2 ** 31 - 1;

/** @param number the job's 1-based sequence number in this client. @throws JavaException if the job cannot start */
export async function runLocalJob(
  tool: JobTool,
  type: AnyJobType,
  spec: JobSpec,
  number: number,
): Promise<JobResult> {
  const { sys, conf, log } = tool;
  await configureJob(tool, type, spec);

  const splits = spec.splits ?? (await fileSplits(tool, spec.input ?? [], type.isOldApi));
  const random = sys.random('LocalJobRunner').int(0, LARGEST_INT - 1);
  const jobId = `job_local${random}_${String(number).padStart(4, '0')}`;
  log.info(SUBMITTER, `number of splits:${splits.length}`);
  log.info(SUBMITTER, `Submitting tokens for job: ${jobId}`);
  log.info(SUBMITTER, 'Executing with tokens: []');
  log.info(JOB, 'The url to track the job: http://localhost:8080/');
  log.info(JOB, `Running job: ${jobId}`);

  const job = new LocalJob(tool, type, jobId);
  const isSuccessful = await job.run(splits);
  await sys.sleep(conf.read(mapredKeys['mapreduce.client.progressmonitor.pollinterval']));
  log.info(JOB, `Job ${jobId} running in uber mode : false`);
  if (isSuccessful) log.info(JOB, ` map 100% reduce ${job.reduces > 0 ? 100 : 0}%`);

  const end = isSuccessful ? 'completed successfully' : 'failed with state FAILED due to: NA';
  log.info(JOB, `Job ${jobId} ${end}`);
  log.info(JOB, formatCounters(sumCounters(job.counters)));
  return { jobId, isSuccessful };
}

class LocalJob {
  readonly reduces: number;
  /** The counters of each finished task. */
  readonly counters: Counters[] = [];
  private readonly committer: OutputCommitter | undefined;

  constructor(
    private readonly tool: JobTool,
    private readonly type: AnyJobType,
    private readonly jobId: string,
  ) {
    this.reduces = tool.conf.read(mapredKeys['mapreduce.job.reduces']);
    this.committer = OutputCommitter.of(tool.fs, tool.conf, 1);
  }

  /** Returns whether all tasks succeeded. */
  async run(splits: readonly Split[]): Promise<boolean> {
    const { committer, reduces } = this;
    const { log } = this.tool;
    try {
      await committer?.setupJob();
      log.info(RUNNER, 'Waiting for map tasks');
      const parts = await this.map(splits);
      log.info(RUNNER, 'map task executor complete.');

      if (reduces > 0) {
        log.info(RUNNER, 'Waiting for reduce tasks');
        for (let task = 0; task < reduces; task++) {
          const own = parts.map((part) => part[task]!);
          await this.task('r', task, (context) => reduceParts({ type: this.type, context }, own));
        }
        log.info(RUNNER, 'reduce task executor complete.');
      }

      await committer?.commitJob();
      return true;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.warn(RUNNER, this.jobId, error);
      await committer?.abortJob();
      return false;
    }
  }

  /** Runs the maps. Returns their output, with one part for each reduce task. */
  private async map(splits: readonly Split[]): Promise<readonly (readonly Uint8Array[])[]> {
    const { reduces, type } = this;
    const { data, info } = writeSplits(splits);
    const sizes = readSplitInfo(info, data.length).map(({ size }) => size);

    const parts: (readonly Uint8Array[])[] = [];
    for (const [task, { file }] of splits.entries()) {
      await this.task('m', task, async (context) => {
        this.tool.log.info('mapred.MapTask', `Processing split: ${splitText(file)}`);
        const { output, counters } = await mapSplit({ type, context }, file);
        const read = { ...counters, 'Input split bytes': sizes[task]! };
        if (reduces === 0) return { bytes: type.reducer(context).encode?.(output), counters: read };
        const sorted = sortOutput(type, reduces, output);
        parts.push(sorted.parts);
        return { bytes: undefined, counters: { ...read, ...sorted.counters } };
      });
    }

    return parts;
  }

  private async task(
    kind: TaskType,
    number: number,
    work: (context: TaskContext) => Promise<TaskResult>,
  ): Promise<void> {
    const { committer, jobId, tool, type } = this;
    const { fs, log } = tool;
    const id = taskAttemptIdText({ jobId, type: kind, number }, 0);
    log.info(RUNNER, `Starting task: ${id}`);

    const { bytes, counters } = await work(createTaskContext(tool, fs, id));
    if (bytes && committer) {
      await committer.write(id, outputName(type, kind, number), bytes);
      await committer.commitTask(id);
    }

    this.counters.push(counters);
    log.info('mapred.Task', `Task '${id}' done.`);
    log.info('mapred.Task', `Final Counters for ${id}: ${formatCounters(counters)}`);
    log.info(RUNNER, `Finishing task: ${id}`);
  }
}
