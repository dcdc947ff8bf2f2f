/**
 * The follower and observer roles (learners), and their side of Zab's synchronization. `leader.ts` has the other side.
 *
 * After an election the servers' logs differ: some lack committed transactions, and some end with proposals that were
 * never committed. The leader serves only once a quorum has its history on disk (`countNewLeaderAck` in `leader.ts`).
 *
 * The handshake starts with a promise. The leader proposes an epoch above any that a quorum has accepted. `leaderInfo`
 * stores it as acceptedEpoch before replying, and rejects lower epochs, so that an older leader cannot regain a quorum.
 * If the learner had already accepted this epoch, it replies with -1, which the leader does not count. Otherwise two
 * leaders could win the same epoch, and give the same zxid to different transactions.
 *
 * The leader then sends a DIFF, TRUNC or SNAP (`sync-plan.ts`). Suppose that its log ends at 2:2 (epoch:counter). A
 * learner at 2:1 is sent 2:2. A learner at 2:7 must truncate its log to 2:2 (`history-sync.ts`). Sending only what is
 * missing would leave that learner with five transactions that the ensemble never committed.
 *
 * NEWLEADER marks the end of the history. `newLeader` and `acceptLeader` then sync the log to disk, store currentEpoch
 * and acknowledge, in that order. Elections compare currentEpoch before the zxid, so a learner that stored the epoch
 * first and then lost power could beat a server with a complete log, and committed transactions would be lost.
 * ZooKeeper before 3.8.5 and 3.9.2 stores the epoch first (ZOOKEEPER-4643); this implementation deliberately differs.
 *
 * `ProposalLogger` holds back the acks for proposals until NEWLEADER is acknowledged, because the leader takes a
 * learner's first ACK for the reply to NEWLEADER. `blocking` buffers packets during each disk operation, so that no
 * step overtakes the one before it. Clients are admitted only at UPTODATE (`upToDate`): until then, the history may not
 * be on a quorum, and a client could read data that the next leader discards.
 */

import type { Condition } from '../../simulator/host/conditions.ts';
import { type Connection, SystemError } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { addLatency, readPreparedTimeMs } from '../metrics/latency.ts';
import { mutant } from '../mutants.ts';
import { encode, JuteError, JuteReader, NO_BYTES } from '../protocol/jute.ts';
import {
  encodePacket,
  LearnerInfo,
  PacketType,
  QUORUM_PROTOCOL_VERSION,
  type QuorumPacket,
  QuorumPacketReader,
} from '../protocol/quorum-packet.ts';
import { int } from '../protocol/record.ts';
import { readEntryZxid, readTxnEntry } from '../protocol/txn.ts';
import { javaError } from '../server/logger.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import { traceOf } from '../trace.ts';
import { ConfigError } from '../zoo-cfg/config-error.ts';
import { syncing } from './conditions.ts';
import { HistorySync } from './history-sync.ts';
import { type LeaderAddress, LeaderConnector } from './leader-connector.ts';
import { LearnerMembership } from './learner-membership.ts';
import { LearnerServer } from './learner-server.ts';
import { ObserverMaster } from './observer-master.ts';
import { ProposalLogger } from './proposal-logger.ts';
import { ReadTimeout } from './read-timeout.ts';
import { type DiskStep, type PeerContext, Role } from './role.ts';
import { WAITS } from './waits.ts';

/** The reason for ending a role when a reconfiguration changes the role or the leader. */
const RECONFIG_STOP_REASON = 'changes proposed in reconfig';

export class Learner extends Role {
  private readonly reader: QuorumPacketReader;
  private readonly deadline: ReadTimeout;
  private readonly link: LeaderConnector;
  private tcp: Connection | undefined;
  private hasAckedEpoch = false;
  private epoch = 0;
  private readonly historySync: HistorySync;
  private readonly incoming: ProposalLogger;
  private readonly membership: LearnerMembership;
  /** The server that handles clients. Undefined until UPTODATE arrives. */
  private server: LearnerServer | undefined;

