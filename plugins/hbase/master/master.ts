/** `HMaster`: waits to become active, then takes the cluster over in the order of HBase 2.5. */

import type { Timer } from '../../../core/plugin/index.ts';
import { javaDate } from '../../../core/stdlib/java/index.ts';
import {
  checkNumbers,
  type DaemonProcess,
  exceptionOf,
  JAVA,
  JavaException,
  loadClass,
} from '../../hadoop-common/api.ts';
import { zooKeeperPeers } from '../../zookeeper/api.ts';
import { CAVEATS } from '../caveats.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { hasHBaseBug } from '../history/bugs.ts';
import type { Bytes } from '../protocols/bytes.ts';
import { readMetaLocation } from '../protocols/messages.ts';
import { META_REGION, META_TABLE, SYSTEM_NAMESPACE } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { TableDescriptor } from '../protocols/tables.ts';
import { HBaseServer } from '../server/hbase-server.ts';
import { javaError, remoteError } from '../server/remote-error.ts';
import { traceOf } from '../trace.ts';
import { BARRIERS, ensureBarrier } from '../zookeeper/barrier-folders.ts';
import { requireClusterId } from '../zookeeper/cluster-id.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import { encodeTextZnode } from '../zookeeper/znode-contents.ts';
import { AssignmentManager } from './assignment/assignment-manager.ts';
import type { RegionNode } from './assignment/region-states.ts';
import { Balancer } from './balancer.ts';
import { CatalogJanitor } from './catalog-janitor.ts';
import { abortBeforeClusterIsUp } from './early-abort.ts';
import type { Term } from './election.ts';
import { winElection } from './election.ts';
import { createLayout } from './first-start.ts';
import { followLiveServers } from './live-servers.ts';
import { MasterStore } from './master-store.ts';
import { Namespaces } from './namespaces.ts';
import { isRunning, ProcedureExecutor } from './procedure-executor.ts';
import { regionTransition } from './procedures/transit-region.ts';
import { Quotas } from './quotas.ts';
import { ReplicationPeers } from './replication-peers.ts';
import { ServerManager } from './server-manager.ts';
import { SnapshotManager } from './snapshots/snapshot-manager.ts';
import { SplitLogManager } from './split-log-manager.ts';
import { SplitWorkers } from './split-workers.ts';
import { watchStart } from './start-monitor.ts';
import { Switches } from './switches.ts';
import { NAMESPACE_DESCRIPTOR, NAMESPACE_TABLE } from './system-tables.ts';
import { Tables } from './tables.ts';

export const MASTER_LOG = 'master.HMaster';

/** `hbase.master.namespace.init.timeout` */
const NAMESPACE_WAIT_MS = 300_000;

export class HMaster {
  readonly server: HBaseServer;
  readonly servers: ServerManager;
  readonly assignment: AssignmentManager;
  readonly tables: Tables;
  readonly namespaces: Namespaces;
  readonly executor: ProcedureExecutor;
  readonly snapshots: SnapshotManager;
  readonly peers: ReplicationPeers;
  readonly quotas: Quotas;
  readonly splitWorkers: SplitWorkers;
  readonly splitLogManager: SplitLogManager;
  readonly balancer: Balancer;
  readonly janitor: CatalogJanitor;
  readonly switches: Switches;
  isMetaLoaded = false;
  /** Settles when `hbase:meta` has been read. */
  readonly metaLoaded: Promise<void>;
  clusterId = '';
  /** Wall-clock times at which this master became active and finished initializing; 0 until then. */
  times = { active: 0, initialized: 0 };
  /** Whether the master answers RegionServers. Clients must also wait for {@link isInitialized}. */
  isServing = false;
  isInitialized = false;
  /** The system region that the initialization is trying to read. */
  awaitedRegion: RegionNode | undefined;
  readonly store: MasterStore;

  /** When this master found `/hbase/running` missing. Undefined once it has found or created that znode. */
  private clusterDownSinceMs: number | undefined;
  private resolveMetaLoaded = (): void => {};

