/**
 * The client that decides `cluster: serving`: it has a container launched and, if its files say that MapReduce runs on
 * YARN, runs a job.
 */

import type { CheckWorld, System, TraceValue, Truth, Verdict } from '../../core/plugin/index.ts';
import { ioError } from '../../core/stdlib/java/index.ts';
import { HadoopProcess } from '../hadoop-common/api.ts';
import { asHadoopClient, HDFS_SITE, superuserOf } from '../hdfs-ha/api.ts';
import { CAN_WRITE, cannotWrite } from '../zookeeper/api.ts';
import { hasEnded, YarnClient } from './client/yarn-client.ts';
import {
  FRAMEWORK,
  isFrameworkAssumed,
  MAPRED_SITE,
  masterMemoryMb,
  runsShuffle,
  SHUFFLE,
} from './job-needs.ts';
import { YARN_SITE } from './keys/index.ts';
import { tryJobs, untested } from './trial-job.ts';

const POLL_MS = 500;
/** Leaves time to report within the five minutes that a client gets. */
const JOB_DEADLINE_MS = 4 * 60_000;

type Target = {
  readonly nodes: number;
  readonly hasShuffle: boolean;
  readonly isAssumed: boolean;
  readonly superuser: string;
};

export function target(world: CheckWorld): Target {
  const nodes = world.processes('NodeManager');
  return {
    nodes: nodes.length,
    hasShuffle: nodes.some(runsShuffle),
    isAssumed: isFrameworkAssumed(world.cluster),
    superuser: superuserOf(world.cluster),
  };
}

export function attempt(sys: System, given: TraceValue): Promise<Verdict<Truth>> {
  const { nodes, hasShuffle, isAssumed, superuser } = given as Target;
  const deadlineMs = sys.clock.monotonic() + JOB_DEADLINE_MS;

  return asHadoopClient(sys, async () => {
    const process = new HadoopProcess(sys, HDFS_SITE, MAPRED_SITE, YARN_SITE);
    const yarn = new YarnClient(process);
    const [queue = 'default'] = await yarn.runningQueues();
    const applicationId = await launchMaster(process, yarn, queue);

    const framework = process.conf.get(FRAMEWORK)?.trim();
    const isStated = framework !== undefined && !(isAssumed && framework === 'yarn');
    if (!isStated && !hasShuffle)
      return untested(
        `no NodeManager runs \`${SHUFFLE}\`, and you have not set \`${FRAMEWORK}\`, so it is unknown whether MapReduce jobs must work`,
      );
    if (framework !== 'yarn') return CAN_WRITE;
    if (!hasShuffle)
      return cannotWrite(
        `YARN starts containers, but 0 of ${nodes} NodeManagers run \`${SHUFFLE}\`, so every MapReduce job fails`,
      );

    // A queue may have room for only one ApplicationMaster.
    await yarn.kill(applicationId);
    return tryJobs(process, yarn, { runningQueue: queue, superuser }, deadlineMs);
  });
}

/** Returns the id of the application. @throws JavaException */
async function launchMaster(
  { sys, conf }: HadoopProcess,
  yarn: YarnClient,
  queue: string,
): Promise<string> {
  const { applicationId } = await yarn.submit({
    name: 'serving',
    command: 'sleep 600',
    queue,
    memoryMb: masterMemoryMb(conf),
  });

  while (!(await yarn.attempts(applicationId)).some(({ state }) => state === 'LAUNCHED')) {
    const report = await yarn.status(applicationId);
    if (report && hasEnded(report)) throw ioError(report.diagnostics);
    await sys.sleep(POLL_MS);
  }
  return applicationId;
}
