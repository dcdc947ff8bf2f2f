/** The pages of `/ws/v1/cluster` that an active ResourceManager has (`RMWebServices`). */

import { illegalArgument, javaFloat } from '../../../../core/stdlib/java/index.ts';
import type { NodeState } from '../../records/node.ts';
import { sumResources } from '../../records/resource.ts';
import { noteZeroUtilization } from '../../records/utilization.ts';
import { notFound } from '../../web/responses.ts';
import type { ActiveServices } from '../active-services.ts';
import type { Application } from '../application.ts';
import { queueUsage } from '../scheduler/queue-use.ts';
import { leavesOf, type Queue } from '../scheduler/queues.ts';
import { applicationInfo, attemptInfo, nodeInfo, resourceInfo } from './records.ts';

type Query = ReadonlyMap<string, string>;

/** @returns undefined for a page that does not exist. @throws JavaException NotFoundException */
export function clusterPage(
  active: ActiveServices,
  path: string,
  query: Query,
): object | undefined {
  const [page, id, part] = path.split('/');
  if (page === 'metrics' && id === undefined) return { clusterMetrics: metrics(active) };
  if (page === 'scheduler' && id === undefined) return { scheduler: scheduler(active) };
  if (page === 'nodes') return id === undefined ? nodes(active, query) : node(active, id);
  if (page !== 'apps') return undefined;
  if (id === undefined) return applications(active, query);

  const application = active.context.applications.get(id);
  if (!application) throw notFound(`app with id: ${id} not found`);
  if (part === undefined) return { app: shown(active, application) };
  if (part === 'state') return { state: application.report.state };
  if (part !== 'appattempts') return undefined;

  const attempts = application.attempts.map(({ report }) => attemptInfo(report, application.user));
  return { appAttempts: { appAttempt: attempts } };
}

/** The values of a parameter that is a list, in upper case. */
function listIn(query: Query, name: string): readonly string[] | undefined {
  const words = query.get(name)?.split(',');
  return words?.map((word) => word.trim().toUpperCase());
}

// --- applications ------------------------------------------------------------------------------

function shown({ context }: ActiveServices, { report, attempts }: Application): object {
  const { process, scheduler } = context;
  const now = process.sys.clock.wall();
  return applicationInfo(report, attempts.at(-1)?.report, scheduler.clusterResource, now);
}

function applications(active: ActiveServices, query: Query): object {
  const wanted = (name: string) => listIn(query, name);
  const states = wanted('states') ?? wanted('state');
  const fits = (words: readonly string[] | undefined, value: string) =>
    words === undefined || words.includes(value.toUpperCase());
  const found = [...active.context.applications.values()].filter(
    ({ report }) =>
      fits(states, report.state) &&
      fits(wanted('finalStatus'), report.finalStatus) &&
      fits(wanted('applicationTypes'), report.type) &&
      fits(wanted('user'), report.user) &&
      fits(wanted('queue'), report.queue),
  );

  const limit = query.get('limit');
  if (limit !== undefined && !/^[1-9]\d*$/.test(limit)) {
    throw illegalArgument('limit value must be greater then 0');
  }

  const most = found.slice(0, limit === undefined ? undefined : Number(limit));
  if (most.length === 0) return { apps: {} };
  return { apps: { app: most.map((application) => shown(active, application)) } };
}

// --- nodes -------------------------------------------------------------------------------------

function nodes({ context }: ActiveServices, query: Query): object {
  const found = context.nodes.reports(listIn(query, 'states') as readonly NodeState[] | undefined);
  if (found.length > 0) noteZeroUtilization(context.process.sys);
  return { nodes: found.length === 0 ? {} : { node: found.map(nodeInfo) } };
}

function node({ context }: ActiveServices, id: string): object {
  const found = context.nodes.reports().find(({ nodeId }) => nodeId === id);
  if (!found) throw notFound(`nodeId, ${id}, is not found`);
  noteZeroUtilization(context.process.sys);
  return { node: nodeInfo(found) };
}

// --- the cluster -------------------------------------------------------------------------------

