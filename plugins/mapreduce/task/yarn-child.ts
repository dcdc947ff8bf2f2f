/** `YarnChild`: the process of one task attempt. */

import type { RoleDefinition, System } from '../../../core/plugin/index.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { containerProcess, findsMainClass } from '../container-process.ts';
import { parseTaskAttemptId } from '../ids.ts';
import { mapredKeys } from '../keys.ts';
import {
  TASK_UMBILICAL_PROTOCOL,
  type TaskUmbilicalProtocol,
} from '../protocols/task-umbilical-protocol.ts';
import { runMap } from './map-task.ts';
import { runReduce } from './reduce-task.ts';
import { TaskProcess } from './task-process.ts';

const LOG = 'mapred.Task';
/** The exit code of an attempt that the ApplicationMaster no longer wants. */
const OBSOLETE = 65;
const MAX_RETRIES = 3;
/** The number of progress reports within `mapreduce.task.timeout`. */
export const REPORTS = 100;

export const yarnChild: RoleDefinition = {
  summary: 'A map or reduce task in a MapReduce job',
  states: ['map', 'reduce'],
  jvm: true,
  startup: { minMs: 800, maxMs: 1_400 },
  startedWith: 'yarn jar',
  main,
};

async function main(sys: System, args: readonly string[]): Promise<number> {
  const [host, port, attemptId] = args;
  if (host === undefined || port === undefined || attemptId === undefined) {
    return sys.fail(1, 'Usage: YarnChild <host> <port> <attempt id>');
  }
  if (!findsMainClass(sys)) return 1;

  const process = containerProcess(sys);
  const address = { host, port: Number(port) };
  const umbilical = process.rpc.proxy<TaskUmbilicalProtocol>(TASK_UMBILICAL_PROTOCOL, address);
  const spec = await umbilical.getTask({ attemptId });
  if (!spec) return OBSOLETE;

  const id = parseTaskAttemptId(attemptId);
  sys.state(id.type === 'm' ? 'map' : 'reduce');

  try {
    const task = new TaskProcess(process, umbilical, attemptId, id, spec);
    void reportProgress(task);
    const counters = await (id.type === 'm' ? runMap(task) : runReduce(task));
    await umbilical.done({ attemptId, counters });
    process.log.info(LOG, `Task '${attemptId}' done.`);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    process.log.warn('mapred.YarnChild', 'Exception running child : ', error);
    await umbilical.fatalError({ attemptId, message: error.text });
  }

  return 0;
}

async function reportProgress(task: TaskProcess): Promise<void> {
  const { process, umbilical, attemptId } = task;
  const { sys, conf, log } = process;
  const everyMs = conf.read(mapredKeys['mapreduce.task.timeout']) / REPORTS;
  for (let failures = 0; everyMs > 0;) {
    await sys.sleep(everyMs);
    try {
      const { progress } = task;
      if (!(await umbilical.statusUpdate({ attemptId, progress }))) sys.exit(OBSOLETE);
      failures = 0;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.info(LOG, 'Communication exception: ', error);
      failures++;
      if (failures < MAX_RETRIES) continue;
      log.warn(LOG, `Last retry, killing ${attemptId}`);
      sys.exit(OBSOLETE);
    }
  }
}
