/**
 * The server of a follower or an observer (`FollowerZooKeeperServer`, `ObserverZooKeeperServer`).
 * It answers reads itself and sends writes to the leader.
 */

import { Exit } from '../exit-codes.ts';
import { addLatency } from '../metrics/latency.ts';
import { mutant } from '../mutants.ts';
import { JuteWriter } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import { encodePacket, PacketType } from '../protocol/quorum-packet.ts';
import type { ConnectedClient } from '../server/connected-client.ts';
import { isWrite } from '../server/prep.ts';
import { Request } from '../server/request.ts';
import { type LearnerReports, ZooKeeperServer } from '../server/server.ts';
import { sessionUpgradeFor } from '../server/session-upgrade.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import type { ObserverMaster } from './observer-master.ts';
import type { PeerContext } from './role.ts';

/** A sync that awaits the leader's reply. `answered` is set if it came from an observer, not a local client. */
interface PendingSync {
  readonly request: Request;
  readonly answered?: () => void;
}

export class LearnerServer extends ZooKeeperServer {
  private readonly pingData = new JuteWriter();
  private readonly forwarded = new JuteWriter();
  /** Proposed but not committed, oldest first. */
  private readonly proposals: Request[] = [];
  private readonly syncs: PendingSync[] = [];
  /** Set on a follower that serves observers. */
  observerMaster: ObserverMaster | undefined;
  /** Unanswered REVALIDATE requests, oldest first. */
  private readonly revalidations: { session: bigint; done(valid: boolean): void }[] = [];
  /** The newest connection of each session that is being revalidated. */
  private readonly resuming = new Map<bigint, ConnectedClient>();

  constructor(
    parts: PeerContext,
    mode: 'follower' | 'observer',
    private readonly send: (packet: Uint8Array) => void,
  ) {
    super(parts, mode, parts.sid);
    this.sampleRequestQueue();
  }

  /** Queues a proposal of the leader until its COMMIT. */
  proposed(entry: TxnLogEntry): void {
    this.proposals.push(Request.fromEntry(entry));
  }

  /** The proposal that the next COMMIT must match. */
  get nextProposal(): TxnLogEntry | undefined {
    return this.proposals[0]?.entry;
  }

  /** Handles COMMIT. Exits the process if the zxid is not that of the oldest pending proposal. */
  committed(zxid: bigint): void {
    if (mutant(this.sys, 'deliver-before-commit') && zxid <= this.db.lastZxid) return;

    const swapped = mutant(this.sys, 'commit-out-of-order') && this.proposals.length > 1;
    const request = swapped ? this.proposals.splice(1, 1)[0] : this.proposals.shift();
    const pendingZxid = request?.entry?.zxid;
    const isExpected = pendingZxid === zxid || mutant(this.sys, 'commit-out-of-order');
    if (request === undefined || !isExpected) {
      const pending = pendingZxid === undefined ? 'none' : `0x${pendingZxid.toString(16)}`;
      const text = `Committing zxid 0x${zxid.toString(16)} but next pending txn ${pending}`;
      this.logger.error('FollowerZooKeeperServer', text);
      this.sys.exit(Exit.unmatchedCommit);
    }

    if (this.mode === 'follower') this.measureCommit(request);
    this.queue.commit(request);
  }

  /** Called when a transaction is logged. Does nothing unless the mutant `deliver-before-commit` is enabled. */
  logged(zxid: bigint): void {
    if (!mutant(this.sys, 'deliver-before-commit')) return;
    if (this.proposals[0]?.entry?.zxid !== zxid) return;
    this.queue.commit(this.proposals.shift() as Request);
  }

  /** Handles INFORM, which gives an observer the proposal and the commit in one packet. */
  informed(entry: TxnLogEntry): void {
    const request = Request.fromEntry(entry);
    this.measureCommit(request);
    this.queue.commit(request);
  }

  private measureCommit({ header }: Request): void {
    if (header) addLatency(this.metrics.commit_propagation_latency, this.sys, header.time);
  }

