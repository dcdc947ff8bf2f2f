/**
 * The thread of a DataNode that serves one NameNode.
 *
 * It retries the handshake and the registration until they succeed. Then it loops: heartbeat,
 * incremental report and full report, each when it is due. A full report needs a lease, which a
 * heartbeat requests. The first full report follows registration, the second comes at a random time to
 * stagger the DataNodes, and later ones come at fixed intervals. Commands run in order on a
 * separate thread. The link ends when the NameNode rejects the DataNode permanently, or when a
 * refresh removes the NameNode.
 */

import { noteDifference } from '../../../core/plugin/internal.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import {
  exceptionOf,
  type HAServiceState,
  JAVA,
  JavaException,
  type NetAddress,
  type Remote,
  resultOrException,
  socketAddressText,
  withJavaIo,
} from '../../hadoop-common/api.ts';
import type { NamespaceInfo } from '../../journalnode/api.ts';
import { noteBlockTokenChange } from '../block-tokens.ts';
import { STALE_REPORT_LEASE } from '../patch-differences.ts';
import {
  DATANODE_PROTOCOL,
  type DatanodeCommand,
  type DatanodeProtocol,
  type DatanodeRegistration,
  type DatanodeStatus,
} from '../protocols/datanode-protocol.ts';
import { Monitor } from '../transfer/monitor.ts';
import { IncrementalBlockReports, type ReplicaChange } from './change-reports.ts';
import type { DataNode } from './datanode.ts';
import { LifelineSender } from './lifeline-sender.ts';
import { DATANODE_LOG } from './log.ts';

const HANDSHAKE_PAUSE_MS = 5_000;
const SHORT_PAUSE_MS = 1_000;
const PERMANENT_REJECTION = /\.(UnregisteredNode|DisallowedDatanode|IncorrectVersion)Exception$/;

/** The members of `BlockPool` that a link uses. */
export interface LinkedPool {
  readonly datanode: DataNode;
  readonly info: NamespaceInfo | undefined;
  readonly links: readonly NameNodeLink[];
  registration(): DatanodeRegistration;
  join(link: NameNodeLink, info: NamespaceInfo & { readonly state: HAServiceState }): Promise<void>;
  onHeartbeatResponse(link: NameNodeLink, state: HAServiceState, txid: number): void;
  onCommand(
    link: NameNodeLink,
    command: Exclude<DatanodeCommand, { action: 'register' }>,
  ): Promise<void>;
  remove(link: NameNodeLink): void;
}

export class NameNodeLink {
  readonly namenode: Remote<DatanodeProtocol>;
  phase: 'CONNECTING' | 'INIT_FAILED' | 'RUNNING' | 'ENDED' = 'CONNECTING';
  registration: DatanodeRegistration | undefined;
  heartbeatDueMs = 0;
  /** The last error since the NameNode accepted a registration or a heartbeat. */
  error: JavaException | undefined;
  private readonly datanode: DataNode;
  private readonly lifeline: LifelineSender | undefined;
  private readonly changes: IncrementalBlockReports;
  private readonly alarm: Monitor;
  private peerState: HAServiceState | undefined;
  /** The next full report. It is sent once it has a lease, or when an administrator forces it. */
  private fullReport: { dueMs: number; isPeriodic: boolean; leaseId: number; isForced?: boolean };
  private fullReportsSent = 0;
  private isStopped = false;
  private readonly lastMs;

  constructor(
    private readonly pool: LinkedPool,
    readonly address: NetAddress,
    lifelineAddress: NetAddress | undefined,
  ) {
    this.datanode = pool.datanode;
    this.datanode.rejections.delete(address.host);

    const { rpc, settings, sys } = pool.datanode;
    const { now } = this;
    this.namenode = rpc.proxy<DatanodeProtocol>(DATANODE_PROTOCOL, address);
    this.lifeline = lifelineAddress && new LifelineSender(pool.datanode, this, lifelineAddress);
    this.changes = new IncrementalBlockReports(sys, settings.incrementalReportMs);
    this.alarm = new Monitor(sys);
    this.fullReport = { dueMs: now, isPeriodic: false, leaseId: 0 };
    this.lastMs = { LastHeartbeat: now, LastHeartbeatResponseTime: now, LastBlockReport: now };
  }

