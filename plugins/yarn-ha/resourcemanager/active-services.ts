/**
 * `RMActiveServices`: everything that runs only in the active ResourceManager: the state store, the
 * scheduler, and the ports for nodes, ApplicationMasters and clients. Each activation creates them anew.
 */

import {
  addressOf,
  type Bean,
  DaemonLoop,
  type DaemonProcess,
  JavaException,
  RackMapping,
  RpcServer,
  rpcActivity,
} from '../../hadoop-common/api.ts';
import { type AddressKey, addressOfRM } from '../client/rm-addresses.ts';
import { yarnKeys } from '../keys/index.ts';
import { APPLICATION_CLIENT_PROTOCOL } from '../protocols/application-client-protocol.ts';
import { APPLICATION_MASTER_PROTOCOL } from '../protocols/application-master-protocol.ts';
import { RESOURCE_TRACKER } from '../protocols/resource-tracker.ts';
import { type ContainerStatus, EXIT } from '../records/container.ts';
import { applicationIdText, parseAttemptId } from '../records/ids.ts';
import { traceOf } from '../trace.ts';
import { Application } from './application.ts';
import { ApplicationMasterService } from './application-master-service.ts';
import { applicationSummary } from './application-summary.ts';
import { ClientRMService } from './client-rm-service.ts';
import type { HostLists } from './host-lists.ts';
import { LivenessMonitor } from './liveness-monitor.ts';
import { Nodes } from './nodes.ts';
import type { StateBackend } from './recovery/state-backend.ts';
import { RMStateStore } from './recovery/state-store.ts';
import { ResourceTrackerService } from './resource-tracker-service.ts';
import { Scheduler } from './scheduler/scheduler.ts';
import type { LiveContainer } from './scheduler/scheduler-node.ts';
import type { SchedulerSettings } from './scheduler/settings.ts';
import type { ServiceContext } from './service-context.ts';
import { TokenRenewer } from './token-renewer.ts';

const LOGGER = 'resourcemanager.ResourceManager';
/** The time that a JVM on an idle machine needs to start these services. */
const STARTUP = { minMs: 300, maxMs: 450 };

export interface ActivationOptions {
  readonly id: string | undefined;
  readonly backend: StateBackend;
  readonly hosts: HostLists;
  /** The excluded hosts that the node list has from the start. */
  readonly decommissioned: ReadonlySet<string>;
  readonly settings: SchedulerSettings;
  /** The highest priority of an application, which a refresh can change. */
  maxPriority(): number;
  /** Called when a write to the state store has failed. */
  storeFailed(services: ActiveServices, why: JavaException): void;
}

export class ActiveServices {
  readonly client: ClientRMService;
  readonly tracker: ResourceTrackerService;
  readonly context: ServiceContext;
  private readonly applications = new Map<string, Application>();
  /** The ids of the ended applications, in the order of their ends. */
  private readonly completed: string[] = [];
  private readonly loop: DaemonLoop;
  private readonly servers: RpcServer[] = [];
  /** For monitoring. */
  readonly rpcActivity: Bean[] = [];

  readonly nodeMonitor: LivenessMonitor;
  /** When the scheduler may begin to allocate. Infinite until the state store is loaded. */
  readyAt = Number.POSITIVE_INFINITY;

  constructor(
    private readonly process: DaemonProcess,
    private readonly options: ActivationOptions,
  ) {
    const { conf, log, sys } = process;
    const { id, backend, hosts, settings } = options;
    const clusterTimestamp = sys.clock.wall();
    const tokenKey = yarnKeys['yarn.resourcemanager.rm.container-allocation.expiry-interval-ms'];
    const scheduler = new Scheduler(
      {
        sys,
        log,
        rmIdentifier: clusterTimestamp,
        tokenMs: conf.read(tokenKey),
        masterAllocated: (attemptId, container) => {
          const application = this.applicationOf(attemptId);
          application?.ranOn.add(container.nodeId);
          application?.current?.masterAllocated(container);
        },
      },
      settings.queues,
      settings.limits,
    );

    const nodes = new Nodes(process, scheduler);
    const random = sys.random('RMContainerTokenSecretManager');
    const secrets = {
      masterKeyId: random.int(1, 2 ** 31 - 1),
      clusterTimestamp,
      password: () => random.bytes(20),
      addressOf: (host: string) => addressOf(sys, host) ?? host,
    };

    const store = new RMStateStore(process, backend, secrets, (why) =>
      options.storeFailed(this, why),
    );
    const web = addressOfRM(conf, 'yarn.resourcemanager.webapp.address', id);
    this.context = {
      process,
      webAddress: `${web.host}:${web.port}`,
      clusterTimestamp,
      epoch: 0,
      preservesWork: conf.read(yarnKeys['yarn.resourcemanager.work-preserving-recovery.enabled']),
      masters: new LivenessMonitor(
        process,
        yarnKeys['yarn.am.liveness-monitor.expiry-interval-ms'],
        (id) => this.applicationOf(id)?.current?.expired(),
      ),
      store,
      scheduler,
      nodes,
      tokens: new TokenRenewer(process),
      applications: this.applications,
      applicationEnded: (id) => this.applicationEnded(id),
      containerEnded: (live, status) => this.containerEnded(live, status),
      releaseContainer: (live) => this.releaseContainer(live),
    };

    const nodeKey = yarnKeys['yarn.nm.liveness-monitor.expiry-interval-ms'];
    this.nodeMonitor = new LivenessMonitor(process, nodeKey, (id) => this.tracker.expired(id));
    this.tracker = new ResourceTrackerService(this.context, {
      heartbeatMs: conf.read(yarnKeys['yarn.resourcemanager.nodemanagers.heartbeat-interval-ms']),
      hosts,
      liveness: this.nodeMonitor,
      racks: RackMapping.of(process, conf),
      isReady: () => this.isReady(),
    });
    this.client = new ClientRMService(this.context, this.applications, options.maxPriority);
    this.loop = new DaemonLoop(sys);
  }