  /** Handles SYNC, the leader's reply to a sync request, which arrives in order with the commits. */
  synced(): void {
    const sync = this.syncs.shift();
    if (sync?.answered !== undefined) sync.answered();
    else if (sync !== undefined) this.queue.commit(sync.request);
  }

  /** Handles REVALIDATE, the leader's verdict on a session that moved to this server or to one of its observers. */
  revalidated(session: bigint, valid: boolean): void {
    const at = this.revalidations.findIndex((request) => request.session === session);
    if (at >= 0) this.revalidations.splice(at, 1)[0]?.done(valid);
  }

  /** Handles PING by replying with the sessions that were active since the last reply. */
  pinged(zxid: bigint): void {
    const touched = this.sessions.takeUnreported();
    const data = this.pingData;
    for (const [session, timeoutMs] of touched) {
      data.long(session);
      data.int(timeoutMs);
    }
    this.send(encodePacket(PacketType.ping, zxid, data.take()));
  }

  override stop(): void {
    this.observerMaster?.stop();
    super.stop();
  }

  /** Queues a client's request, and forwards it to the leader if it is a write or a sync. */
  protected accept(request: Request): void {
    const upgrade = sessionUpgradeFor(request, this.sessions, this.config);
    if (upgrade !== undefined) this.enqueue(upgrade);
    this.enqueue(request);
  }

  private enqueue(request: Request): void {
    const isSync = request.type === Op.sync;
    this.sampleRequestQueue();
    if (isSync && mutant(this.sys, 'sync-at-once')) return this.finish(request);
    if (isSync) this.syncs.push({ request });
    this.queue.enqueue(request);
    if (request.isLocal) return;
    if (isWrite(request.type) || isSync) this.forward(request);
  }

  override connectionClosed(connection: ConnectedClient): void {
    super.connectionClosed(connection);
    if (!mutant(this.sys, 'follower-ends-session')) return;
    this.forward(new Request(connection.session, 0, Op.closeSession));
  }

  protected revalidate(connection: ConnectedClient): void {
    const { session, timeoutMs } = connection;
    if (this.sessions.scopeOf(session) === 'local') {
      return this.sessionReady(connection, this.sessions.touch(session, timeoutMs), false);
    }
    this.resuming.set(session, connection);
    this.requestRevalidation(session, timeoutMs, (valid) => {
      const newest = this.resuming.get(session);
      this.resuming.delete(session);
      if (newest !== undefined) this.sessionReady(newest, valid, false);
    });
  }

  /** Sends REVALIDATE to ask the leader whether a session is alive, for a client of this server or of an observer. */
  requestRevalidation(session: bigint, timeoutMs: number, done: (valid: boolean) => void): void {
    this.revalidations.push({ session, done });
    const question = new JuteWriter(12);
    question.long(session);
    question.int(timeoutMs);
    this.send(encodePacket(PacketType.revalidate, -1n, question.finish()));
  }

  /** Forwards a write of an observer's client to the leader. */
  forwardFromObserver(request: Request): void {
    this.sampleRequestQueue();
    if (isWrite(request.type)) this.forward(request);
  }

  /** Forwards a sync of an observer's client. `answered` runs when the leader replies. */
  syncFor(request: Request, answered: () => void): void {
    this.sampleRequestQueue();
    this.syncs.push({ request, answered });
    this.forward(request);
  }

  override get learners(): LearnerReports | undefined {
    return this.observerMaster;
  }

  /** Records the size of the learner's request queue, which is always 0 in the simulation. */
  private sampleRequestQueue(): void {
    this.metrics.learner_request_processor_queue_size.add(0);
  }

  private forward(request: Request): void {
    const data = this.forwarded;
    data.clear();
    data.long(request.session);
    data.int(request.cxid);
    data.int(request.type);
    data.raw(request.body);
    // Send no auth ids with a createSession, since the client has not authenticated yet.
    const ids = request.type === Op.createSession ? null : request.ids;
    this.send(encodePacket(PacketType.request, -1n, data.written(), ids));
  }
}