  constructor(process: DaemonProcess) {
    const portKey = hbaseKeys['hbase.master.port'];
    this.server = new HBaseServer(process, {
      name: 'master',
      title: 'master',
      logger: MASTER_LOG,
      portKey,
    });
    const { server } = this;
    const { sys } = server;

    this.store = new MasterStore(server);
    this.servers = new ServerManager(server, this.store, (name) => void this.recover(name));
    this.assignment = new AssignmentManager(server, this.store, this.servers);
    this.tables = new Tables(server, this.assignment.meta);
    this.namespaces = new Namespaces(server);
    this.executor = new ProcedureExecutor(this, this.store);
    this.snapshots = new SnapshotManager(this);
    this.peers = new ReplicationPeers(server, this.servers);
    this.quotas = new Quotas(this);
    const limit = server.read('hbase.regionserver.wal.max.splitters');
    this.splitWorkers = new SplitWorkers(sys, this.servers, limit);
    this.splitLogManager = new SplitLogManager(server, this.servers);
    this.switches = new Switches(server);
    this.balancer = new Balancer(this);
    this.janitor = new CatalogJanitor(this);
    this.metaLoaded = sys.promise((resolve) => {
      this.resolveMetaLoaded = resolve;
    });
  }

  /** Resolves when this master has stopped. */
  async run(): Promise<void> {
    const { server } = this;
    await server.zk.createBaseNodes();
    const group = server.conf.read(hbaseKeys['zookeeper.znode.parent']).trim();
    const peers = zooKeeperPeers(quorumOf(server.conf));
    const ensemble = peers.map(({ host, port }) => `${host}:${port}`).toSorted();
    server.sys.publish({ group, peers, election: `${ensemble.join()}${group}` });
    // A master is a RegionServer too. That part looks for the id before an active master can write it.
    if (await server.zk.exists(server.zk.paths.running)) await requireClusterId(server);
    else this.clusterDownSinceMs = server.sys.clock.monotonic();
    server.sys.state('backup');
    const term = await winElection(server);
    if (term) await this.serve(term);
    await server.zk.zk.close();
  }

  private async serve({ deposed }: Term): Promise<void> {
    const { server } = this;
    let hasZnode = true;
    void deposed.then(async () => {
      hasZnode = false;
      if (!server.isStopping) server.sys.caveat(CAVEATS.deposedMaster);
      // Losing the znode does not stop the master. Poll until the next master has fenced its WAL, then abort.
      while (!server.isStopping) {
        await server.sys.sleep(server.read('hbase.server.thread.wakefrequency'));
        await this.store.abortIfFenced().catch(remoteError);
      }
    });

    server.sys.state('initializing');
    await Promise.race([this.finishInitialization(), server.stopped]).catch((error: unknown) => {
      const why = javaError(error);
      server.log.error(MASTER_LOG, 'Failed to become active master', why);

      const reason = 'Unhandled exception. Starting shutdown.';
      if (this.clusterDownSinceMs === undefined) return server.abort(reason, why);
      server.beginAbort(reason, why);
      return abortBeforeClusterIsUp(server, this.clusterDownSinceMs, hasZnode);
    });
    await server.stopped;
    await this.store.close();
    if (hasZnode) await server.zk.delete(server.zk.paths.master);
  }

