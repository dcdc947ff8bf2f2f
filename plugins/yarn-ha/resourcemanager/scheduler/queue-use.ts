/** `QueueMetrics`: the allocated and pending resources of a queue. */

import { sumResources } from '../../records/resource.ts';
import { QueueCounts } from './queue-counts.ts';
import { leavesOf, type Queue } from './queues.ts';
import type { Scheduler } from './scheduler.ts';

/** Without a scheduler, as in a standby, all figures are 0. */
export function queueUsage(scheduler: Scheduler | undefined, queue: Queue) {
  const leaves = leavesOf(queue).map(({ path }) => path);
  const attempts = [...(scheduler?.attempts.values() ?? [])].filter((attempt) =>
    leaves.includes(attempt.queue),
  );
  const containers = attempts.flatMap((attempt) => [...attempt.containers.values()]);
  const asks = attempts.flatMap(({ pending }) => pending);
  // An application counts as running from its first container on.
  const running = attempts.filter((attempt) => attempt.started + attempt.containers.size > 0);

  return {
    ...(scheduler?.counts ?? new QueueCounts()).of(queue),
    appsRunning: running.length,
    appsPending: attempts.length - running.length,
    allocated: sumResources(containers.map(({ container }) => container.resource)),
    containers: containers.length,
    pending: sumResources(asks.flatMap((ask) => Array(ask.containers).fill(ask.resource))),
    pendingContainers: asks.reduce((sum, ask) => sum + ask.containers, 0),
  };
}
