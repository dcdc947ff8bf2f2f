/** `HRegionServer`: registers with the master, serves regions, reports, and stops. */

import type { Remote } from '../../hadoop-common/api.ts';
import {
  type DaemonProcess,
  isJava,
  JavaException,
  loadClass,
  RpcServer,
} from '../../hadoop-common/api.ts';
import { CAVEATS } from '../caveats.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { ADMIN_SERVICE } from '../protocols/admin-service.ts';
import type { Bytes } from '../protocols/bytes.ts';
import { CLIENT_SERVICE, type RemoteError } from '../protocols/client-service.ts';
import { readMaster } from '../protocols/messages.ts';
import { META_TABLE, serverAddress } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import {
  EXECUTE_PROCEDURES,
  type ExecuteProcedures,
  REGION_SERVER_STATUS_SERVICE,
  type RegionServerStatusService,
  type RegionTransition,
  YOU_ARE_DEAD,
} from '../protocols/servers.ts';
import { HBaseServer } from '../server/hbase-server.ts';
import { startInfoServer } from '../server/info-server.ts';
import { javaError } from '../server/remote-error.ts';
import { traceOf } from '../trace.ts';
import { BarrierWatches } from '../zookeeper/barrier-folders.ts';
import { requireClusterId } from '../zookeeper/cluster-id.ts';
import { NodeTracker } from '../zookeeper/node-tracker.ts';
import { regionServerContent } from '../zookeeper/znode-contents.ts';
import { regionServerBeans } from './beans.ts';
import { adminService, clientService } from './client-service.ts';
import { exposeFiles } from './files-view.ts';
import { WalManager } from './logs.ts';
import { procedureService } from './procedure-service.ts';
import { Regions } from './regions.ts';
import { Replication } from './replication.ts';
import { exposeRows } from './row-view.ts';
import { RpcQuotas } from './rpc-quotas.ts';
import { ServerLoads } from './server-loads.ts';
import { SnapshotMember } from './snapshot-member.ts';
import { SplitLogWorker } from './split-log-worker.ts';
import { WalSplitter } from './wal-splitter.ts';

export const LOGGER = 'regionserver.HRegionServer';
/** Pause after a failed report to the master. */
const RETRY_MS = 1_000;
/** What real servers took to stop. The master assigns their regions only after that. */
const STOP_MS = 300;
const STOP_WITH_META_MS = 1_300;
/** How much later than here real regions have reopened after the stop of their server. */
const REOPEN_MARGIN_MS = 4_500;

export class HRegionServer {
  readonly server: HBaseServer;
  readonly logs: WalManager;
  readonly replication: Replication;
  readonly regions: Regions;
  private readonly loads: ServerLoads;
  readonly master: NodeTracker;
  private readonly cluster: NodeTracker;
  readonly splitter: WalSplitter;
  readonly snapshots: SnapshotMember;
  readonly barriers: BarrierWatches;
  /** Undefined unless quotas are enabled. */
  readonly quotas: RpcQuotas | undefined;
  /** The active master, parsed again only when its znode changes. */
  private known: { content?: Bytes | undefined; name?: ServerName | undefined } = {};
  /** Identifies the master and the load of the last report, so that an unchanged load is not sent again. */
  private reported = '';
  private isRegistered = false;
  /** Set once the server has registered and created its WAL. */
  isOnline = false;
  /** The registration or report that a master has yet to accept, and the error of the last attempt. */
  masterCall: { master: ServerName; sinceMs: number; error?: JavaException } | undefined;

  constructor(process: DaemonProcess) {
    const { sys } = process;
    const portKey = hbaseKeys['hbase.regionserver.port'];
    this.server = new HBaseServer(process, {
      name: 'regionserver',
      title: 'region server',
      logger: LOGGER,
      portKey,
    });

    const { zk } = this.server;
    this.replication = new Replication(this.server);
    this.logs = new WalManager(this.server, this.replication, () => this.regions.flushedEdits());
    this.regions = new Regions(this.server, this.logs, (transition) =>
      this.reportTransition(transition),
    );
    exposeRows(sys, this.regions);
    exposeFiles(this.server, this.regions, this.logs);
    this.loads = new ServerLoads(this.server, this.regions, this.replication);

    this.splitter = new WalSplitter(this.server);
    this.snapshots = new SnapshotMember(this.server, this.regions);
    this.barriers = new BarrierWatches(zk);
    if (this.server.read('hbase.quota.enabled')) this.quotas = new RpcQuotas(this.server);
    this.master = new NodeTracker('MasterAddressTracker', sys, zk, zk.paths.master);
    this.cluster = new NodeTracker('ClusterStatusTracker', sys, zk, zk.paths.running, () => {
      if (this.isRegistered && !this.isClusterUp) {
        this.server.stop('Cluster is shutting down');
      }
    });
  }

  get isClusterUp(): boolean {
    return this.cluster.content !== undefined;
  }

