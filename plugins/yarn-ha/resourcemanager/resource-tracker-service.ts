/** `ResourceTrackerService`: handles the registration, heartbeats and unregistration of NodeManagers. */

import { DEFAULT_RACK, type RackMapping, type RpcImplementation } from '../../hadoop-common/api.ts';
import { isMutantOn } from '../mutants.ts';
import type { Heartbeat, ResourceTracker } from '../protocols/resource-tracker.ts';
import { type ContainerStatus, EXIT, type RegisteredContainer } from '../records/container.ts';
import {
  applicationIdText,
  attemptIdText,
  parseAttemptId,
  parseContainerId,
} from '../records/ids.ts';
import type { UploadReport } from '../records/log-aggregation.ts';
import { resourceText } from '../records/resource.ts';
import { traceOf } from '../trace.ts';
import { Decommissioning } from './decommissioning.ts';
import type { HostLists } from './host-lists.ts';
import type { LivenessMonitor } from './liveness-monitor.ts';
import { RMNode } from './nodes.ts';
import { SchedulerNode } from './scheduler/scheduler-node.ts';
import type { ServiceContext } from './service-context.ts';

const LOGGER = 'resourcemanager.ResourceTrackerService';
const LOST_DIAGNOSTICS = 'Container released on a *lost* node';

export interface GracefulTimeout {
  /** Undefined: no limit. */
  readonly timeoutMs: number | undefined;
}

interface Settings {
  readonly heartbeatMs: number;
  readonly hosts: HostLists;
  readonly liveness: LivenessMonitor;
  /** Undefined if all nodes are in one rack. */
  readonly racks: RackMapping | undefined;
  /** False while nodes may still report containers from before a failover. */
  isReady(): boolean;
}

type Protocol = RpcImplementation<ResourceTracker>;

export class ResourceTrackerService implements Protocol {
  readonly decommissioning: Decommissioning;

  constructor(
    private readonly context: ServiceContext,
    private readonly settings: Settings,
  ) {
    this.decommissioning = new Decommissioning(context, settings.hosts);
  }

  registerNodeManager: Protocol['registerNodeManager'] = (params) => {
    const { racks } = this.settings;
    if (!racks) return this.register(params, DEFAULT_RACK);
    const [host = ''] = params.nodeId.split(':');
    const address = this.context.process.sys.net.resolve(host);
    return racks.rackOf(address).then((rack) => this.register(params, rack ?? DEFAULT_RACK));
  };

  private register(
    params: Parameters<ResourceTracker['registerNodeManager']>[0],
    rack: string,
  ): ReturnType<ResourceTracker['registerNodeManager']> {
    const { nodeId, httpPort, resource, containers, applications } = params;
    const { nodes, process, scheduler } = this.context;
    const host = nodeId.slice(0, nodeId.indexOf(':'));
    const { memoryMb, vcores } = scheduler.limits.minimum;

    const goAway = 'Sending SHUTDOWN signal to the NodeManager.';
    const diagnostics = !this.settings.hosts.isValid(host)
      ? `Disallowed NodeManager from  ${host}, ${goAway}`
      : (resource.memoryMb < memoryMb || resource.vcores < vcores) &&
        `NodeManager from  ${host} doesn't satisfy minimum allocations, ${goAway} Node capabilities are ${resourceText(resource)}; minimums are ${memoryMb}mb and ${vcores} vcores`;
    if (diagnostics) {
      process.log.info(LOGGER, diagnostics);
      return { action: 'SHUTDOWN', diagnostics };
    }

    const rmIdentifier = this.context.clusterTimestamp;
    const accepted = { action: 'NORMAL', diagnostics: '', rmIdentifier } as const;
    const old = nodes.active(nodeId);
    if (old) process.log.info(LOGGER, `Reconnect from the node at: ${host}`);

    // A NodeManager that has recovered its containers keeps them.
    const isSame = old !== undefined && applications.length > 0;
    if (old && !isSame) this.remove(old, 'REBOOTED');

    const now = process.sys.clock.wall();
    const node = isSame ? old : new RMNode(nodeId, `${host}:${httpPort}`, resource, now);
    node.rack = rack;
    if (!isSame) {
      node.healthReport = params.healthReport ?? '';
      nodes.add(node);
    }
    if (!old) this.recordUploads(nodeId, params.uploads);
    this.settings.liveness.renew(nodeId);

    const port = nodeId.slice(host.length + 1);
    process.log.info(
      LOGGER,
      `NodeManager from node ${host}(cmPort: ${port} httpPort: ${httpPort}) registered with capability: ${resourceText(resource)}, assigned nodeId ${nodeId}`,
    );

    if (isSame) {
      for (const status of containers) if (status.state === 'COMPLETE') this.ended(status);
      return accepted;
    }
    if (node.state === 'UNHEALTHY') return accepted;

    const scheduled = new SchedulerNode(nodeId, node.httpAddress, resource);
    scheduler.addNode(scheduled);
    for (const container of containers) this.recover(node, scheduled, container);

    for (const id of applications) {
      const application = this.context.applications.get(id);
      if (application && !application.isFinal) application.ranOn.add(nodeId);
      else nodes.cleanApplication(nodeId, id);
    }
    return accepted;
  }