  /** Fences, recovers, then opens the ports. @throws KeeperException, JavaException */
  async start(): Promise<void> {
    const { conf, log, sys } = this.process;
    const { nodes, preservesWork, store } = this.context;

    nodes.showExcluded(this.options.decommissioned);

    const recovers = conf.read(yarnKeys['yarn.resourcemanager.recovery.enabled']);
    if (recovers) {
      log.info(LOGGER, 'Recovery started');
      try {
        this.context.epoch = await store.open();
        await this.recover();
        log.info(LOGGER, 'Recovery ended');
        await store.storeKeys();
      } catch (error) {
        if (error instanceof JavaException)
          log.error(LOGGER, 'Failed to load/recover state', error);
        throw error;
      }

      const wait = yarnKeys['yarn.resourcemanager.work-preserving-recovery.scheduling-wait-ms'];
      this.readyAt = sys.clock.monotonic() + (preservesWork ? conf.read(wait) : 0);
    } else this.readyAt = sys.clock.monotonic();

    const applications = [...this.applications.keys()];
    traceOf(sys).observe('yarn-ha/activated', {
      epoch: this.context.epoch,
      recovers,
      applications,
    });
    await sys.sleep(sys.random('RMActiveServices').int(STARTUP.minMs, STARTUP.maxMs));
    this.serve('yarn.resourcemanager.resource-tracker.address', RESOURCE_TRACKER, this.tracker);

    const masters = new ApplicationMasterService(this.context);
    this.serve('yarn.resourcemanager.scheduler.address', APPLICATION_MASTER_PROTOCOL, masters);
    this.serve('yarn.resourcemanager.address', APPLICATION_CLIENT_PROTOCOL, this.client);
    void this.nodeMonitor.run(this.loop);
    void this.context.masters.run(this.loop);
  }

  private async recover(): Promise<void> {
    const { log } = this.process;
    const stored = await this.context.store.load();
    log.info('resourcemanager.RMAppManager', `Recovering ${stored.length} applications`);
    for (const recovered of stored) {
      const { submission, user, submitTime, startTime } = recovered.application;
      const application = new Application(this.context, submission, user, submitTime, startTime);
      this.applications.set(application.applicationId, application);
      application.recover(recovered);
    }
    const text = `Successfully recovered ${stored.length} out of ${stored.length} applications`;
    log.info('resourcemanager.RMAppManager', text);
  }

  /** Logs the summary. Forgets the application that ended first, if more have ended than the limit allows. */
  private applicationEnded(applicationId: string): void {
    const { conf, log } = this.process;
    const summary = applicationSummary(this.applications.get(applicationId)!);
    log.info('resourcemanager.RMAppManager$ApplicationSummary', summary);
    const most = conf.read(yarnKeys['yarn.resourcemanager.max-completed-applications']);
    if (this.completed.push(applicationId) <= most) return;
    const oldest = this.completed.shift()!;
    void this.context.store.removeApplication(oldest);
    const text = `Application should be expired, max number of completed apps kept in memory met: maxCompletedAppsInMemory = ${most}, removing app ${oldest} from memory: `;
    log.info('resourcemanager.RMAppManager', text);
    this.applications.delete(oldest);
    traceOf(this.process.sys).observe('yarn-ha/application-removed', { application: oldest });
  }

  private serve(key: AddressKey, protocol: string, service: object): void {
    const { host, port } = addressOfRM(this.process.conf, key, this.options.id);
    const server = new RpcServer(this.process.sys, { name: host, port, bind: host, handlers: 50 });
    server.serve(protocol, service);
    server.start();
    this.servers.push(server);
    if (protocol === RESOURCE_TRACKER) this.process.sys.publish({ ports: [port] });
    const name = protocol.slice(protocol.lastIndexOf('.') + 1).replace(/PB$/, 'Service');
    this.rpcActivity.push(rpcActivity('ResourceManager', name, server));
  }

  /** @param drainMs how long the store may go on with the writes that wait */
  async stop(drainMs = 0): Promise<void> {
    for (const server of this.servers.reverse()) server.stop();
    this.loop.stop();
    this.context.nodes.reportAllGone();
    this.context.tokens.stop();
    await this.context.store.close(drainMs);
  }

  /** Whether the scheduler may allocate. After recovery, it first gives nodes time to report their containers. */
  private isReady(): boolean {
    const { log, sys } = this.process;
    if (this.readyAt === 0) return true;
    if (sys.clock.monotonic() < this.readyAt) return false;
    this.readyAt = 0;
    const text = 'Scheduler recovery is done. Start allocating new containers.';
    log.info('resourcemanager.RMActiveServiceContext', text);
    return true;
  }

  private containerEnded(live: LiveContainer, status: ContainerStatus): void {
    const { scheduler } = this.context;
    const { containerId } = live.container;
    scheduler.complete(containerId, status.exitStatus);
    const attempt = this.applicationOf(live.attemptId)?.attempt(live.attemptId);
    if (attempt?.master?.containerId !== containerId) return scheduler.report(live, status);
    attempt.masterEnded(status);
  }

  private releaseContainer(live: LiveContainer): void {
    const { containerId, nodeId } = live.container;
    this.context.nodes.clean(nodeId, containerId);
    const status = { containerId, state: 'COMPLETE', exitStatus: EXIT.aborted } as const;
    this.containerEnded(live, { ...status, diagnostics: 'Container released by application' });
  }

  private applicationOf(attemptId: string): Application | undefined {
    return this.applications.get(applicationIdText(parseAttemptId(attemptId)));
  }
}