  /** `m1/192.168.0.2:9000` */
  get addressText(): string {
    return socketAddressText(this.datanode.sys, this.address);
  }

  /** The state of the link for JMX. Ages are in seconds. */
  get info(): Readonly<Record<string, string>> {
    const ages = Object.entries(this.lastMs).map(([name, ms]) => [
      name,
      `${Math.floor((this.now - ms) / 1_000)}`,
    ]);
    return {
      ActorState: this.phase,
      NamenodeAddress: `${this.address.host}:${this.address.port}`,
      NamenodeHaState: this.peerState ?? 'Unknown',
      ...Object.fromEntries(ages),
    };
  }

  /** Whether the last heartbeat is still unanswered, although the next one is due. */
  get isOverdue(): boolean {
    const { LastHeartbeat, LastHeartbeatResponseTime } = this.lastMs;
    return LastHeartbeatResponseTime < LastHeartbeat && this.now > this.heartbeatDueMs;
  }

  status(): DatanodeStatus {
    this.datanode.scanners.noteDamageIfDue();

    const { dataset, storage, xceiverCount } = this.datanode;
    const { registration, poolId } = this.sender;
    const reports = dataset.storageReports(poolId);
    return { registration, reports, xceiverCount, failedVolumes: storage.failedVolumes };
  }

  toString(): string {
    return `${this.pool} service to ${this.addressText}`;
  }

  async run(): Promise<void> {
    const { log, settings, sys } = this.datanode;
    this.say(`${this} starting to offer service`);

    while (this.phase !== 'ENDED' && !this.isStopped) {
      const isUp = this.phase === 'RUNNING';
      const error = await exceptionOf(() =>
        withJavaIo(() => (isUp ? this.round() : this.handshake())),
      );
      if (this.isStopped) return;

      if (error) {
        this.error = error;
        this.datanode.publishNameservices();
      }
      if (!error || (isUp && this.isRejection(error))) continue;
      if (isUp) {
        const kind = error.remote ? 'RemoteException' : 'IOException';
        log.warn(DATANODE_LOG, `${kind} in offerService`, error);
        await sys.sleep(Math.min(SHORT_PAUSE_MS, settings.heartbeatMs));
        continue;
      }

      // Retry while another NameNode has accepted this DataNode, or is still being contacted.
      this.phase = 'INIT_FAILED';
      const mayRetry =
        this.pool.info || this.pool.links.some(({ phase }) => phase === 'CONNECTING');
      const text = `Initialization failed for ${this}`;

      if (mayRetry) {
        log.error(DATANODE_LOG, `${text} ${error.message}`);
        await sys.sleep(HANDSHAKE_PAUSE_MS);
      } else {
        log.error(DATANODE_LOG, `${text}. Exiting. `, error);
        this.datanode.rejections.set(this.address.host, error);
        this.phase = 'ENDED';
      }
    }
    this.stop();
  }

  /** Stops the link and removes it from the block pool. Responses to calls in flight are ignored. */
  stop(): void {
    if (this.isStopped) return;
    this.isStopped = true;
    this.lifeline?.stop();
    this.datanode.log.warn(DATANODE_LOG, `Ending block pool service for: ${this}`);
    this.pool.remove(this);
  }

  noteChange(storageId: string, change: ReplicaChange): void {
    this.changes.note(storageId, change);
    const isNews = change.status === 'RECEIVED_BLOCK' && this.until(this.changes.dueMs) <= 0;
    if (isNews) this.alarm.notifyAll();
  }

  triggerBlockReport(incremental: boolean): void {
    const kind = incremental ? 'an incremental' : 'a full';
    this.say(`${this.pool}: scheduling ${kind} block report to namenode: ${this.addressText}.`);
    if (incremental) this.changes.hurry();
    else Object.assign(this.fullReport, { isForced: true, isPeriodic: false });
    this.alarm.notifyAll();
  }