  /** Takes the cluster over: storage layout, procedures, servers, `hbase:meta`, then the other regions. */
  private async finishInitialization(): Promise<void> {
    const { server, executor, store, assignment, servers } = this;
    const { sys, zk, log, serverName } = server;
    const startedMs = sys.clock.monotonic();
    traceOf(sys).observe('master-elected', { master: serverName });
    this.times = { active: sys.clock.wall(), initialized: 0 };
    checkNumbers(server, { keys: /^hbase\.(master|balancer|assignment|procedure|snapshot)\./ });
    this.clusterId = await createLayout(server);
    await this.snapshots.checkAtStart();
    loadClass(server.conf, hbaseKeys['hbase.wal.provider']);
    await store.open();
    const isNewStore = !store.meta;
    if (isNewStore) await this.adoptMetaLocation();
    await executor.recover();
    this.restoreMetaLocation();
    this.restoreRecoveries();
    await Promise.all([this.switches.start(), this.peers.load(), servers.draining.load()]);
    // Load the descriptors first: a crash procedure may start at once, and needs them to open regions.
    await this.tables.load();
    this.isServing = true;
    await followLiveServers(server, servers, [...store.servers]);
    await servers.draining.watch();
    if (server.read('hbase.split.wal.zk.coordinated')) await this.splitLogManager.start();
    await zk.create(zk.paths.running, encodeTextZnode(javaDate(sys.clock.wall())));
    this.clusterDownSinceMs = undefined;
    await zk.exists(zk.paths.running);
    for (const barrier of BARRIERS) await ensureBarrier(zk, barrier);
    const endWatch = watchStart(server);

    executor.resume(false);
    const isMetaKnown = store.meta !== undefined;
    if (!isMetaKnown) await this.createMeta();
    log.info(MASTER_LOG, 'Wait for region servers to report in');
    await servers.waitForServers();
    await this.awaitRegion(assignment.metaRegion, assignment.load(this.tables));
    if (isNewStore && isMetaKnown) await this.checkMetaFolder();
    this.isMetaLoaded = true;
    this.resolveMetaLoaded();
    await this.tables.setState(META_TABLE, 'ENABLED');
    for (const [table, state] of this.tables.states) await this.tables.mirror(table, state);
    executor.resume(true);
    await this.assignOrphans();
    await this.openNamespaces();
    await this.quotas.start(async (table) => executor.result(await this.create(table, [])));
    this.isInitialized = true;
    server.hasStarted = true;
    endWatch();
    this.times = { ...this.times, initialized: sys.clock.wall() };
    const seconds = ((sys.clock.monotonic() - startedMs) / 1_000).toFixed(3);
    log.info(MASTER_LOG, `Master has completed initialization ${seconds}sec`);
    sys.state('active', store.lastId);
    traceOf(sys).observe('master-active', { master: serverName });
    void server.every(server.read('hbase.balancer.period'), () => this.balancer.balance());
    this.janitor.run();
  }

  /** Creates `hbase:meta`, or waits for the attempt that an earlier master began. */
  private async createMeta(): Promise<void> {
    const { executor, store } = this;
    const type = 'InitMetaProcedure';
    const begun = [...store.procedures.values()].filter(isRunning).find((one) => one.type === type);
    const id = begun?.id ?? (await executor.submit({ type, data: {} }));
    const failure = await exceptionOf(() => executor.result(id));
    if (failure) throw new JavaException(JAVA.io, 'Failed to initialize meta table');
  }

  /** Takes the location of `hbase:meta` from ZooKeeper, for a master whose store does not have it. */
  private async adoptMetaLocation(): Promise<void> {
    const { zk } = this.server;
    const server = readMetaLocation((await zk.read(zk.paths.metaServer)) ?? '');
    if (server === undefined) return;
    await this.store.update({ meta: { state: 'OPEN', server, openSeqNum: -1 } });
  }

  /** Fails if `hbase:meta` is online but not in this master's `hbase.rootdir`. */
  private async checkMetaFolder(): Promise<void> {
    const { fs } = this.server;
    if (await fs.exists(fs.layout.region(META_REGION))) return;
    const text =
      'Cannot invoke "org.apache.hadoop.hbase.client.TableDescriptor.getColumnFamily(byte[])" because "metaDescriptor" is null';
    throw new JavaException('java.lang.NullPointerException', text);
  }

  /** Waits for `reading`, and logs at growing intervals that the region is not online. */
  private async awaitRegion(region: RegionNode, reading: Promise<void>): Promise<void> {
    const { log, sys } = this.server;
    let timer: Timer;
    const warnAfter = (ms: number): void => {
      timer = sys.timer(ms, () => {
        const { info, state, server = null } = region;
        const isRecovering = [...this.store.procedures.values()].some(
          ({ type }) => type === 'ServerCrashProcedure',
        );
        log.warn(
          MASTER_LOG,
          `${info.regionName} is NOT online; state={${info.encodedName} state=${state}, server=${server}}; ServerCrashProcedures=${isRecovering}. Master startup cannot progress, in holding-pattern until region onlined.`,
        );
        warnAfter(Math.min(2 * ms, 60_000));
      });
    };

    warnAfter(1_000);
    this.awaitedRegion = region;
    await reading.finally(() => timer.cancel());
    this.awaitedRegion = undefined;
  }

