/** `NodeStatusUpdaterImpl`: registers a node with the active ResourceManager, and reports to it. */

import { type Condition, publishCondition } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import {
  DaemonLoop,
  type DaemonProcess,
  JAVA,
  JavaException,
  type Remote,
  STALL_MS,
} from '../../hadoop-common/api.ts';
import { trackerProxy } from '../client/proxies.ts';
import { trackerAddresses } from '../client/rm-addresses.ts';
import { yarnKeys } from '../keys/index.ts';
import { isMutantOn } from '../mutants.ts';
import { yarnRuntimeException } from '../protocols/exceptions.ts';
import type { Heartbeat, ResourceTracker } from '../protocols/resource-tracker.ts';
import type { RegisteredContainer } from '../records/container.ts';
import { type Resource, resourceText } from '../records/resource.ts';
import type { ContainerManager } from './container-manager.ts';
import type { DiskHealth } from './disk-health.ts';
import type { HealthScript } from './health-script.ts';
import type { UploadReports } from './upload-reports.ts';

/** The behaviour of releases whose NodeManager leaves without a word, so that it has to expire. */
export const STAYS_REGISTERED = 'nodemanager-stays-registered';
const LOGGER = 'nodemanager.NodeStatusUpdaterImpl';

export interface NodeIdentity {
  readonly nodeId: string;
  readonly httpPort: number;
  readonly resource: Resource;
}

export class NodeStatusUpdater {
  private readonly tracker: Remote<ResourceTracker>;
  private readonly loop: DaemonLoop;
  private state = 'connecting';
  /** When the oldest registration or heartbeat without a response was sent. */
  private callingSinceMs: number | undefined;
  /** Whether the ResourceManager has told this node to shut down. */
  isDecommissioned = false;

  constructor(
    private readonly process: DaemonProcess,
    private readonly node: NodeIdentity,
    private readonly containers: ContainerManager,
    private readonly disks: DiskHealth,
    private readonly script: HealthScript | undefined,
    private readonly uploadReports: UploadReports,
  ) {
    this.tracker = trackerProxy(process, () => this.enter('connecting'));
    this.loop = new DaemonLoop(process.sys);
    publishCondition(process.sys, 'no-resourcemanager', () => this.contactCondition);
    publishCondition(process.sys, 'bad-directories', () => disks.condition);
    publishCondition(process.sys, 'node-unhealthy', () => {
      const report = (containers.storeFailure || script?.report)?.trim();
      if (!report) return false;
      return {
        message: msg`[nm-unhealthy] is unhealthy: ${report.replaceAll('\n', '; ')}`,
        facts: { report },
      };
    });
  }

  private get contactCondition(): Condition | false {
    const { sys, conf } = this.process;
    if (sys.clock.monotonic() - (this.callingSinceMs ?? Infinity) <= STALL_MS) return false;
    const addresses = trackerAddresses(conf).map(({ host, port }) => `${host}:${port}`);
    return {
      message: msg`[nm-no-resourcemanager] has not reached an active ResourceManager at ${addresses.join(', ')}`,
      facts: { addresses },
      waitsFor: { role: 'ResourceManager' },
    };
  }

  /** @throws JavaException if no ResourceManager accepts the registration */
  async register(): Promise<void> {
    const { log } = this.process;
    const { nodeId, resource } = this.node;
    const containers = [...this.containers.statuses, ...this.containers.reportedStatuses];
    const known = containers.map(describe).join(', ');
    log.info(LOGGER, `Registering with RM using containers :[${known}]`);
    this.callingSinceMs = this.process.sys.clock.monotonic();

    const uploads = this.uploadReports.recent();
    const { action, diagnostics, rmIdentifier } = await this.tracker.registerNodeManager({
      ...this.node,
      containers,
      applications: this.containers.runningApplications,
      ...this.health,
      ...(uploads.length > 0 && { uploads }),
    });
    this.callingSinceMs = undefined;

    if (action === 'SHUTDOWN') {
      const text = `Recieved SHUTDOWN signal from Resourcemanager, Registration of NodeManager failed, Message from ResourceManager: ${diagnostics}`;
      throw yarnRuntimeException(text);
    }

    this.containers.rmIdentifier = rmIdentifier;
    const size = resourceText(resource);
    log.info(LOGGER, `Registered with ResourceManager as ${nodeId} with total resource of ${size}`);
    this.process.sys.publish({
      leaders: [{ role: 'ResourceManager', at: trackerAddresses(this.process.conf) }],
      taskMemoryMb: resource.memoryMb,
    });
    this.enter('registered');
  }