  // --- registration ------------------------------------------------------------------------------

  private async handshake(): Promise<void> {
    await this.pool.join(this, await this.namespace());
    await this.register();
    this.phase = 'RUNNING';
    void this.lifeline?.run();
  }

  private namespace() {
    return this.retryForever(
      () => this.namenode.versionRequest({}),
      HANDSHAKE_PAUSE_MS,
      (_, problem) => this.datanode.log.warn(DATANODE_LOG, problem),
    );
  }

  /** @throws JavaException if the NameNode refuses */
  private async register(): Promise<void> {
    const { log, settings, sys } = this.datanode;
    const registration = this.pool.registration();
    this.say(`${this} beginning handshake with NN`);
    this.registration = await this.retryForever(
      () => this.namenode.registerDatanode({ registration }),
      SHORT_PAUSE_MS,
      (error, problem) => {
        if (error.remote) {
          log.warn(DATANODE_LOG, 'RemoteException in register', error);
          throw error;
        }
        const detail = error.javaClass === JAVA.eof ? ` :${error.message}` : '';
        const isUsual = detail || error.javaClass === JAVA.socketTimeout;
        log.log(isUsual ? 'INFO' : 'WARN', DATANODE_LOG, problem + detail);
      },
    );
    this.error = undefined;
    this.say(`${this} successfully registered with NN`);

    if (this.fullReport.leaseId) noteDifference(sys, STALE_REPORT_LEASE);
    const spreadMs = settings.initialBlockReportMs;
    const dueMs = this.now + (spreadMs > 0 ? sys.random('blockReport').int(0, spreadMs) : 0);
    Object.assign(this.fullReport, { dueMs, isPeriodic: false, leaseId: 0 });
    this.datanode.showState();
  }

  private async retryForever<T>(
    call: () => Promise<T>,
    pauseMs: number,
    complain: (error: JavaException, problem: string) => void,
  ): Promise<T> {
    for (;;) {
      const answer = await resultOrException(call);
      if (this.isStopped) throw ioError('DN shut down before block pool connected');
      if (!(answer instanceof JavaException)) return answer;
      this.error = answer;
      complain(answer, `Problem connecting to server: ${this.addressText}`);
      await this.datanode.sys.sleep(pauseMs);
    }
  }

  // --- rounds ------------------------------------------------------------------------------------

  private async round(): Promise<void> {
    const { changes, fullReport } = this;
    const beats = this.until(this.heartbeatDueMs) <= 0;
    if (beats) await this.heartbeat();
    if (beats || this.until(changes.dueMs) <= 0) await this.sendChanges();
    if (fullReport.isForced) this.say(`Forcing a full block report to ${this.addressText}`);
    if (fullReport.isForced || fullReport.leaseId) await this.sendFullReport();
    const restMs = this.until(Math.min(this.heartbeatDueMs, changes.dueMs));
    if (restMs > 0) await this.alarm.wait(restMs);
  }

  private async heartbeat(): Promise<void> {
    const { datanode, fullReport, lastMs, now } = this;
    lastMs.LastHeartbeat = now;
    this.heartbeatDueMs = now + datanode.settings.heartbeatMs;

    const response = await this.namenode.sendHeartbeat({
      ...this.status(),
      requestFullBlockReportLease: !fullReport.leaseId && fullReport.dueMs <= now,
    });
    if (this.isStopped) return;

    const { state, txid, commands, fullBlockReportLeaseId, rollingUpgrade } = response;
    fullReport.leaseId = fullBlockReportLeaseId || fullReport.leaseId;
    lastMs.LastHeartbeatResponseTime = this.now;
    this.error = undefined;
    this.pool.onHeartbeatResponse(this, state, txid);
    this.peerState = state;

    if (commands.some(({ action }) => action === 'register'))
      noteBlockTokenChange(datanode.sys, datanode.conf, response.hasOptionalBlockTokens ?? false);

    const poolId = this.pool.info?.blockPoolId;
    if (rollingUpgrade && poolId && state === 'active')
      datanode.dataset.trash.signal(poolId, rollingUpgrade, datanode.storage.volumes);
    for (const command of commands) this.execute(command);
  }