  /** `master` is the leader, or for an observer possibly a follower that serves observers. */
  constructor(
    parts: PeerContext,
    private readonly master: LeaderAddress,
    private readonly isObserver: boolean,
  ) {
    super(parts);
    this.reader = new QuorumPacketReader(
      (packet) => this.onPacket(packet),
      parts.config.maxFieldBytes,
    );
    this.deadline = new ReadTimeout(parts.sys, () =>
      this.fail('Read timed out', 'java.net.SocketTimeoutException: Read timed out'),
    );

    const isLogging = !isObserver || parts.config.syncEnabled;
    const acknowledge = (zxid: bigint) => this.send(encodePacket(PacketType.ack, zxid));
    this.incoming = new ProposalLogger(parts, isLogging, isObserver ? undefined : acknowledge);
    this.membership = new LearnerMembership(parts, (start, next) => this.blocking(start, next));
    this.historySync = new HistorySync(parts, this.reader, {
      blocking: (start, next) => this.blocking(start, next),
      blockingSnapshot: (next) => this.blocking((done) => this.takeSnapshot(done), next),
      stop: (why) => this.stop(why),
      fatal: (exit, message) => this.fatal(exit, message),
    });

    this.link = new LeaderConnector(
      parts,
      master,
      (tcp) => this.connected(tcp),
      (why) => this.stop(why),
    );
  }

  start(): void {
    const { sys, logger } = this.parts;
    logger.info('QuorumPeer', this.isObserver ? 'OBSERVING' : 'FOLLOWING');
    const kind = this.isObserver ? 'zookeeper/observing' : 'zookeeper/following';
    traceOf(sys).observe(kind, { leader: this.master.sid });
    this.link.start();
  }

  get syncCondition(): Condition | undefined {
    if (this.stopped || this.server || this.isWaitingForDisk) return undefined;
    return syncing(this.master, this.tcp !== undefined, this.historySync.method);
  }

  private fail(why: string, exception: string): void {
    if (this.stopped) return;
    const [place, doing] = this.isObserver ? ['Observer', 'observing'] : ['Follower', 'following'];
    this.parts.logger.warn(place, `Exception when ${doing} the leader`, exception);
    this.stop(why);
  }

  /** Stops following after an unacceptable packet. The retry is delayed, as the leader would send the packet again. */
  private rejectLeader(why: string): void {
    if (!this.stopped) this.ending = 'futile';
    this.fail(why, `java.io.IOException: ${why}`);
  }

  protected release(): void {
    this.link.stop();
    this.deadline.stop();
    this.reader.end();
    this.tcp?.close();
    if (this.tcp !== undefined) this.parts.metrics.socket_closing_time.add(0);
    this.server?.stop();
    this.incoming.finishFlush();
  }

  private connected(tcp: Connection): void {
    this.tcp = tcp;
    tcp.onData = (bytes) => {
      this.deadline.reset();
      this.catchMalformed(() => this.reader.push(bytes));
    };
    tcp.onEnd = () => this.fail('the leader closed the connection', 'java.io.EOFException');
    tcp.onError = (error) => this.fail(error.message, javaError(error));
    this.deadline.set(this.initLimit(WAITS.leader), tcp);

    const type = this.isObserver ? PacketType.observerInfo : PacketType.followerInfo;
    const info = encode(LearnerInfo, {
      sid: BigInt(this.parts.sid),
      protocolVersion: QUORUM_PROTOCOL_VERSION,
      configVersion: this.parts.membership.current.version,
    });
    this.send(encodePacket(type, BigInt(this.parts.epochs.accepted) << 32n, info));
  }

  private send(packet: Uint8Array): void {
    if (!this.stopped) this.tcp?.write(packet);
  }

  /** Runs `read`, and ends the role if it throws on a malformed packet. */
  private catchMalformed(read: () => void): void {
    try {
      read();
    } catch (error) {
      if (!(error instanceof JuteError || error instanceof ConfigError)) throw error;
      this.rejectLeader(error.message);
    }
  }

  /** Runs a disk operation and buffers incoming packets meanwhile, like a blocked Java thread. */
  private blocking(start: DiskStep, next: () => void): void {
    this.reader.hold();
    this.step(start, () =>
      this.catchMalformed(() => {
        next();
        this.reader.release();
      }),
    );
  }