  /** Notes which servers an earlier master was recovering, and which were splitting their WALs. */
  private restoreRecoveries(): void {
    for (const { type, data } of [...this.store.procedures.values()].filter(isRunning)) {
      if (type === 'ServerCrashProcedure') this.servers.resumeRecovery(String(data.server));
      if (type === 'SplitWALProcedure' && data.worker)
        this.splitWorkers.occupy(String(data.worker));
    }
  }

  private restoreMetaLocation(): void {
    const { metaRegion, states } = this.assignment;
    const { meta } = this.store;
    if (!meta) return;
    states.place(metaRegion, meta.server);
    metaRegion.state = meta.state;
    metaRegion.openSeqNum = meta.openSeqNum;
    if (meta.server !== undefined) void this.assignment.publishMeta(meta.server, meta.state);
  }

  /** Assigns the regions of enabled tables that have neither a live server nor a procedure. */
  private async assignOrphans(): Promise<void> {
    const { assignment, tables, servers, executor } = this;
    const lost = assignment.states.all().filter((node) => {
      const isEnabled = tables.states.get(node.info.tableName) === 'ENABLED';
      const isMoving = node.procedure !== undefined || executor.isBusy(node.info);
      const isReplaced = node.info.split && !hasHBaseBug(this.server.sys, 'HBASE-23187');
      if (!isEnabled || isMoving || isReplaced) return false;
      if (node.server === undefined) return true;
      return (
        servers.isGone(node.server) && !(node.state === 'OPEN' && servers.isUnknown(node.server))
      );
    });
    await Promise.all(lost.map((node) => executor.submit(regionTransition(node, 'ASSIGN'))));
  }

  private async openNamespaces(): Promise<void> {
    const { executor, namespaces, assignment, server } = this;
    if (!this.tables.descriptors.has(NAMESPACE_TABLE)) {
      const text = 'Namespace table not found. Creating...';
      server.log.info('master.TableNamespaceManager', text);
      await executor.result(await this.create(NAMESPACE_DESCRIPTOR, []));
    }

    const [region] = assignment.states.ofTable(NAMESPACE_TABLE);
    if (!region) {
      await server.sys.sleep(NAMESPACE_WAIT_MS);
      throw new JavaException(
        JAVA.io,
        `Timedout ${NAMESPACE_WAIT_MS}ms waiting for namespace table to be assigned and enabled`,
      );
    }

    await this.awaitRegion(region, namespaces.load(region));
    for (const name of ['default', SYSTEM_NAMESPACE]) {
      if (namespaces.all.has(name)) continue;
      const data = { descriptor: { name, configuration: {} } };
      await executor.result(await executor.submit({ type: 'CreateNamespaceProcedure', data }));
    }
  }

  create(descriptor: TableDescriptor, splitKeys: readonly Bytes[]): Promise<number> {
    const data = { table: descriptor.tableName, descriptor, splitKeys };
    return this.executor.submit({ type: 'CreateTableProcedure', data });
  }

  /** Aborts the master if `error` came from HDFS and HDFS is unavailable, since all recovery depends on HDFS. */
  async checkFileSystem(error: JavaException): Promise<void> {
    if (HDFS_EXCEPTIONS.test(error.javaClass) && !(await this.server.fs.isAvailable()))
      this.server.abort('Shutting down HBase cluster: file system not available', error);
  }

  private async recover(server: ServerName): Promise<void> {
    const { metaRegion, tasks } = this.assignment;
    tasks.serverDied(server, ['split']);
    const carriedMeta = metaRegion.server === server;
    const data = { server, carriedMeta };
    const id = await this.executor.submit({ type: 'ServerCrashProcedure', data });
    void this.store.update({ expired: server });
    const text = `Scheduled ServerCrashProcedure pid=${id} for ${server} (carryingMeta=${carriedMeta})`;
    this.server.log.info('assignment.AssignmentManager', text);
  }
}

const HDFS_EXCEPTIONS = /^(java\.(io|net)|org\.apache\.hadoop\.(hdfs|ipc|net))\./;