  /** Recovers a container that was started before a failover. */
  private recover(node: RMNode, scheduled: SchedulerNode, status: RegisteredContainer): void {
    const { applications, process, scheduler } = this.context;
    const { containerId, resource, priority, creationTime } = status;
    const id = parseContainerId(containerId);
    const application = applications.get(applicationIdText(id));
    const attempt = application?.attempt(attemptIdText(id));

    if (!this.context.preservesWork) {
      const isMaster = attempt?.master?.containerId === containerId;
      if (isMaster && status.state === 'COMPLETE') attempt.masterEnded(status);
      return;
    }

    if (!application || !attempt || !scheduler.attempts.has(attempt.attemptId)) {
      const text = `Skip recovering container ${containerId} for unknown application.`;
      process.log.info('scheduler.AbstractYarnScheduler', text);
      if (status.state === 'RUNNING') this.context.nodes.clean(node.nodeId, containerId);
      return;
    }

    const { nodeId, httpAddress } = node;
    const container = { containerId, nodeId, nodeHttpAddress: httpAddress, resource, priority };
    const { attemptId } = attempt;
    const live = { container, attemptId, startTime: creationTime, state: 'RUNNING' } as const;
    application.ranOn.add(node.nodeId);

    if (status.state === 'RUNNING') {
      const found = { container: containerId, node: node.nodeId, memory: resource.memoryMb };
      traceOf(process.sys).observe('yarn-ha/container-recovered', found);
    }
    if (isMutantOn(process.sys, 'ignore-recovered')) return;

    scheduler.recover(scheduled, attempt.scheduled, { ...live });
    if (status.state === 'COMPLETE') this.ended(status);
    else if (attempt.scheduled.pendingReleases.delete(containerId))
      this.context.releaseContainer(live);
  }

  nodeHeartbeat: Protocol['nodeHeartbeat'] = ({ nodeId, containers, healthReport, uploads }) => {
    const { nodes, process, scheduler } = this.context;
    const nextIntervalMs = this.settings.heartbeatMs;

    const refuse = (action: Heartbeat['action'], diagnostics: string): Heartbeat => {
      process.log.info(LOGGER, diagnostics);
      const nothing = { containersToClean: [], applicationsToClean: [], nextIntervalMs };
      return { ...nothing, responseId: 0, action, diagnostics };
    };

    const host = nodeId.slice(0, nodeId.indexOf(':'));
    const node = nodes.active(nodeId);
    if (node?.state !== 'DECOMMISSIONING' && !this.settings.hosts.isValid(host)) {
      return refuse('SHUTDOWN', `Disallowed NodeManager nodeId: ${nodeId} hostname: ${host}`);
    }
    if (!node) return refuse('RESYNC', `Node not found resyncing ${nodeId}`);

    this.settings.liveness.renew(nodeId);
    node.lastHealthUpdate = process.sys.clock.wall();

    for (const status of containers) {
      if (status.state === 'RUNNING') scheduler.started(status.containerId);
      else this.ended(status);
    }
    this.noteHealth(node, healthReport ?? '');
    this.recordUploads(nodeId, uploads);

    if (this.decommissioning.isReady(node)) {
      const answer = refuse('SHUTDOWN', `DECOMMISSIONING ${nodeId} is ready to be decommissioned`);
      this.remove(node, 'DECOMMISSIONED');
      return answer;
    }

    const scheduled = node.state === 'RUNNING' ? scheduler.nodes.get(nodeId) : undefined;
    if (scheduled && this.settings.isReady()) scheduler.allocateOn(scheduled);
    const containersToForget = node.containersToForget.splice(0);

    return {
      responseId: ++node.responseId,
      action: 'NORMAL',
      diagnostics: '',
      containersToClean: node.containersToClean.splice(0),
      applicationsToClean: node.applicationsToClean.splice(0),
      ...(containersToForget.length > 0 && { containersToForget }),
      nextIntervalMs,
    };
  };