  private onPacket(packet: QuorumPacket): void {
    if (this.stopped) return;
    if (this.server !== undefined) this.serve(packet, this.server);
    else if (!this.hasAckedEpoch) this.leaderInfo(packet);
    else if (this.historySync.method === undefined) this.historySync.start(packet);
    else this.catchUp(packet);
  }

  // Discovery: accept the leader's epoch.

  private leaderInfo(packet: QuorumPacket): void {
    if (packet.type !== PacketType.leaderInfo)
      return this.stop('First packet should have been LEADERINFO');

    const { epochs, sys } = this.parts;
    const epoch = Number(packet.zxid >> 32n);
    const ignoresPromise = mutant(sys, 'ignore-epoch-promise');

    this.epoch = epoch;
    if (this.parts.hasPendingRoleChange()) return this.stop('learned about role change');
    if (epoch < epochs.accepted && !ignoresPromise) {
      return this.rejectLeader(
        `Leaders epoch, ${epoch} is less than accepted epoch, ${epochs.accepted}`,
      );
    }
    if (ignoresPromise) return this.ackEpoch(epochs.current);
    if (epoch === epochs.accepted) return this.ackEpoch(-1);

    this.blocking(
      (done) => epochs.setAccepted(epoch, done),
      () => {
        traceOf(sys).observe('zookeeper/epoch-accepted', { epoch });
        this.ackEpoch(epochs.current);
      },
    );
  }

  /** Sends ACKEPOCH. An epoch of -1 marks a repeated ack, which the leader must not count again. */
  private ackEpoch(currentEpoch: number): void {
    this.hasAckedEpoch = true;
    this.parts.times.syncStarted();
    this.send(encodePacket(PacketType.ackEpoch, this.parts.db.lastZxid, encode(int, currentEpoch)));
  }

  // Synchronization: receive the missing transactions, then NEWLEADER and UPTODATE.

  private catchUp(packet: QuorumPacket): void {
    const { zxid, data } = packet;
    switch (packet.type) {
      case PacketType.proposal: {
        const entry = toValidatedLogEntry(data);
        return this.membership.storeProposed(entry, () => this.incoming.proposed(entry));
      }
      case PacketType.commitAndActivate:
        if (this.membership.activate(this.incoming.proposal(zxid), packet)) {
          return this.stop(RECONFIG_STOP_REASON);
        }
        return this.incoming.committed(zxid);
      case PacketType.commit:
        return this.incoming.committed(zxid);
      case PacketType.informAndActivate: {
        const entry = toValidatedLogEntry(data?.subarray(8));
        if (this.membership.activate(entry, packet)) return this.stop(RECONFIG_STOP_REASON);
        this.incoming.proposed(entry);
        return this.incoming.committed(zxid);
      }
      case PacketType.inform:
        this.incoming.proposed(toValidatedLogEntry(data));
        return this.incoming.committed(zxid);
      case PacketType.newLeader:
        return this.membership.storeFromLeader(data, () => this.newLeader(zxid));
      case PacketType.upToDate:
        return this.upToDate();
    }
  }

  private newLeader(zxid: bigint): void {
    const { db, epochs } = this.parts;
    if (this.historySync.method === 'TRUNC' || db.lacksSnapshot) this.snapshot();
    this.log = this.incoming.open(() => this.stopOnDiskError('the log cannot be written'));
    this.blocking(
      (done) => epochs.prepareCurrent(this.epoch, done),
      () =>
        this.blocking(
          (done) => this.incoming.flush(done),
          () => this.acceptLeader(zxid),
        ),
    );
  }

  private acceptLeader(newLeaderZxid: bigint): void {
    const { epochs, sys } = this.parts;
    assert(
      (this.epoch === epochs.accepted && this.epoch >= epochs.current) ||
        mutant(sys, 'ignore-epoch-promise'),
      'a learner joins only the epoch that it accepted last',
    );

    this.blocking(
      (done) => epochs.commitCurrent(this.epoch, done),
      () => {
        if (this.tcp) this.deadline.set(this.syncLimit(WAITS.leader), this.tcp);
        this.send(encodePacket(PacketType.ack, newLeaderZxid));
        this.incoming.releaseAcks();
        if (mutant(sys, 'serve-before-uptodate')) this.upToDate();
      },
    );
  }

