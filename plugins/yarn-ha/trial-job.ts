/**
 * Finds out for `cluster: serving` whether a MapReduce job would finish, by running one as a user would. That covers all
 * that a job needs beyond a container: the shuffle service, the class path, and room for its tasks.
 *
 * Only a job that has failed makes the check false. One that this user may not submit, or that is still waiting for a
 * busy or silent node, says nothing about other users or a longer wait, so it is reported as untested.
 */

import type { System, Truth, Verdict } from '../../core/plugin/index.ts';
import { CAN_WRITE, cannotWrite } from '../zookeeper/api.ts';
import { hasEnded, type YarnClient } from './client/yarn-client.ts';

const JAR = '"$HADOOP_HOME"/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-*-tests.jar';
const COMMAND = `yarn jar ${JAR} sleep "$@" -m 1 -r 1 -mt 1 -rt 1`;

export async function tryJob(
  sys: System,
  yarn: YarnClient,
  queue: string,
  deadlineMs: number,
): Promise<Verdict<Truth>> {
  const tag = `serving-${sys.host.name}`.toLowerCase();
  const options = [`-Dmapreduce.job.tags=${tag}`, `-Dmapreduce.job.queuename=${queue}`];
  const { code, errors } = await runUntil(
    sys,
    ['bash', '-c', COMMAND, 'bash', ...options],
    deadlineMs,
  );
  if (code === 0) return CAN_WRITE;
  if (code === undefined) return untested('a MapReduce job had not finished after four minutes');

  const job = (await yarn.list()).find(({ tags }) => tags?.includes(tag));
  if (!job || !hasEnded(job))
    return untested(`${sys.user} could not run a MapReduce job: ${lastError(errors)}`);
  if (job.finalStatus === 'SUCCEEDED') return CAN_WRITE;
  return cannotWrite(
    `YARN starts containers, but a MapReduce job fails: ${job.diagnostics.trim()}`,
  );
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