  async run(): Promise<number> {
    const { sys, log, zk, stopped } = this.server;
    this.serve();
    await this.master.start();
    await this.cluster.start();
    await this.master.blockUntilAvailable(stopped);
    await this.cluster.blockUntilAvailable(stopped);
    if (!this.server.isStopping) await this.joinCluster();
    await this.register();

    const { serverName } = this.server;
    if (!this.server.isStopping) {
      const path = zk.paths.server(serverName);
      const content = regionServerContent(this.server.read('hbase.regionserver.info.port'));
      await zk.create(path, content, true);
      this.server.rememberZnode(path);
      await this.prepareLogs();
      await this.logs.open();

      if (this.server.read('hbase.split.wal.zk.coordinated')) {
        void new SplitLogWorker(this.server, this.splitter).run();
      }

      const session = `sessionid=0x${zk.zk.sessionId.toString(16)}`;
      log.info(
        LOGGER,
        `Serving as ${serverName}, RpcServer on ${sys.host.name}/${sys.host.address}:${this.server.port}, ${session}`,
      );
      this.isOnline = true;
      this.server.hasStarted = true;
      void this.flushOldEdits();

      void this.quotas?.refresh();
      await this.heartbeat();
      log.info(LOGGER, `stopping server ${serverName}`);
      sys.state('stopping');
      await this.closeRegions();
      log.info(LOGGER, `stopping server ${serverName}; all regions closed.`);
      await this.logs.close();
      await zk.delete(path);
    }

    await zk.zk.close();
    log.info(LOGGER, `Exiting; stopping=${serverName}; zookeeper connection closed.`);
    return 0;
  }

  private async closeRegions(): Promise<void> {
    const hasMeta = this.regions.all().some(({ region }) => region.info.tableName === META_TABLE);
    await this.regions.closeAll();
    await this.server.sys.sleep(hasMeta ? STOP_WITH_META_MS : STOP_MS);
  }

  private async joinCluster(): Promise<void> {
    this.replication.ownId = await requireClusterId(this.server);
    const { sys, port } = this.server;
    traceOf(sys).observe('cluster-joined', { cluster: this.replication.ownId, port });
    await this.barriers.start();
  }

  /** Loads what every write depends on: the class of the logs, the peers, and the switch of quotas. */
  private async prepareLogs(): Promise<void> {
    try {
      loadClass(this.server.conf, hbaseKeys['hbase.wal.provider']);
      await this.replication.start();
      await this.quotas?.readSwitch();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.server.log.error(LOGGER, 'Failed init', error);
      this.server.abort('Unhandled: Region server startup failed', error);
    }
  }

  private serve(): void {
    const { sys, port } = this.server;
    const handlers = this.server.read('hbase.regionserver.handler.count');
    const rpc = new RpcServer(sys, { name: sys.host.name, port, handlers });
    rpc.serve(CLIENT_SERVICE, clientService(this));
    rpc.serve(ADMIN_SERVICE, adminService(this));
    rpc.serve<ExecuteProcedures>(EXECUTE_PROCEDURES, procedureService(this));
    rpc.start();
    const infoPort = this.server.read('hbase.regionserver.info.port');
    startInfoServer(this.server, infoPort, regionServerBeans(this.server, this.regions));
  }

  /** Registers with the active master, and retries until one answers. */
  private async register(): Promise<void> {
    const { sys, log, serverName, port, stopped } = this.server;
    const hasOwnName =
      this.server.read('hbase.unsafe.regionserver.hostname') ||
      this.server.read('hbase.unsafe.regionserver.hostname.disable.master.reversedns');
    const ownName = hasOwnName ? { useThisHostnameInstead: sys.host.name } : {};
    while (!this.server.isStopping) {
      const master = this.currentMaster();
      const address = `isa=${sys.host.name}/${sys.host.address}:${port}`;
      const serverStartCode = serverAddress(serverName).startCode;
      log.info(
        LOGGER,
        `reportForDuty to master=${master} with ${address}, startcode=${serverStartCode}`,
      );

      try {
        const serverCurrentTime = sys.clock.wall();
        const params = { ...ownName, port, serverStartCode, serverCurrentTime };
        if (master) {
          this.noteCall(master);
          const { serverName: given } = await this.status(master).regionServerStartup(params);
          this.masterCall = undefined;
          this.takeName(given);
          break;
        }
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        if (isJava(error, 'org.apache.hadoop.hbase.ClockOutOfSyncException')) {
          this.server.abort('Master rejected startup because clock is out of sync', error);
        }
        if (this.masterCall) this.masterCall.error = error;
        log.warn(LOGGER, 'error telling master we are up', error);
      }

      await sys.sleep(RETRY_MS, stopped);
      await this.askForMaster();
    }

    this.isRegistered = true;
  }

  private takeName(given: ServerName): void {
    const { server } = this;
    if (given === server.serverName) return;
    const names = `was=${server.sys.host.name}, but now=${serverAddress(given).host}`;
    server.log.error(LOGGER, `Master passed us a different hostname to use; ${names}`);
    server.serverName = given;
  }

