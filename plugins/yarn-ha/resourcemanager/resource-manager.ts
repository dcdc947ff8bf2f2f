/** `ResourceManager`: its state, and the changes between standby and active. */

import type { Lock } from '../../../core/plugin/index.ts';
import { KeeperException } from '../../../core/plugin/zookeeper.ts';
import {
  type Bean,
  Configuration,
  type DaemonProcess,
  HA_SERVICE_PROTOCOL,
  type HAServiceProtocol,
  type HAServiceState,
  JAVA,
  JavaException,
  RpcServer,
  rpcActivity,
  SHUTDOWN_TIMEOUT_MS,
  type TimedFailure,
  toJavaException,
  withLock,
} from '../../hadoop-common/api.ts';
import { zooKeeperPeers } from '../../zookeeper/api.ts';
import {
  addressOfRM,
  isHaEnabled,
  localManagerId,
  trackerAddresses,
} from '../client/rm-addresses.ts';
import { hasYarnBug } from '../history/bugs.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from '../keys/index.ts';
import {
  ADMINISTRATION_PROTOCOL,
  type ResourceManagerAdministrationProtocol,
} from '../protocols/resource-manager-administration-protocol.ts';
import { ActiveServices } from './active-services.ts';
import { AdminService } from './admin-service.ts';
import { requiredQuorum } from './election-settings.ts';
import { EmbeddedElector } from './embedded-elector.ts';
import { HostLists } from './host-lists.ts';
import { openBackend } from './recovery/open-store.ts';
import type { StateBackend } from './recovery/state-backend.ts';
import { ZkBackend } from './recovery/zk-backend.ts';
import type { GracefulTimeout } from './resource-tracker-service.ts';
import type { SchedulerSettings } from './scheduler/settings.ts';
import { readSchedulerSettings } from './scheduler/settings.ts';
import { startWeb } from './web/web-app.ts';

const LOGGER = 'resourcemanager.ResourceManager';

/** The behaviour of releases whose ResourceManager exits if it cannot write to its store, unless it was fenced. */
export const EXITS_ON_STORE_ERROR = 'exits-on-store-error';

export class ResourceManager {
  readonly id: string | undefined;
  readonly isAutomatic: boolean;
  readonly hosts: HostLists;
  /** The scheduler settings. A standby keeps them too, to validate the files against when it becomes active. */
  settings: SchedulerSettings;
  state: HAServiceState = 'initializing';
  active: ActiveServices | undefined;
  /** Why the last transition to active failed, if it did. */
  activationFailure: TimedFailure | undefined;
  /** When the current HA state was entered, by the host's clock. */
  since: number;
  /** The hosts that were excluded when this ResourceManager started or last stepped down. */
  private excludedAtRest: ReadonlySet<string>;
  private maxPriority: number;
  private elector: EmbeddedElector | undefined;
  private adminActivity: Bean | undefined;
  private readonly isHa: boolean;
  private readonly changing: Lock;

  constructor(private readonly process: DaemonProcess) {
    const { conf, sys } = process;
    this.since = sys.clock.wall();
    this.isHa = isHaEnabled(conf);
    this.id = this.isHa ? localManagerId(sys, conf) : undefined;
    const key = yarnKeys['yarn.resourcemanager.ha.automatic-failover.enabled'];
    this.isAutomatic = this.isHa && conf.read(key);
    this.hosts = new HostLists(process);
    this.excludedAtRest = this.hosts.excluded;
    this.settings = readSchedulerSettings(sys);
    this.maxPriority = conf.read(yarnKeys['yarn.cluster.max-application-priority']);
    this.changing = sys.lock('ResourceManager');
  }

  async start(): Promise<void> {
    const { conf, sys } = this.process;
    if (this.isAutomatic) {
      this.elector = new EmbeddedElector(this.process, this.id ?? '', {
        transitionToActive: () => this.transitionToActive(),
        transitionToStandby: () => this.transitionToStandby(),
        electorFailed: (message) => this.fatal(undefined, 'EMBEDDED_ELECTOR_FAILED', message),
      });
      await this.elector.start();
    }

    const peers = this.elector ? zooKeeperPeers(requiredQuorum(conf)) : [];
    const candidates = this.isHa ? trackerAddresses(conf).map(({ host }) => host) : undefined;
    sys.publish({ peers, ...(candidates && { election: candidates.toSorted().join() }) });
    sys.expose('running-nodes', () => this.active?.context.nodes.runningHosts ?? []);
    if (this.isHa) await this.transitionToStandby();
    else await this.transitionToActive();

    const { host, port } = addressOfRM(conf, 'yarn.resourcemanager.admin.address', this.id);
    const server = new RpcServer(sys, { name: host, port, bind: host, handlers: 1 });
    const admin = new AdminService(this, this.process);
    server.serve<ResourceManagerAdministrationProtocol>(ADMINISTRATION_PROTOCOL, admin);
    server.serve<HAServiceProtocol>(HA_SERVICE_PROTOCOL, admin);
    server.start();

    const name = 'ResourceManagerAdministrationProtocolService';
    this.adminActivity = rpcActivity('ResourceManager', name, server);

    const web = startWeb(this.process, this);
    this.process.beforeExit(async () => {
      await this.elector?.quit();
      server.stop();
      web.stop();
      if (this.state !== 'standby') await this.transitionToStandby(SHUTDOWN_TIMEOUT_MS);
    });
    await this.elector?.join();
  }