function metrics({ context }: ActiveServices): object {
  const { scheduler } = context;
  const reports = context.nodes.reports();
  const count = (state: string) => reports.filter((report) => report.state === state).length;
  const all = scheduler.clusterResource;
  const use = queueUsage(scheduler, scheduler.queues);
  const { allocated: used, containers, pending } = use;

  return {
    appsSubmitted: use.appsSubmitted,
    appsCompleted: use.appsCompleted,
    appsPending: use.appsPending,
    appsRunning: use.appsRunning,
    appsFailed: use.appsFailed,
    appsKilled: use.appsKilled,
    reservedMB: 0,
    availableMB: all.memoryMb - used.memoryMb,
    allocatedMB: used.memoryMb,
    pendingMB: pending.memoryMb,
    reservedVirtualCores: 0,
    availableVirtualCores: all.vcores - used.vcores,
    allocatedVirtualCores: used.vcores,
    pendingVirtualCores: pending.vcores,
    containersAllocated: containers,
    containersReserved: 0,
    containersPending: use.pendingContainers,
    totalMB: all.memoryMb,
    totalVirtualCores: all.vcores,
    utilizedMBPercent: 0,
    utilizedVirtualCoresPercent: 0,
    rmSchedulerBusyPercent: 0,
    totalNodes: reports.length,
    lostNodes: count('LOST'),
    unhealthyNodes: count('UNHEALTHY'),
    decommissioningNodes: count('DECOMMISSIONING'),
    decommissionedNodes: count('DECOMMISSIONED'),
    rebootedNodes: count('REBOOTED'),
    activeNodes: count('RUNNING'),
    shutdownNodes: count('SHUTDOWN'),
    totalUsedResourcesAcrossPartition: resourceInfo(used),
    totalClusterResourcesAcrossPartition: resourceInfo(all),
    totalReservedResourcesAcrossPartition: resourceInfo(sumResources([])),
    totalAllocatedContainersAcrossPartition: containers,
    crossPartitionMetricsAvailable: true,
  };
}

function scheduler(active: ActiveServices): object {
  const queues = active.context.scheduler.currentQueues;
  const used = sumResources(
    leavesOf(queues).map((queue) => active.context.scheduler.usedBy(queue.path)),
  );

  return {
    schedulerInfo: {
      type: 'capacityScheduler',
      capacity: javaFloat(100),
      usedCapacity: part(active, used.memoryMb, 1),
      maxCapacity: javaFloat(100),
      queueName: 'root',
      isAbsoluteResource: false,
      queues: { queue: queues.children.map((queue) => queueInfo(active, queue, 1)) },
    },
  };
}

/** @param above the parent queue's share of the cluster */
function queueInfo(active: ActiveServices, queue: Queue, above: number): object {
  const { applications, scheduler } = active.context;
  const { capacity, children, maximumCapacity, name, state } = queue;
  const leaves = leavesOf(queue);
  const used = sumResources(leaves.map((leaf) => scheduler.usedBy(leaf.path)));
  const own = [...applications.values()].filter(
    ({ isFinal, queuePath }) => !isFinal && leaves.some((leaf) => leaf.path === queuePath),
  );

  return {
    type: children.length === 0 ? 'capacitySchedulerLeafQueueInfo' : undefined,
    capacity: javaFloat((100 * capacity) / above),
    usedCapacity: part(active, used.memoryMb, capacity),
    maxCapacity: javaFloat(100 * maximumCapacity),
    absoluteCapacity: javaFloat(100 * capacity),
    absoluteMaxCapacity: javaFloat(100 * maximumCapacity),
    absoluteUsedCapacity: part(active, used.memoryMb, 1),
    numApplications: own.length,
    queueName: name,
    isAbsoluteResource: false,
    state,
    queues:
      children.length === 0
        ? undefined
        : { queue: children.map((child) => queueInfo(active, child, capacity)) },
    resourcesUsed: resourceInfo(used),
  };
}

function part({ context }: ActiveServices, memoryMb: number, capacity: number): unknown {
  const most = context.scheduler.clusterResource.memoryMb * capacity;
  return javaFloat(most === 0 ? 0 : (100 * memoryMb) / most);
}
