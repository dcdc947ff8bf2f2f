/** One `QueueMetrics` JMX bean per queue. A queue's metrics include its descendants. */

import { javaFloat } from '../../../../core/stdlib/java/index.ts';
import { type Bean, metricsBean } from '../../../hadoop-common/api.ts';
import { NO_RESOURCES } from '../../records/resource.ts';
import { queueUsage } from '../scheduler/queue-use.ts';
import type { Queue } from '../scheduler/queues.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';

const QUEUE = {
  name: 'QueueMetrics',
  counters: [
    'AggregateContainersAllocated',
    'AggregateContainersReleased',
    'AppsCompleted',
    'AppsFailed',
    'AppsKilled',
    'AppsSubmitted',
  ],
};

/** The guaranteed and the maximum share of the cluster, from 0 to 1. */
interface Share {
  readonly capacity: number;
  readonly most: number;
}

/** @param scheduler undefined in a standby, where all figures are 0 */
export function queueBeans(
  hostName: string,
  root: Queue,
  scheduler: Scheduler | undefined,
): readonly Bean[] {
  const beansOf = (queue: Queue, parent: Share): readonly Bean[] => {
    const names = queue.path.split('.').map((name, depth) => `q${depth}=${name}`);
    const most = parent.most * queue.maximumCapacity;
    const share = scheduler ? { capacity: queue.capacity, most } : { capacity: 0, most: 0 };
    const bean = metricsBean(
      `Hadoop:service=ResourceManager,name=QueueMetrics,${names.join(',')}`,
      QUEUE,
      () => ({
        'tag.Queue': queue.path,
        'tag.Context': 'yarn',
        'tag.Hostname': hostName,
        ...figures(scheduler, queue, share, parent),
      }),
    );
    return [bean, ...queue.children.flatMap((child) => beansOf(child, share))];
  };

  return beansOf(root, { capacity: 1, most: 1 });
}

function figures(
  scheduler: Scheduler | undefined,
  queue: Queue,
  { capacity, most }: Share,
  parent: Share,
) {
  const use = queueUsage(scheduler, queue);
  const { allocated, pending } = use;
  const cluster = scheduler?.clusterResource ?? NO_RESOURCES;
  const part = (of: number, whole: number) => javaFloat(whole === 0 ? 0 : of / whole);

  return {
    AbsoluteUsedCapacity: part(allocated.memoryMb, cluster.memoryMb),
    GuaranteedAbsoluteCapacity: javaFloat(capacity),
    GuaranteedCapacity: part(capacity, parent.capacity),
    GuaranteedMB: Math.floor(cluster.memoryMb * capacity),
    MaxAbsoluteCapacity: javaFloat(most),
    MaxCapacity: javaFloat(scheduler ? queue.maximumCapacity : 0),
    MaxCapacityMB: Math.floor(cluster.memoryMb * most),
    UsedCapacity: part(allocated.memoryMb, cluster.memoryMb * capacity),
    AggregateContainersAllocated: use.containersAllocated,
    AggregateContainersReleased: use.containersReleased,
    AllocatedContainers: use.containers,
    AllocatedMB: allocated.memoryMb,
    AllocatedVCores: allocated.vcores,
    AppsCompleted: use.appsCompleted,
    AppsFailed: use.appsFailed,
    AppsKilled: use.appsKilled,
    AppsPending: use.appsPending,
    AppsRunning: use.appsRunning,
    AppsSubmitted: use.appsSubmitted,
    AvailableMB: Math.max(0, Math.floor(cluster.memoryMb * capacity) - allocated.memoryMb),
    AvailableVCores: Math.max(0, Math.floor(cluster.vcores * capacity) - allocated.vcores),
    PendingContainers: use.pendingContainers,
    PendingMB: pending.memoryMb,
    PendingVCores: pending.vcores,
    ReservedContainers: 0,
    ReservedMB: 0,
    ReservedVCores: 0,
  };
}