  /**
   * Reports to the master after each interval. The master assigns no region before the first report, so only then is
   * the server ready. Without a master, the server goes on serving while ZooKeeper answers.
   */
  private async heartbeat(): Promise<void> {
    const { sys, stopped } = this.server;
    const intervalMs = this.server.read('hbase.regionserver.msginterval');
    let isReady = false;
    await sys.sleep(intervalMs, stopped);
    while (!this.server.isStopping) {
      // If this report fails, the master may have been lost just after the previous one.
      const previousReportMs = sys.clock.monotonic() - intervalMs;
      if (!(await this.report(intervalMs))) {
        if (previousReportMs - this.regions.reopenedMs < REOPEN_MARGIN_MS)
          sys.caveat(CAVEATS.reopenTime);
        await this.askForMaster();
      }

      if (!isReady) sys.state('online');
      isReady = true;
      await sys.sleep(intervalMs, stopped);
    }
  }

  /** @returns whether a master has taken the report */
  private async report(intervalMs: number): Promise<boolean> {
    const master = this.currentMaster();
    if (!master) return false;

    try {
      const state = `${master} ${this.loads.fingerprint()}`;
      const load = state === this.reported ? null : this.loads.take(intervalMs);
      this.noteCall(master);
      await this.status(master).regionServerReport({ server: this.server.serverName, load });
      this.masterCall = undefined;
      // A nonzero request rate forces a full report next time, so that the master sees the rate drop to 0.
      this.reported = load === null || load.requestsPerSecond === 0 ? state : '';
      return true;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (isJava(error, YOU_ARE_DEAD)) this.server.abort(error.message, error);
      if (this.masterCall) this.masterCall.error = error;
      return false;
    }
  }

  private noteCall(master: ServerName): void {
    if (this.masterCall?.master !== master)
      this.masterCall = { master, sinceMs: this.server.sys.clock.monotonic() };
  }

  /** Reads the master's znode anew. This is how a server that is cut off ends, since it never hears that its session has expired. */
  private async askForMaster(): Promise<void> {
    try {
      await this.master.refresh();
    } catch (error) {
      await this.abortWithoutZooKeeper(javaError(error));
    }
  }

  /** The process outlives its regions, since it tries to delete its znode for as long as it has tried to read. */
  private async abortWithoutZooKeeper(error: JavaException): Promise<never> {
    const { sys, log, zk, serverName } = this.server;
    const why = 'Unexpected exception handling getData';
    this.server.beginAbort(why, error);
    this.server.stop(why);
    sys.state('stopping');
    this.regions.abandonAll();
    await zk.delete(zk.paths.server(serverName)).catch((failure: unknown) => {
      log.warn(LOGGER, 'Failed deleting my ephemeral node', javaError(failure));
    });
    await zk.zk.close();
    return sys.exit(1);
  }

  private reportTransition(transition: RegionTransition): Promise<void> {
    const { serverName: server } = this.server;
    return this.toMaster((master) =>
      master.reportRegionStateTransition({ server, transitions: [transition] }),
    );
  }

  reportDone(procId: number, error?: RemoteError): Promise<void> {
    const { serverName: server } = this.server;
    return this.toMaster((master) =>
      master.reportProcedureDone({ server, procId, ...(error && { error }) }),
    );
  }

  /** Retries a report until a master has accepted it. */
  private async toMaster(
    call: (master: Remote<RegionServerStatusService>) => Promise<void>,
  ): Promise<void> {
    for (;;) {
      const master = this.currentMaster();
      try {
        if (master) return await call(this.status(master));
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        if (isJava(error, YOU_ARE_DEAD)) this.server.abort(error.message, error);
      }
      await this.server.sys.sleep(RETRY_MS);
    }
  }

  private status(master: ServerName) {
    const timeout = hbaseKeys['hbase.rpc.shortoperation.timeout'];
    return this.server.remote<RegionServerStatusService>(
      REGION_SERVER_STATUS_SERVICE,
      master,
      timeout,
    );
  }

  private currentMaster(): ServerName | undefined {
    const { content } = this.master;
    if (content !== this.known.content) {
      this.known = { content, name: content && readMaster(content) };
    }
    return this.known.name;
  }

  /** Periodically rolls an old WAL, archives compacted files, and flushes old or large memstores. */
  private async flushOldEdits(): Promise<void> {
    const { sys, stopped } = this.server;
    const everyMs = this.server.read('hbase.server.thread.wakefrequency');
    while (!this.server.isStopping) {
      await sys.sleep(everyMs, stopped);
      this.regions.noteLargeMemstores();
      await this.logs.rollIfOld();
      for (const online of this.regions.all()) {
        await this.regions.archiveIfDue(online);
        const { memstoreBytes, oldestEditMs = Infinity } = online.region;
        const isOld = sys.clock.monotonic() - oldestEditMs > online.flushAgeMs;
        if (memstoreBytes > online.flushBytes || isOld) await this.regions.flush(online);
      }
    }
  }
}