  /** @throws JavaException if the state store cannot be read, or a port is taken */
  transitionToActive(): Promise<void> {
    return withLock(this.changing, async () => {
      const { conf, log, sys } = this.process;
      if (this.state === 'active') return log.info(LOGGER, 'Already in active state');

      if (this.isHa) this.refreshAll();
      log.info(LOGGER, 'Transitioning to active state');

      const { host } = addressOfRM(conf, 'yarn.resourcemanager.address', this.id);
      const backend = openBackend(this.process, host);
      const services = new ActiveServices(this.process, {
        id: this.id,
        backend,
        hosts: this.hosts,
        decommissioned: hasYarnBug(sys, 'YARN-10896') ? this.excludedAtRest : this.hosts.excluded,
        settings: this.settings,
        maxPriority: () => this.maxPriority,
        storeFailed: (failed, why) => this.writeFailed(failed, why),
      });
      this.active = services;

      try {
        await services.start();
      } catch (error) {
        this.active = undefined;
        await services.stop();
        if (!(error instanceof KeeperException || error instanceof JavaException)) throw error;
        const why = toJavaException(error);
        this.activationFailure = { error: why, atMs: sys.clock.monotonic() };
        log.warn(LOGGER, 'Error when transitioning to Active mode', why);
        const text = `Error when transitioning to Active mode\n${why.text}`;
        throw new JavaException(JAVA.serviceFailed, text);
      }

      this.activationFailure = undefined;
      this.enter('active');
      log.info(LOGGER, 'Transitioned to active state');

      if (this.isHa && !this.isAutomatic) void this.verify(services, backend);
    });
  }

  /** @param drainMs how long the store may go on with the writes that wait */
  transitionToStandby(drainMs = 0): Promise<void> {
    return withLock(this.changing, async () => {
      const { log } = this.process;
      if (this.state === 'standby') return log.info(LOGGER, 'Already in standby state');
      log.info(LOGGER, 'Transitioning to standby state');
      const services = this.active;
      this.active = undefined;
      // Enters standby first, so that clients are refused even while the state store is still closing.
      this.enter('standby');
      await services?.stop(drainMs);
      if (services) this.rereadAsStandby();
      log.info(LOGGER, 'Transitioned to standby state');
    });
  }

  /** Rejoins the election after a forced standby, unless YARN-11870 is on: Hadoop 3.3.6 keeps the lock. */
  async forcedToStandby(): Promise<void> {
    if (!hasYarnBug(this.process.sys, 'YARN-11870')) await this.elector?.rejoin();
  }

  /** Reads the queues, the host lists and the highest priority again. @throws JavaException if a file is invalid */
  private refreshAll(): void {
    try {
      this.refreshQueues();
      this.hosts.refresh();
      this.refreshMaxPriority();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.activationFailure = { error, atMs: this.process.sys.clock.monotonic() };
      const cause = `${JAVA.serviceFailed}: RefreshAll operation failed\nCaused by: ${error.text}`;
      this.process.log.error(
        LOGGER,
        `Received RMFatalEvent of type TRANSITION_TO_ACTIVE_FAILED, caused by failure to refresh configuration settings: ${cause}`,
      );
      const text = `Error on refreshAll during transition to Active\nCaused by: ${cause}`;
      throw new JavaException(JAVA.serviceFailed, text);
    }
  }

  /** After stepping down, the scheduler's files are read as at a fresh start. */
  private rereadAsStandby(): void {
    this.excludedAtRest = this.hosts.excluded;
    try {
      this.settings = readSchedulerSettings(this.process.sys);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.process.log.error(LOGGER, 'RM could not transition to Standby', error);
    }
  }

