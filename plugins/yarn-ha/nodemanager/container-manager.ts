/** `ContainerManagerImpl`: the containers of a node, started by ApplicationMasters and the ResourceManager. */

import {
  type HadoopProcess,
  JavaException,
  type RpcImplementation,
} from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { ContainerManagementProtocol } from '../protocols/container-management-protocol.ts';
import { YARN_EXCEPTIONS, yarnException } from '../protocols/exceptions.ts';
import { EXIT, type RegisteredContainer } from '../records/container.ts';
import { resourceText } from '../records/resource.ts';
import { type ContainerContext, NodeContainer } from './container.ts';
import { Localizer } from './localizer.ts';
import type { LogHandler } from './log-handler.ts';

const LOGGER = 'containermanager.ContainerManagerImpl';
const STOP_POLL_MS = 1_000;
/** Added to the time that containers may need to end. */
const STOP_MARGIN_MS = 1_000;

type Protocol = RpcImplementation<ContainerManagementProtocol>;

export class ContainerManager implements Protocol {
  /** Identifies the ResourceManager with which the node last registered. */
  rmIdentifier: number | undefined;
  private readonly containers = new Map<string, NodeContainer>();
  /** Completed containers that were reported to the ResourceManager, but perhaps not yet to their master. */
  private readonly reported = new Map<string, NodeContainer>();
  /** Application id -> its user. */
  private readonly applications = new Map<string, string>();
  private readonly localizer: Localizer;
  private readonly stopLimitMs: number;
  private isStopping = false;
  /** Counts of containers since the NodeManager started. */
  readonly counts = { launched: 0, completed: 0, failed: 0, killed: 0 };

  constructor(
    private readonly process: HadoopProcess,
    private readonly places: ContainerContext,
    private readonly logs: LogHandler,
  ) {
    this.localizer = new Localizer(process);
    this.stopLimitMs =
      process.conf.read(yarnKeys['yarn.nodemanager.sleep-delay-before-sigkill.ms']) +
      process.conf.read(yarnKeys['yarn.nodemanager.process-kill-wait.ms']) +
      STOP_MARGIN_MS;
  }

  startContainer: Protocol['startContainer'] = ({ container, launch, user }) => {
    const { containerId, resource } = container;
    const now = this.process.sys.clock.wall();
    if ((container.expiresAt ?? now) < now) {
      const text = `Unauthorized request to start container. \nThis token is expired. current time is ${now} found ${container.expiresAt}\nNote: System times on machines may be out of sync. Check system time and time zones.`;
      this.process.log.error(LOGGER, text);
      throw yarnException(text);
    }
    if (container.rmIdentifier !== this.rmIdentifier) {
      const text = `\nContainer ${containerId} rejected as it is allocated by a previous RM`;
      throw new JavaException(YARN_EXCEPTIONS.invalidContainer, text);
    }
    if (this.containers.has(containerId)) {
      throw yarnException(`Container ${containerId} already is running on this node!!`);
    }

    const known = this.process.conf.read(yarnKeys['yarn.nodemanager.aux-services']);
    const missing = launch.services?.find((service) => !known.includes(service));
    if (missing !== undefined) {
      throw new JavaException(
        YARN_EXCEPTIONS.invalidService,
        `The auxService:${missing} does not exist`,
      );
    }

    if (this.isStopping) {
      throw yarnException(
        'Container start failed as the NodeManager is in the process of shutting down',
      );
    }

    const text = `Start request for ${containerId} by user ${user} with resource ${resourceText(resource)}`;
    this.process.log.info(LOGGER, text);

    const own = new NodeContainer(this.process, container, launch, user, this.places);
    this.containers.set(containerId, own);
    if (!this.applications.has(own.applicationId))
      this.logs.applicationStarted(own.applicationId, user);
    this.applications.set(own.applicationId, user);
    this.counts.launched += 1;
    void own.run(this.localizer).then(() => this.ended(own));
  };

  /** The state store's error message, or empty if the store is healthy. */
  get storeFailure(): string {
    return this.places.store?.failure ?? '';
  }

