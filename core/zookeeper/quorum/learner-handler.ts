/**
 * The connection of a leader to a learner (`LearnerHandler`), or of a follower to an observer. It
 * closes when the learner is silent, or acknowledges no proposal, for syncLimit.
 */

import type { Connection } from '../../simulator/host/system.ts';
import {
  encode,
  encodeUtf8,
  JuteError,
  JuteReader,
  JuteWriter,
  NO_BYTES,
} from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import {
  encodePacket,
  LearnerInfo,
  PacketType,
  QUORUM_PROTOCOL_VERSION,
  type QuorumPacket,
  QuorumPacketReader,
  SNAPSHOT_SIGNATURE,
} from '../protocol/quorum-packet.ts';
import { int } from '../protocol/record.ts';
import { Request } from '../server/request.ts';
import { writeSnapshotBody } from '../storage/snapshot.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import type { LearnerMaster } from './learner-master.ts';
import { ReadTimeout } from './read-timeout.ts';
import type { PeerContext, QuorumTimeLimit } from './role.ts';
import type { SyncPlan } from './sync-plan.ts';

type Phase = 'info' | 'epoch' | 'ack-epoch' | 'ack-new-leader' | 'broadcast';

/** The queue time is sampled once per this many packets. */
const PACKET_SAMPLE_INTERVAL = 1_000;

export class LearnerHandler {
  sid = -1;
  isObserver = false;
  /** The last zxid that the learner has logged, from ACKEPOCH. */
  lastZxid = 0n;
  /** True from the start of synchronization: proposals and commits are forwarded. */
  isForwarding = false;
  /** Packet counts. `requests` counts the received packets that carry a client request. */
  private stats = { received: 0, sent: 0, requests: 0 };
  private readonly establishedMs: number;
  private readonly reader: QuorumPacketReader;
  private readonly deadline: ReadTimeout;
  /**
   * Unacknowledged proposals. Only the oldest is checked against syncLimit; once it is acknowledged, the newest
   * is checked instead. A learner may therefore lag as long as it makes progress.
   */
  private unacked: { readonly zxid: bigint; readonly sentMs: number }[] = [];
  private phase: Phase = 'info';
  /** How the learner is being synchronized. Undefined before that starts and after NEWLEADER is acknowledged. */
  private syncKind: 'snap' | 'diff' | undefined;
  private queued = 0;
  private closed = false;

  constructor(
    private readonly master: LearnerMaster<LearnerHandler>,
    private readonly parts: PeerContext,
    private readonly tcp: Connection,
    limit: QuorumTimeLimit,
    public aliveUntilTick: number,
  ) {
    const { sys } = parts;
    this.establishedMs = Math.floor(sys.clock.wall());
    this.reader = new QuorumPacketReader(
      (packet) => this.onPacket(packet),
      parts.config.maxFieldBytes,
    );

    this.deadline = new ReadTimeout(sys, () => this.close());
    this.deadline.set(limit, tcp);
    tcp.onData = (bytes) => {
      this.deadline.reset();
      this.onData(bytes);
    };
    tcp.onEnd = () => this.close();
    tcp.onError = () => this.close();
  }

  /** Returns this learner's entry in the response to the admin server's `observers` command. */
  info(): object {
    const { address, port } = this.tcp.remote;
    return {
      remote_socket_address: `/${address}:${port}`,
      sid: this.sid,
      established: this.establishedMs,
      queued_packets: 0,
      queued_packets_size: 0,
      packets_received: this.stats.received,
      packets_sent: this.stats.sent,
      requests: this.stats.requests,
      last_zxid: this.lastZxid,
    };
  }

  resetStats(): void {
    this.stats = { received: 0, sent: 0, requests: 0 };
  }

  send(bytes: Uint8Array): void {
    if (!this.closed) this.sampleQueue();
    this.write(bytes);
  }