  private sendChanges(): Promise<void> {
    const { namenode, sender } = this;
    return this.changes.send((blocks) => namenode.blockReceivedAndDeleted({ ...sender, blocks }));
  }

  private async sendFullReport(): Promise<void> {
    const { counts, dataset, settings, sys } = this.datanode;
    const { fullReport } = this;
    const { leaseId } = fullReport;
    fullReport.isForced = false;
    await this.sendChanges();

    const reports = dataset.report(this.sender.poolId);
    const sentMs = this.now;
    const command = await this.namenode.blockReport({ ...this.sender, reports, leaseId });
    const { now } = this;
    const everyMs = settings.blockReportMs;
    const restMs = fullReport.isPeriodic
      ? everyMs - ((((now - fullReport.dueMs) % everyMs) + everyMs) % everyMs)
      : sys.random('blockReport').int(0, everyMs);
    Object.assign(fullReport, { dueMs: now + restMs, isPeriodic: true, leaseId: 0 });
    this.lastMs.LastBlockReport = now;
    counts.BlockReportsNumOps += 1;

    const blocks = reports.reduce((sum, report) => sum + report.blocks.length, 0);
    const name = command?.action === 'finalize' ? 'FinalizeCommand/5' : 'BlockCommand/2';
    this.say(
      `Successfully sent block report 0x${(++this.fullReportsSent).toString(16)} with lease ID 0x${leaseId.toString(16)} to namenode: ${this.addressText},  containing ${reports.length} storage report(s), of which we sent ${reports.length}. The reports had ${blocks} total blocks and used 1 RPC(s). This took 0 msecs to generate and ${Math.round(now - sentMs)} msecs for RPC and NN processing. Got back ${command ? `one command: ${name}` : 'no commands'}.`,
    );
    if (command) this.execute(command);
  }

  // --- commands ----------------------------------------------------------------------------------

  private execute(command: DatanodeCommand): void {
    const { log, sys } = this.datanode;
    const run = () =>
      command.action === 'register' ? this.registerAgain() : this.pool.onCommand(this, command);
    sys.thread(`Command processor ${this.addressText}`).run(async () => {
      const error = await exceptionOf(() => withJavaIo(run));
      if (!error || this.isRejection(error)) return;
      log.warn(DATANODE_LOG, 'Error processing datanode Command', error);
    });
  }

  /** Handles `DNA_REGISTER`. Drops the incremental reports for a standby, since the next full report covers them. */
  private async registerAgain(): Promise<void> {
    const state = (this.peerState ?? 'unknown').toUpperCase();
    this.say(`DatanodeCommand action : DNA_REGISTER from ${this.addressText} with ${state} state`);
    await this.namespace();
    if (this.peerState === 'standby' || this.peerState === 'observer') this.changes.forget();
    await this.register();
    this.heartbeatDueMs = this.now;
    this.alarm.notifyAll();
  }

  /** Ends the link and returns true if the error is a permanent rejection. */
  private isRejection(error: JavaException): boolean {
    if (!error.remote || !PERMANENT_REJECTION.test(error.javaClass)) return false;
    this.datanode.log.warn(DATANODE_LOG, `${this} is shutting down`, error);
    this.datanode.rejections.set(this.address.host, error);
    this.phase = 'ENDED';
    this.alarm.notifyAll();
    return true;
  }

  private get sender() {
    return { registration: this.registration!, poolId: this.pool.info!.blockPoolId };
  }

  private get now(): number {
    return this.datanode.sys.clock.monotonic();
  }

  /** The time left until `ms`, rounded to microseconds, the resolution of timers. */
  private until(ms: number): number {
    return Math.round((ms - this.now) * 1_000) / 1_000;
  }

  private say(text: string): void {
    this.datanode.log.info(DATANODE_LOG, text);
  }
}