  refreshQueues(): void {
    const scheduler = this.active?.context.scheduler;
    const queues = scheduler?.currentQueues ?? this.settings.queues;
    this.settings = readSchedulerSettings(this.process.sys, { ...this.settings, queues });
    scheduler?.reinitialize(this.settings.queues, this.settings.limits);
  }

  refreshMaxPriority(): void {
    const conf = Configuration.load(this.process.sys, ...RESOURCEMANAGER_FILES);
    this.maxPriority = conf.read(yarnKeys['yarn.cluster.max-application-priority']);
  }

  refreshNodes(graceful: GracefulTimeout | undefined): void {
    this.hosts.refresh();
    this.active?.tracker.refreshNodes(graceful);
  }

  get decommissioningNodes(): readonly string[] {
    return this.active?.tracker.decommissioningNodes ?? [];
  }

  /** `VerifyActiveStatusThread`: without an elector, polls the state store to notice being fenced. */
  private async verify(services: ActiveServices, backend: StateBackend): Promise<void> {
    if (!(backend instanceof ZkBackend)) return;
    const { conf, sys } = this.process;
    while (this.active === services) {
      await sys.sleep(conf.read(yarnKeys['hadoop.zk.timeout-ms']));
      if (this.active !== services) return;
      try {
        await backend.verify();
      } catch (error) {
        if (!(error instanceof KeeperException)) throw error;
        return this.storeFailed(services, toJavaException(error));
      }
    }
  }

  private writeFailed(services: ActiveServices, why: JavaException): void {
    const { log, sys } = this.process;
    if (isFencing(why) || !sys.release.behaviours.includes(EXITS_ON_STORE_ERROR))
      return this.storeFailed(services, why);

    const event = 'org.apache.hadoop.yarn.server.resourcemanager.RMFatalEvent';
    log.error(LOGGER, `Received a ${event} of type STATE_STORE_OP_FAILED. Cause:\n${why.text}`);
    this.process.terminate(1, why.text);
  }

  private storeFailed(services: ActiveServices, why: JavaException): void {
    this.fatal(services, isFencing(why) ? 'STATE_STORE_FENCED' : 'STATE_STORE_OP_FAILED', why.text);
  }

  /** `RMFatalEventDispatcher`: with high availability, every fatal event leads to standby. */
  private fatal(services: ActiveServices | undefined, type: string, cause: string): void {
    const { conf, log } = this.process;
    log.error(LOGGER, `Received RMFatalEvent of type ${type}, caused by ${cause}`);

    if (!this.isHa) {
      if (type !== 'STATE_STORE_OP_FAILED') return this.process.terminate(1, cause);
      // `yarn.resourcemanager.fail-fast` defaults to the value of `yarn.fail-fast`.
      if (/^\s*true\s*$/i.test(conf.read(yarnKeys['yarn.resourcemanager.fail-fast']))) {
        const text =
          'Shutting down the resource manager because a state store operation failed, and the resource manager is configured to fail fast. See the yarn.fail-fast and yarn.resourcemanager.fail-fast properties.';
        log.error(LOGGER, text);
        return this.process.terminate(1, cause);
      }

      const text =
        'Ignoring state store operation failure because the resource manager is not configured to fail fast.';
      return log.warn(LOGGER, text);
    }

    log.warn(LOGGER, 'Transitioning the resource manager to standby.');
    if (type === 'STATE_STORE_FENCED') {
      log.info('recovery.RMStateStore', 'RMStateStore state change from ACTIVE to FENCED');
    }
    void this.retreat(services);
  }

  /** Steps down. Without YARN-11622, it stays if the services that failed belong to an earlier activation. */
  private async retreat(services: ActiveServices | undefined): Promise<void> {
    const { log, sys } = this.process;
    const isStale = services !== undefined && services !== this.active;
    if (isStale && !hasYarnBug(sys, 'YARN-11622')) return;

    log.info(LOGGER, 'Transitioning RM to Standby mode');
    await this.transitionToStandby();
    await this.elector?.rejoin();
  }

  get rpcActivity(): readonly Bean[] {
    return [this.adminActivity ?? [], this.active?.rpcActivity ?? []].flat();
  }

  get zooKeeperState(): string | undefined {
    return this.elector?.connectionState;
  }

  private enter(state: 'active' | 'standby'): void {
    this.state = state;
    this.since = this.active?.context.clusterTimestamp ?? this.process.sys.clock.wall();
    this.process.sys.state(state, this.active?.context.epoch);
  }
}

function isFencing({ javaClass }: JavaException): boolean {
  return javaClass.endsWith('NoAuthException');
}