  /** Records the packet queue metrics. The simulation sends packets at once, so the queue is always empty. */
  private sampleQueue(): void {
    const { metrics } = this.parts;
    const size = metrics.learner_handler_qp_size.of(`${this.sid}`);
    size.add(0);
    if (this.queued++ % PACKET_SAMPLE_INTERVAL !== 0) return;
    size.add(0);
    metrics.learner_handler_qp_time_ms.of(`${this.sid}`).add(0);
  }

  /** Like {@link send}, but not counted in the queue metrics. */
  private write(bytes: Uint8Array): void {
    if (this.closed) return;
    this.stats.sent++;
    this.tcp.write(bytes);
  }

  sendProposal(zxid: bigint, packet: Uint8Array): void {
    if (this.syncKind === undefined)
      this.unacked.push({ zxid, sentMs: this.parts.sys.clock.monotonic() });
    this.send(packet);
  }

  /** Sends LEADERINFO with the new epoch. Called once a quorum has joined. */
  proposeEpoch(epoch: number): void {
    if (this.closed) return;
    this.phase = 'ack-epoch';
    const version = encode(int, QUORUM_PROTOCOL_VERSION);
    this.write(encodePacket(PacketType.leaderInfo, BigInt(epoch) << 32n, version));
  }

  /** Sends the DIFF, TRUNC or SNAP that `plan` describes, then the uncommitted proposals, then NEWLEADER. */
  synchronise(plan: SyncPlan, outstanding: Iterable<TxnLogEntry>, epochZxid: bigint): void {
    const { metrics, syncsInFlight, membership } = this.parts;
    const kind = plan.method === 'SNAP' ? 'snap' : 'diff';
    this.syncKind = kind;
    metrics[`${kind}_count`].add();
    metrics[`inflight_${kind}_count`].add(++syncsInFlight[kind]);

    if (plan.method === 'SNAP') this.sendSnapshot(plan.zxid);
    else {
      const type = plan.method === 'DIFF' ? PacketType.diff : PacketType.trunc;
      this.send(encodePacket(type, plan.zxid));
    }

    for (const entry of plan.entries) {
      this.send(encodePacket(PacketType.proposal, entry.zxid, entry.bytes));
      this.send(encodePacket(PacketType.commit, entry.zxid));
    }

    for (const entry of outstanding) {
      this.send(encodePacket(PacketType.proposal, entry.zxid, entry.bytes));
    }

    this.send(encodePacket(PacketType.newLeader, epochZxid, encodeUtf8(membership.lastSeen.text)));
    this.phase = 'ack-new-leader';
  }

  /** Sends UPTODATE, which lets the learner serve clients. */
  upToDate(): void {
    if (this.phase !== 'ack-new-leader') return;
    this.phase = 'broadcast';
    this.deadline.set(this.master.syncReadLimit, this.tcp);
    this.send(encodePacket(PacketType.upToDate, -1n));
  }

  /** Sends the leader's heartbeat, and checks whether the learner's acknowledgement is overdue. */
  ping(lastProposed: bigint): void {
    if (this.phase !== 'ack-new-leader' && this.phase !== 'broadcast') return;
    const [timed] = this.unacked;
    if (timed && this.parts.sys.clock.monotonic() - timed.sentMs >= this.master.syncReadLimit.ms) {
      this.warn('Closing connection to peer due to transaction timeout.');
      return this.close();
    }
    this.send(encodePacket(PacketType.ping, lastProposed));
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.deadline.stop();
    this.reader.end();
    this.tcp.close();
    this.parts.metrics.socket_closing_time.add(0);
    if (this.syncKind !== undefined) this.parts.syncsInFlight[this.syncKind]--;
    this.master.handlerClosed(this);
  }

  private warn(message: string): void {
    this.parts.logger.warn('LearnerHandler', message);
  }

  private sendSnapshot(zxid: bigint): void {
    this.write(encodePacket(PacketType.snap, zxid));
    const body = new JuteWriter(8192);
    writeSnapshotBody(body, this.parts.db);
    body.string(SNAPSHOT_SIGNATURE);
    this.write(body.finish());
  }