  private upToDate(): void {
    const { sys, db, clients } = this.parts;
    if (this.membership.activateFromLeader()) return this.stop(RECONFIG_STOP_REASON);

    const mode = this.isObserver ? 'observer' : 'follower';
    this.send(encodePacket(PacketType.ack, BigInt(this.epoch) << 32n));

    const server = new LearnerServer(this.parts, mode, (packet) => this.send(packet));
    this.incoming.replayInto(server);
    this.server = server;
    this.parts.voteEpochChanged(this.epoch);
    this.serveObservers(server);
    if (this.stopped) return;

    clients.server = server;
    sys.state(mode, this.epoch);
    const history = { zxid: db.lastZxid, tree: db.tree.digest };
    traceOf(sys).observe('zookeeper/serving', { mode, epoch: this.epoch, ...history });
  }

  /** Acts as observer master if `observerMasterPort` is set. Stops following if that port is in use. */
  private serveObservers(server: LearnerServer): void {
    if (this.isObserver || this.parts.config.observerMasterPort <= 0) return;
    this.parts.logger.info('Follower', 'Starting ObserverMaster');
    const silence = this.syncLimit(WAITS.observer);
    const master = new ObserverMaster(this.parts, server, silence);
    try {
      master.start(this.initLimit(WAITS.observer));
      server.observerMaster = master;
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      this.stop(error.message);
    }
  }

  // Broadcast: log and apply the leader's transactions while serving clients.

  private serve(packet: QuorumPacket, server: LearnerServer): void {
    const { zxid, data } = packet;
    const { sys, metrics } = this.parts;

    switch (packet.type) {
      case PacketType.ping:
        return server.pinged(zxid);
      case PacketType.proposal: {
        const entry = toLogEntry(data);
        return this.membership.storeProposed(entry, () => {
          server.proposed(entry);
          this.incoming.write(entry);
          metrics.learner_proposal_received_count.add();
          addLatency(metrics.proposal_latency, sys, readPreparedTimeMs(entry.bytes));
          if (server.observerMaster) metrics.om_proposal_process_time_ms.add(0);
        });
      }
      case PacketType.commitAndActivate: {
        const entry = server.nextProposal;
        const isOver = this.membership.activate(entry, packet);
        server.committed(zxid);
        if (entry !== undefined) server.observerMaster?.activated(entry, data ?? NO_BYTES);
        return isOver ? this.stop(RECONFIG_STOP_REASON) : undefined;
      }
      case PacketType.informAndActivate: {
        const entry = toValidatedLogEntry(data?.subarray(8));
        const isOver = this.membership.activate(entry, packet);
        this.incoming.write(entry);
        server.informed(entry);
        return isOver ? this.stop(RECONFIG_STOP_REASON) : undefined;
      }
      case PacketType.commit: {
        const entry = server.nextProposal;
        metrics.learner_commit_received_count.add();
        server.committed(zxid);
        return entry && server.observerMaster?.committed(entry);
      }
      case PacketType.inform: {
        const entry = toValidatedLogEntry(data);
        metrics.learner_commit_received_count.add();
        this.incoming.write(entry);
        return server.informed(entry);
      }
      case PacketType.sync:
        return server.synced();
      case PacketType.revalidate: {
        const input = new JuteReader(data ?? NO_BYTES);
        return server.revalidated(input.long(), input.bool());
      }
    }
  }
}

/** Reads only the zxid. The caller must validate the rest before logging it. @throws JuteError */
function toLogEntry(bytes: Uint8Array | null | undefined): TxnLogEntry {
  return { zxid: readEntryZxid(bytes ?? NO_BYTES), bytes: bytes ?? NO_BYTES };
}

/** Like {@link toLogEntry}, but checks that the whole transaction can be decoded. @throws JuteError */
function toValidatedLogEntry(bytes: Uint8Array | null | undefined): TxnLogEntry {
  readTxnEntry(bytes ?? NO_BYTES);
  return toLogEntry(bytes);
}