  unRegisterNodeManager: Protocol['unRegisterNodeManager'] = ({ nodeId }) => {
    const node = this.context.nodes.active(nodeId);
    if (node) this.remove(node, 'SHUTDOWN');
  };

  expired(nodeId: string): void {
    const node = this.context.nodes.active(nodeId);
    if (node) this.remove(node, 'LOST');
  }

  /** `-refreshNodes`: decommissions the nodes that the host lists do not allow, either at once or gracefully. */
  refreshNodes(graceful: GracefulTimeout | undefined): void {
    const { nodes, process } = this.context;
    this.decommissioning.recommission();
    if (graceful) return this.decommissioning.begin(graceful.timeoutMs);
    for (const node of nodes.present.filter(({ host }) => !this.settings.hosts.isValid(host))) {
      const text = `Forcefully decommission node ${node.nodeId} with state ${node.state}`;
      process.log.info('resourcemanager.NodesListManager', text);
      this.remove(node, 'DECOMMISSIONED');
    }
  }

  get heartbeatMs(): number {
    return this.settings.heartbeatMs;
  }

  get decommissioningNodes(): readonly string[] {
    const { present } = this.context.nodes;
    return present.filter(({ state }) => state === 'DECOMMISSIONING').map(({ nodeId }) => nodeId);
  }

  /** Takes a node out of service. Its containers are lost. */
  private remove(node: RMNode, state: 'LOST' | 'SHUTDOWN' | 'DECOMMISSIONED' | 'REBOOTED'): void {
    this.settings.liveness.forget(node.nodeId);
    const { nodes, process } = this.context;
    process.log.info('rmnode.RMNodeImpl', `Deactivating Node ${node.nodeId} as it is now ${state}`);
    nodes.move(node, state);
    this.unschedule(node);
  }

  /** Applies a node's health report. An unhealthy node loses its containers and gets no new ones. */
  private noteHealth(node: RMNode, report: string): void {
    const { nodes, process, scheduler } = this.context;
    const { nodeId } = node;
    node.healthReport = report;
    if (report !== '' && node.state === 'RUNNING') {
      const text = `Node ${nodeId} reported UNHEALTHY with details: ${report}`;
      process.log.info('rmnode.RMNodeImpl', text);
      nodes.move(node, 'UNHEALTHY');
      this.unschedule(node);
    } else if (report === '' && node.state === 'UNHEALTHY') {
      nodes.move(node, 'RUNNING');
      scheduler.addNode(new SchedulerNode(nodeId, node.httpAddress, node.capability));
    }
  }

  private recordUploads(nodeId: string, uploads: readonly UploadReport[] = []): void {
    for (const { applicationId, result } of uploads)
      this.context.applications.get(applicationId)?.logAggregation.record(nodeId, result);
  }

  private unschedule(node: RMNode): void {
    const { containerEnded, nodes, scheduler } = this.context;
    for (const live of scheduler.removeNode(node.nodeId)) {
      const { containerId } = live.container;
      const lost = { containerId, state: 'COMPLETE', exitStatus: EXIT.aborted } as const;
      nodes.clean(node.nodeId, containerId);
      if (node.state === 'SHUTDOWN') {
        const applicationId = applicationIdText(parseAttemptId(live.attemptId));
        this.context.applications.get(applicationId)?.nodeHasShutDown(node.nodeId);
      }
      containerEnded(live, { ...lost, diagnostics: LOST_DIAGNOSTICS });
    }
  }

  private ended(status: ContainerStatus): void {
    const { containerEnded, process, scheduler } = this.context;
    const live = scheduler.containerOf(status.containerId);
    if (live) return containerEnded(live, status);
    const text = `Container ${status.containerId} completed with event FINISHED, but corresponding RMContainer doesn't exist.`;
    process.log.info('scheduler.AbstractYarnScheduler', text);
  }
}
