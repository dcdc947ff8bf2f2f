/**
 * Finds out for `cluster: serving` whether a MapReduce job would finish, by running one as a user would. That covers all
 * that a job needs beyond a container: the shuffle service, the class path, and room for its tasks.
 *
 * Users can size their tasks on the command line, and a job can have bad luck. So if the job fails, a second one runs with
 * tasks as large as the ApplicationMaster, which is known to fit, and only its failure makes the check false. A job that
 * this user cannot submit is left to the superuser of HDFS, since many clusters give root no directory. One that neither
 * can submit, or that is still waiting for a busy or silent node, says nothing about other users or a longer wait. All
 * these cases are reported as untested.
 */

import type { System, Truth, Verdict } from '../../core/plugin/index.ts';
import type { HadoopProcess } from '../hadoop-common/api.ts';
import { CAN_WRITE, cannotWrite } from '../zookeeper/api.ts';
import { hasEnded, type YarnClient } from './client/yarn-client.ts';
import { masterMemoryMb } from './job-needs.ts';

const JAR = '"$HADOOP_HOME"/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-*-tests.jar';
const COMMAND = `yarn jar ${JAR} sleep "$@" -m 1 -r 1 -mt 1 -rt 1`;
const QUEUE = 'mapreduce.job.queuename';

type JobEnd =
  | { readonly kind: 'succeeded' }
  | { readonly kind: 'failed' | 'refused' | 'unfinished'; readonly why: string };

/** `runningQueue` is used unless the client's files name a queue. */
export async function tryJobs(
  { sys, conf }: HadoopProcess,
  yarn: YarnClient,
  { runningQueue, superuser }: { runningQueue: string; superuser: string },
  deadlineMs: number,
): Promise<Verdict<Truth>> {
  const queue = { [QUEUE]: conf.get(QUEUE) ?? runningQueue };
  let usual = await runJob(sys, yarn, 'usual', queue, deadlineMs);
  if (usual.kind === 'refused' && superuser !== sys.user) {
    sys.env.set('HADOOP_USER_NAME', superuser);
    usual = await runJob(sys, yarn, 'superuser', queue, deadlineMs);
  }
  if (usual.kind === 'succeeded') return CAN_WRITE;
  if (usual.kind !== 'failed') return untested(usual.why);

  const sizeMb = masterMemoryMb(conf);
  const sizes = { 'mapreduce.map.memory.mb': sizeMb, 'mapreduce.reduce.memory.mb': sizeMb };
  const resized = await runJob(sys, yarn, 'resized', { ...queue, ...sizes }, deadlineMs);
  if (resized.kind === 'failed')
    return cannotWrite(`YARN accepts applications, but MapReduce jobs fail: ${resized.why}`);
  return untested(`one of two MapReduce jobs failed: ${usual.why}`);
}

async function runJob(
  sys: System,
  yarn: YarnClient,
  name: string,
  keys: Readonly<Record<string, string | number>>,
  deadlineMs: number,
): Promise<JobEnd> {
  const tag = `serving-${sys.host.name}-${name}`.toLowerCase();
  const options = Object.entries({ ...keys, 'mapreduce.job.tags': tag }).map(
    ([key, value]) => `-D${key}=${value}`,
  );
  const { code, errors } = await runUntil(
    sys,
    ['bash', '-c', COMMAND, 'bash', ...options],
    deadlineMs,
  );
  if (code === 0) return { kind: 'succeeded' };
  if (code === undefined)
    return { kind: 'unfinished', why: 'a MapReduce job had not finished after four minutes' };

  const job = (await yarn.list()).find(({ tags }) => tags?.includes(tag));
  if (!job || !hasEnded(job) || job.currentAttemptId === '')
    return {
      kind: 'refused',
      why: `${sys.env.get('HADOOP_USER_NAME') ?? sys.user} could not run a MapReduce job: ${lastError(errors)}`,
    };
  if (job.finalStatus === 'SUCCEEDED') return { kind: 'succeeded' };
  return { kind: 'failed', why: job.diagnostics.trim().split('\n')[0]! };
}

export function untested(what: string): Verdict<Truth> {
  return { ...CAN_WRITE, untestedPart: what };
}

/** `code` is undefined if the command was still running at the deadline. */
async function runUntil(sys: System, argv: readonly string[], deadlineMs: number) {
  let errors = '';
  const decoder = new TextDecoder();
  const collect = (bytes: Uint8Array) => {
    errors += decoder.decode(bytes, { stream: true });
  };
  const child = sys.spawn(argv, { stdin: 'null', stdout: 'null', stderr: { collect } });

  let code: number | undefined;
  const ended = child.exited.then((status) => {
    code = status.code;
  });
  await sys.sleep(Math.max(0, deadlineMs - sys.clock.monotonic()), ended);
  return { code, errors };
}

/** Picks the line to quote. The verdict does not depend on it. */
function lastError(output: string): string {
  const lines = output.trim().split('\n');
  return lines.findLast((line) => /Exception: |Error: /.test(line)) ?? lines.at(-1)!;
}