  private onData(bytes: Uint8Array): void {
    try {
      this.reader.push(bytes);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      const cause = `java.io.IOException: ${error.message}`;
      this.parts.logger.error('LearnerHandler', 'Unexpected exception in LearnerHandler: ', cause);
      this.close();
    }
  }

  private onPacket(packet: QuorumPacket): void {
    this.stats.received++;
    if (this.closed) return;

    this.aliveUntilTick = this.master.nextAckDeadline;
    switch (this.phase) {
      case 'info':
        return this.onLearnerInfo(packet);
      case 'ack-epoch':
        return this.ackEpoch(packet);
      case 'ack-new-leader':
      case 'broadcast':
        return this.fromSyncedLearner(packet);
      default:
        return this.close();
    }
  }

  private onLearnerInfo(packet: QuorumPacket): void {
    const { type, zxid, data } = packet;
    if ((type !== PacketType.followerInfo && type !== PacketType.observerInfo) || data === null) {
      return this.close();
    }

    const info = LearnerInfo.read(new JuteReader(data));
    this.sid = Number(info.sid);

    if (info.configVersion > this.parts.membership.current.version) {
      this.warn('Follower is ahead of the leader (has a later activated configuration)');
      return this.close();
    }
    if (this.master.isForObserversOnly && type !== PacketType.observerInfo) {
      this.warn(`Non observer attempting to connect to ObserverMaster. type = ${type}`);
      return this.close();
    }

    this.isObserver = type === PacketType.observerInfo;
    this.phase = 'epoch';
    this.master.joined(this, Number(zxid >> 32n));
  }

  private ackEpoch(packet: QuorumPacket): void {
    if (packet.type !== PacketType.ackEpoch || packet.data === null) return this.close();
    const currentEpoch = new JuteReader(packet.data).int();
    this.lastZxid = packet.zxid;
    this.master.epochAcked(this, { currentEpoch, lastZxid: packet.zxid });
  }

  private fromSyncedLearner(packet: QuorumPacket): void {
    switch (packet.type) {
      case PacketType.ack:
        return this.ack(packet.zxid);
      case PacketType.ping:
        return this.onPing(packet.data ?? NO_BYTES);
      case PacketType.revalidate:
        return this.revalidate(packet.data ?? NO_BYTES);
      case PacketType.request:
        this.stats.requests++;
        return this.request(packet);
    }
  }

  private ack(zxid: bigint): void {
    const kind = this.syncKind;
    if (kind !== undefined) {
      // Stop the read time-out: the learner has nothing to send while the leader waits for a quorum.
      this.deadline.stop();
      this.parts.metrics[`inflight_${kind}_count`].add(--this.parts.syncsInFlight[kind]);
      this.syncKind = undefined;
      return this.master.newLeaderAcked(this, zxid);
    }
    if (zxid === this.unacked[0]?.zxid) this.unacked = this.unacked.slice(1).slice(-1);
    this.master.acked(this, zxid);
  }

  private onPing(data: Uint8Array): void {
    const input = new JuteReader(data);
    while (input.remaining > 0) this.master.touch(input.long(), input.int());
  }

  private revalidate(data: Uint8Array): void {
    this.parts.metrics.revalidate_count.add();
    const input = new JuteReader(data);
    const session = input.long();
    this.master.revalidate(session, input.int(), this);
  }

  /** Replies to REVALIDATE with whether the session is alive. */
  revalidated(session: bigint, valid: boolean): void {
    const answer = new JuteWriter(9);
    answer.long(session);
    answer.bool(valid);
    this.send(encodePacket(PacketType.revalidate, -1n, answer.finish()));
  }

  /** Replies to a sync, after all earlier commits have been sent. */
  synced(): void {
    this.send(encodePacket(PacketType.sync, 0n));
  }

  private request(packet: QuorumPacket): void {
    const input = new JuteReader(packet.data ?? NO_BYTES);
    const session = input.long();
    const cxid = input.int();
    const type = input.int();
    const request = new Request(session, cxid, type, input.rest(), packet.authInfo ?? []);
    request.owner = this;
    if (type === Op.sync) this.master.sync(request, this);
    else this.master.requested(request);
  }
}