  /** Sends heartbeats until the ResourceManager shuts this node down, or refuses connections for too long. */
  async run(): Promise<void> {
    let responseId = 0;
    while (this.loop.running) {
      const containers = this.containers.statuses;
      const { nodeId } = this.node;
      const uploads = this.uploadReports.unacknowledged;
      let answer: Heartbeat;

      try {
        const status = {
          nodeId,
          responseId,
          containers,
          ...this.health,
          ...(uploads.length > 0 && { uploads }),
        };
        this.callingSinceMs ??= this.process.sys.clock.monotonic();
        answer = await this.tracker.nodeHeartbeat(status);
        this.callingSinceMs = undefined;
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        // Retries after every error except a refused connection, which means that the ResourceManager is gone.
        if (error.javaClass !== JAVA.connect) {
          this.process.log.error(LOGGER, 'Caught exception in status-updater', error);
          await this.loop.sleep(RETRY_MS);
          continue;
        }
        this.process.log.error(LOGGER, 'Unexpected error in nodeStatusUpdater', error);
        return this.process.shutDown(255);
      }
      if (!this.loop.running) return;

      responseId = answer.responseId;
      if (answer.action === 'SHUTDOWN') return this.leave(answer.diagnostics);

      if (answer.action === 'RESYNC') await this.resync(answer.diagnostics);
      else {
        this.enter('registered');
        const ended = containers.filter(({ state }) => state === 'COMPLETE');
        this.containers.markReported(ended.map(({ containerId }) => containerId));
        this.uploadReports.acknowledge(uploads);
        this.containers.forget(answer.containersToForget ?? []);
        this.containers.clean(answer.containersToClean, answer.applicationsToClean);
        await this.loop.sleep(answer.nextIntervalMs);
      }
    }
  }

  private get health(): { readonly healthReport?: string } {
    const reports = [this.disks.update() || this.containers.storeFailure, this.script?.report];
    const healthReport = reports.filter(Boolean).join(';');
    return healthReport === '' ? {} : { healthReport };
  }

  enter(state: 'connecting' | 'registered' | 'stopping'): void {
    if (state === this.state || this.state === 'stopping') return;
    this.state = state;
    this.process.sys.state(state);
  }

  /** Registers again, with a new active ResourceManager that does not know this node. */
  private async resync(message: string): Promise<void> {
    const { conf, log, sys } = this.process;
    log.warn(LOGGER, 'Node is out of sync with ResourceManager, hence resyncing.');
    log.warn(LOGGER, `Message from ResourceManager: ${message}`);

    const key = yarnKeys['yarn.resourcemanager.work-preserving-recovery.enabled'];
    if (conf.read(key)) log.info('nodemanager.NodeManager', 'Preserving containers on resync');
    else {
      log.info('nodemanager.NodeManager', 'Cleaning up running containers on resync');
      await this.revokeContainers();
    }

    if (isMutantOn(sys, 'kill-on-resync')) await this.containers.stopAll('resync');
    // The trace shows each registration, also if the node has never lost its connection.
    if (this.state !== 'stopping') this.state = 'connecting';
    await this.register();
  }

  /** Kills all containers and waits for them, so that the registration reports their ends. */
  private async revokeContainers(): Promise<void> {
    while (this.containers.live.length > 0) {
      for (const container of this.containers.live) container.revoke();
      await this.process.sys.sleep(RETRY_MS);
    }
  }

  private leave(message: string): Promise<void> {
    const { log } = this.process;
    const text =
      'Received SHUTDOWN signal from Resourcemanager as part of heartbeat, hence shutting down.';
    log.warn(LOGGER, text);
    log.warn(LOGGER, `Message from ResourceManager: ${message}`);
    this.isDecommissioned = true;
    return this.process.shutDown(0);
  }

  /** Ends the heartbeats, and leaves the node registered. */
  stop(): void {
    this.loop.stop();
  }

  /** Unregisters the node with a short time-out, because there may be no active ResourceManager. */
  async unregister(): Promise<void> {
    const { log, sys } = this.process;
    if (!this.loop.running) return;
    this.loop.stop();
    if (sys.release.behaviours.includes(STAYS_REGISTERED)) return;
    const { nodeId } = this.node;
    const left = this.tracker.unRegisterNodeManager({ nodeId }).then(
      () => log.info(LOGGER, `Successfully Unregistered the Node ${nodeId} with ResourceManager.`),
      () => log.warn(LOGGER, `Unregistration of the Node ${nodeId} failed.`),
    );
    await sys.sleep(UNREGISTER_LIMIT_MS, left);
  }
}

const RETRY_MS = 1_000;
const UNREGISTER_LIMIT_MS = 5_000;

function describe({ containerId, creationTime, state, resource, ...more }: RegisteredContainer) {
  const { diagnostics, exitStatus, priority } = more;
  return `[${containerId}, CreateTime: ${creationTime}, Version: 0, State: ${state}, Capability: ${resourceText(resource)}, Diagnostics: ${diagnostics}, ExitStatus: ${exitStatus}, NodeLabelExpression: , Priority: ${priority}, AllocationRequestId: -1, AllocationTags: [], ]`;
}