  /** Recovers the containers of the previous NodeManager process. */
  recover(): void {
    const { log } = this.process;
    for (const stored of this.places.store?.load() ?? []) {
      const { container, launch, user } = stored;
      const { containerId } = container;
      const own = new NodeContainer(this.process, container, launch, user, this.places);
      if (!this.applications.has(own.applicationId)) {
        log.info(LOGGER, `Recovering application ${own.applicationId}`);
        this.logs.applicationStarted(own.applicationId, user);
        this.applications.set(own.applicationId, user);
      }

      const text = `Recovering ${containerId} in state LAUNCHED with exit code ${EXIT.invalid}`;
      log.info(LOGGER, text);
      this.containers.set(containerId, own);
      void own.reacquire(stored).then(() => this.ended(own));
    }
  }

  private ended({ end }: NodeContainer): void {
    this.counts[end] += 1;
  }

  stopContainer: Protocol['stopContainer'] = ({ containerId }) => {
    this.process.log.info(LOGGER, `Stopping container with container Id: ${containerId}`);
    void this.containers.get(containerId)?.stop();
  };

  get live(): readonly NodeContainer[] {
    return [...this.containers.values()].filter(({ isDone }) => !isDone);
  }

  /** Container statuses for a heartbeat. Completed containers stay until the ResourceManager acknowledges them. */
  get statuses(): readonly RegisteredContainer[] {
    return [...this.containers.values()].map(({ status }) => status);
  }

  get runningApplications(): readonly string[] {
    return [...this.applications.keys()];
  }

  /** Completed containers to resend when registering with a new ResourceManager, which notifies their masters. */
  get reportedStatuses(): readonly RegisteredContainer[] {
    return [...this.reported.values()].map(({ status }) => status);
  }

  /** Called when the ResourceManager has acknowledged that these containers have completed. */
  markReported(containerIds: readonly string[]): void {
    for (const id of containerIds) {
      const container = this.containers.get(id);
      if (container && this.applications.has(container.applicationId))
        this.reported.set(id, container);
      this.containers.delete(id);
      this.places.store?.remove(id);
    }
  }

  /** Drops completed containers once their ApplicationMasters have been notified. */
  forget(containerIds: readonly string[]): void {
    for (const id of containerIds) this.reported.delete(id);
  }

  /** Stops the containers and applications listed in a heartbeat response, and deletes expired logs. */
  clean(containerIds: readonly string[], applicationIds: readonly string[]): void {
    this.logs.deleteExpired();

    for (const containerId of containerIds) void this.containers.get(containerId)?.stop();
    for (const applicationId of applicationIds) {
      const user = this.applications.get(applicationId);
      this.applications.delete(applicationId);
      for (const [id, container] of this.reported)
        if (container.applicationId === applicationId) this.reported.delete(id);
      const own = [...this.containers.values()].filter(
        (container) => container.applicationId === applicationId,
      );
      const stopped = own.map((container) => container.stop());
      if (user === undefined) continue;
      void Promise.all(stopped).then(() => this.logs.applicationEnded(applicationId, user));
    }
  }

  /** Stops all containers, and waits for them. */
  async stopAll(why: 'resync' | 'shutdown'): Promise<void> {
    await Promise.all([...this.containers.values()].map((container) => container.stop(why)));
  }

  /** The applications that a stop must wait for: those that run here, and those whose logs are pending. */
  get unfinishedApplications(): readonly string[] {
    return [...this.applications.keys(), ...this.logs.pending];
  }

  /**
   * `cleanUpApplicationsOnNMShutDown`: ends all applications on this node, and waits until their logs are handled.
   * Without log aggregation that takes hours, so the wait lasts until its limit.
   */
  async endApplications(): Promise<void> {
    const { log, sys } = this.process;
    const unfinished = () => `[${this.unfinishedApplications.join(', ')}]`;
    const isDone = () => this.unfinishedApplications.length === 0;
    this.isStopping = true;
    if (isDone()) return;
    log.info(LOGGER, `Applications still running : ${unfinished()}`);
    log.info(LOGGER, 'Waiting for Applications to be Finished');
    void this.stopAll('shutdown').then(() => this.clean([], this.runningApplications));
    for (let waitedMs = 0; !isDone() && waitedMs < this.stopLimitMs; waitedMs += STOP_POLL_MS)
      await sys.sleep(STOP_POLL_MS);
    const late = `Done waiting for Applications to be Finished. Still alive: ${unfinished()}`;
    log.info(LOGGER, isDone() ? 'All applications in FINISHED state' : late);
  }
}
