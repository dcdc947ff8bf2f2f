/** How the real MapReduce fails. clusters/explored has a scenario for each mode. */

import type { FailureFacts, FailureMode } from '../../core/plugin/index.ts';
import { delayedBy, faultIs, lowerLimits } from '../hadoop-common/api.ts';
import { yarnKeys } from '../yarn-ha/api.ts';
import { JOB_CLIENT_FILES, mapredKeys } from './keys.ts';

const TASK_TIMEOUT = mapredKeys['mapreduce.task.timeout'];
const NODE_RETRY = yarnKeys['yarn.client.nodemanager-connect.retry-interval-ms'];
const NODE_WAIT = yarnKeys['yarn.client.nodemanager-connect.max-wait-ms'];

export const failureModes: Readonly<Record<string, FailureMode>> = {
  'silent-task': {
    matches: (facts) =>
      delayedBy(TASK_TIMEOUT.name)(facts) ||
      isLateAfterLosingActiveHost(facts) ||
      (jobsHang(facts) && facts.programs.includes('YarnChild')),
    why: "If a task's host reboots, or is lost together with the active ResourceManager, the end of the task is never reported. Its job waits ten minutes for a heartbeat.",
    fix: 'Shorten the task timeout.',
    cost: 'A task that reports no progress for that long is killed and rerun.',
    change: lowerLimits(JOB_CLIENT_FILES, TASK_TIMEOUT),
  },
  'cleanup-on-lost-node': {
    matches: (facts) => delayedBy(NODE_RETRY.name)(facts) || jobsHang(facts),
    needs: faultIs('kill', 'stop', 'partition', 'power-off'),
    why: 'Before rerunning a task from a lost node, the ApplicationMaster tries 19 times to stop it on that node. If the host is unresponsive, this takes more than nine minutes.',
    fix: 'Give up on a NodeManager sooner.',
    cost: 'Tasks fail to start on a NodeManager that takes longer to restart.',
    change: lowerLimits(JOB_CLIENT_FILES, NODE_WAIT),
  },
};

/** Only some moments of such a fault hit a task, and longer waits hide this one, so no run needs to show it. */
function isLateAfterLosingActiveHost(facts: FailureFacts): boolean {
  const { workload, isOverLimit, faults, measures } = facts;
  const hasFailedOver = (measures['yarn-ha.until-nodes-are-back'] ?? 0) > 0;
  const isHostLost = faults.some(faultIs('partition', 'power-off'));
  return workload === 'yarn-ha/jobs' && isOverLimit && isHostLost && hasFailedOver;
}

function jobsHang({ workload, noRecovery }: FailureFacts): boolean {
  return workload === 'yarn-ha/jobs' && noRecovery !== undefined;
}
