/** The leader role (`Leader`): gets a quorum for a new epoch, then runs the broadcast. */

import type { Condition } from '../../simulator/host/conditions.ts';
import {
  type Connection,
  type Listener,
  SystemError,
  type Timer,
} from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { mutant } from '../mutants.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import { LogWriter } from '../server/log-writer.ts';
import { bindError, javaAddress } from '../server/logger.ts';
import type { Request } from '../server/request.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import { traceOf } from '../trace.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';
import { hasAllQuorums, nextLeader } from './ack-set.ts';
import { Broadcast, type BroadcastLeader } from './broadcast.ts';
import { awaitingFollowers } from './conditions.ts';
import { LeaderServer } from './leader-server.ts';
import { LeaderTicks } from './leader-ticks.ts';
import { LearnerHandler } from './learner-handler.ts';
import {
  countsTowardEpochQuorum,
  isMoreRecent,
  type LearnerMaster,
  type StateSummary,
} from './learner-master.ts';
import { traceMembership } from './membership.ts';
import { type PeerContext, type QuorumTimeLimit, Role } from './role.ts';
import { planLearnerSync } from './sync-plan.ts';
import { type QuorumWait, WAITS } from './waits.ts';
import { initialCounter } from './zxid-counter.ts';

export class QuorumLeader extends Role implements BroadcastLeader, LearnerMaster<LearnerHandler> {
  readonly isForObserversOnly = false;
  readonly syncReadLimit: QuorumTimeLimit;
  private readonly summary: StateSummary;
  readonly handlers = new Set<LearnerHandler>();
  private listener: Listener | undefined;
  private quorumTimer: Timer | undefined;
  private readonly ticker: LeaderTicks;
  epoch = -1;
  /** The servers that have sent their accepted epoch. */
  private readonly joinedSids = new Set<number>();
  private readonly epochAcks = new Set<number>();
  private readonly newLeaderAcks = new Set<number>();
  /** True once the leader has persisted the new epoch. */
  private isEpochSet = false;
  private readonly waiting = new Set<LearnerHandler>();
  private phase: 'discovery' | 'epoch' | 'ack-epoch' | 'sync' | 'broadcast' = 'discovery';
  private server: LeaderServer | undefined;
  private broadcast: Broadcast | undefined;

  constructor(parts: PeerContext) {
    super(parts);
    this.syncReadLimit = this.syncLimit(WAITS.learner);
    this.ticker = new LeaderTicks(parts, {
      handlers: this.handlers,
      syncLimit: this.syncLimit(WAITS.response),
      lastProposed: () => this.broadcast?.lastProposed ?? this.epochZxid,
      stop: (why) => this.stop(why),
    });
    this.summary = { currentEpoch: parts.epochs.current, lastZxid: parts.db.lastZxid };
  }

  start(): void {
    const { sys, logger } = this.parts;
    logger.info('QuorumPeer', 'LEADING');

    try {
      this.listener = this.listen();
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      const { host, quorumPort } = this.parts.membership.self!;
      const address = javaAddress(sys, host, quorumPort);
      logger.error('Leader', `Couldn't bind to ${address}`, bindError(error));
      const failure = `Leader failed to initialize any of the following sockets: [${address}]`;
      logger.warn('QuorumPeer', 'Unexpected exception', `java.io.IOException: ${failure}`);
      const isTaken = error.code === 'EADDRINUSE';
      return super.stop(isTaken ? 'the quorum port is in use' : 'the quorum port cannot be bound');
    }

    this.waitFor(WAITS.join, 'Timeout while waiting for epoch from quorum');
    // Defer the leader's own join. In a one-server quorum, discovery would otherwise finish inside the constructor.
    sys.soon(() => this.countJoined(this.parts.sid, this.parts.epochs.accepted));
  }

  override stop(why: string): void {
    if (!this.stopped) this.parts.logger.info('Leader', `Shutdown called. For the reason ${why}`);
    super.stop(why);
  }

  protected release(): void {
    this.quorumTimer?.cancel();
    this.ticker.stop();
    this.listener?.close();
    for (const handler of [...this.handlers]) handler.close();
    this.server?.stop();
  }

  get followersCondition(): Condition | undefined {
    if (this.stopped) return undefined;

    const { current, verifiers } = this.parts.membership;
    switch (this.phase) {
      case 'discovery':
        return awaitingFollowers(WAITS.join, { among: [current], acks: this.joinedSids });
      case 'ack-epoch':
        return awaitingFollowers(WAITS.epoch, { among: [current], acks: this.epochAcks });
      case 'sync':
        return awaitingFollowers(WAITS.synchronisation, {
          among: verifiers,
          acks: this.newLeaderAcks,
        });
      default:
        return undefined;
    }
  }

  get acksCondition(): Condition | undefined {
    return this.stopped ? undefined : this.broadcast?.condition;
  }

  get nextAckDeadline(): number {
    return this.ticker.count + this.parts.config.syncLimit;
  }

  handlerClosed(handler: LearnerHandler): void {
    this.handlers.delete(handler);
    this.waiting.delete(handler);
    this.ticker.learnerDisconnected();
  }

  // Discovery: agree on a new epoch.

  joined(handler: LearnerHandler, acceptedEpoch: number): void {
    if (this.phase !== 'discovery' && this.phase !== 'epoch') {
      return handler.proposeEpoch(this.epoch);
    }
    this.waiting.add(handler);
    this.countJoined(handler.sid, acceptedEpoch);
  }

  private countJoined(sid: number, acceptedEpoch: number): void {
    if (this.stopped || this.phase !== 'discovery') return;
    if (acceptedEpoch >= this.epoch) this.epoch = acceptedEpoch + 1;
    if (this.parts.membership.current.isVoter(sid)) this.joinedSids.add(sid);
    if (!this.isQuorum(this.joinedSids)) return;
    this.phase = 'epoch';
    this.step(
      (done) => this.parts.epochs.setAccepted(this.epoch, done),
      () => this.proposeMembership(),
    );
  }

  /**
   * Stores the membership for NEWLEADER. An initial one (version 0) gets the epoch's first zxid as its
   * version, so that it is newer than the membership of any joining server (ZOOKEEPER-1783).
   */
  private proposeMembership(): void {
    const { membership } = this.parts;
    const { current, lastSeen } = membership;
    const isNew = current.version === 0n && lastSeen.version === 0n;
    const verifier = isNew ? current.withVersion(this.epochZxid) : lastSeen;
    this.step(
      (done) => membership.setLastSeen(verifier, () => done()),
      () => this.proposeEpoch(),
    );
  }

  private proposeEpoch(): void {
    const { sys, sid, config, membership } = this.parts;
    if (config.reconfigEnabled) {
      for (const verifier of membership.verifiers) traceMembership(sys, sid, verifier);
    }
    traceOf(sys).observe('zookeeper/epoch-accepted', { epoch: this.epoch });
    traceOf(sys).observe('zookeeper/leading', { epoch: this.epoch });
    this.phase = 'ack-epoch';
    this.waitFor(WAITS.epoch, EPOCH_ACK_TIMEOUT);
    this.resumeWaiting((handler) => handler.proposeEpoch(this.epoch));
    this.countEpochAck(sid);
  }

  /** Handles ACKEPOCH. A learner with a newer history than the leader's is disconnected. */
  epochAcked(handler: LearnerHandler, summary: StateSummary): void {
    if (this.phase !== 'ack-epoch') return this.synchronise(handler);
    if (summary.currentEpoch !== -1 && isMoreRecent(summary, this.summary)) {
      const text = `Follower is ahead of the leader, sid: ${handler.sid}`;
      this.parts.logger.warn('LearnerHandler', text);
      return handler.close();
    }
    this.waiting.add(handler);
    const counts =
      countsTowardEpochQuorum(summary) && this.parts.membership.current.isVoter(handler.sid);
    if (counts) this.countEpochAck(handler.sid);
  }

  private countEpochAck(sid: number): void {
    this.epochAcks.add(sid);
    if (!this.isQuorum(this.epochAcks)) return;

    this.phase = 'sync';
    this.waitFor(WAITS.synchronisation, NEW_LEADER_TIMEOUT);
    this.resumeWaiting((handler) => this.synchronise(handler));

    const { epochs } = this.parts;
    this.step(
      (done) => epochs.setCurrent(this.epoch, done),
      () => {
        this.isEpochSet = true;
        this.countNewLeaderAck(this.parts.sid);
      },
    );
  }

  // Synchronization: bring the learners to the leader's history.

  private get epochZxid(): bigint {
    return BigInt(this.epoch) << 32n;
  }

  private synchronise(handler: LearnerHandler): void {
    const plan = planLearnerSync(this.parts, handler.sid, handler.lastZxid);
    const outstanding = handler.isObserver
      ? undefined
      : this.broadcast?.outstandingAfter(plan.upTo);
    handler.synchronise(plan, outstanding ?? [], this.epochZxid);
    handler.isForwarding = true;
  }

  newLeaderAcked(handler: LearnerHandler, zxid: bigint): void {
    if (this.phase === 'broadcast') return handler.upToDate();
    this.waiting.add(handler);
    if (zxid === this.epochZxid) this.countNewLeaderAck(handler.sid);
  }

  private countNewLeaderAck(sid: number): void {
    this.newLeaderAcks.add(sid);
    const isAcked = hasAllQuorums({
      among: this.parts.membership.verifiers,
      acks: this.newLeaderAcks,
    });
    if (this.phase === 'sync' && this.isEpochSet && isAcked) this.establish();
  }

  /** Commits the membership of NEWLEADER. @returns the sid of its designated leader */
  private commitMembership(): number {
    const { membership } = this.parts;
    const change = { among: membership.verifiers, acks: this.newLeaderAcks };
    const leader = nextLeader(membership.self as ServerSpec, change, []);
    this.parts.reconfigured(membership.lastSeen, { sid: leader, zxid: this.epochZxid });
    return leader;
  }

  /** Starts serving clients. Called once a quorum has the leader's history, which makes all of it committed. */
  private establish(): void {
    const { sys, db, clients, logger, epochs, config, membership, sid } = this.parts;
    assert(
      epochs.accepted === this.epoch && epochs.current === this.epoch,
      'a leader has stored its epoch before it serves',
    );
    this.phase = 'broadcast';
    this.quorumTimer?.cancel();
    this.snapshot();

    const firstZxid = this.epochZxid | initialCounter(sys, config.initialZxid);
    const start = mutant(sys, 'reuse-zxid') ? db.lastZxid - 1n : firstZxid;
    const history = { zxid: db.lastZxid, tree: db.tree.digest };
    const quorum = (config.reconfigEnabled ? membership.lastSeen : membership.current).minimum;
    traceOf(sys).observe('zookeeper/established', { epoch: this.epoch, quorum, ...history });

    const designated = config.reconfigEnabled ? this.commitMembership() : sid;
    if (this.epochZxid > db.lastZxid) db.tree.lastProcessedZxid = this.epochZxid;

    const logged = (entry: TxnLogEntry) => this.logged(entry);
    const onWriteError = () => this.stopOnDiskError('Unexpected internal error');
    this.log = new LogWriter(sys, db, config, logger, logged, onWriteError);
    this.broadcast = new Broadcast(this.parts, this, start);
    this.broadcast.isAllowedToCommit = designated === sid;
    this.server = new LeaderServer(this.parts, this.broadcast, start, (verifier) =>
      this.isQuorumSynced(verifier),
    );

    if (config.leaderServes) clients.server = this.server;
    this.parts.voteEpochChanged(this.epoch);
    sys.state('leader', this.epoch);
    traceOf(sys).observe('zookeeper/serving', { mode: 'leader', epoch: this.epoch, ...history });
    this.resumeWaiting((handler) => handler.upToDate());
    this.ticker.start();
  }

  // Broadcast.

  append(entry: TxnLogEntry): void {
    this.log?.append(entry);
  }

  apply(request: Request): void {
    this.server?.commit(request);
  }

  acked(handler: LearnerHandler, zxid: bigint): void {
    if (!this.stopped) this.broadcast?.acked(handler.sid, zxid);
  }

  private logged(entry: TxnLogEntry): void {
    if (!this.stopped) this.broadcast?.logged(entry);
  }

  sync(_request: Request, handler: LearnerHandler): void {
    this.server?.syncFor(handler);
  }

  requested(request: Request): void {
    this.server?.acceptFromLearner(request);
  }

  touch(session: bigint, timeoutMs: number): void {
    this.server?.sessions.touch(session, timeoutMs);
  }

  revalidate(session: bigint, timeoutMs: number, owner: LearnerHandler): void {
    const valid = this.server?.revalidateGlobal(session, timeoutMs) ?? false;
    if (valid) this.server?.sessions.setOwner(session, owner);
    owner.revalidated(session, valid);
  }

  /** Implements the fault `expire-session`. */
  expire(session: bigint): void {
    this.server?.expireNow(session);
  }

  private isQuorum(sids: ReadonlySet<number>): boolean {
    return sids.has(this.parts.sid) && this.parts.membership.current.containsQuorum(sids);
  }

  /** Whether the live, synchronized followers and this leader form a quorum of `verifier`. */
  isQuorumSynced(verifier: QuorumVerifier): boolean {
    const synced = [...this.handlers].filter(
      (handler) => handler.isForwarding && !handler.isObserver && this.ticker.isAlive(handler),
    );
    return verifier.containsQuorum([this.parts.sid, ...synced.map((handler) => handler.sid)]);
  }

  /** Resumes the learners that wait for a quorum. */
  private resumeWaiting(resume: (handler: LearnerHandler) => void): void {
    const waiting = [...this.waiting];
    this.waiting.clear();
    for (const handler of waiting) resume(handler);
  }

  private waitFor(wait: QuorumWait, why: string): void {
    this.quorumTimer?.cancel();
    const { ms, origin } = this.initLimit(wait);
    this.quorumTimer = this.parts.sys.timer(ms, () => this.stop(why), {
      ...origin,
      awaits: this.parts.membership.otherVoters,
    });
  }

  private listen(): Listener {
    const { net, config, sid, membership } = this.parts;
    const { self } = membership;
    if (self === undefined) throw new Error(`no server.${sid}`);
    const address = config.quorumListenOnAllIPs ? undefined : self.host;
    return net.listen(self.quorumPort, (tcp) => this.accept(tcp), { address });
  }

  private accept(tcp: Connection): void {
    const limit = this.initLimit(WAITS.learner);
    const { initLimit, syncLimit } = this.parts.config;
    const alive = this.ticker.count + initLimit + syncLimit;
    this.handlers.add(new LearnerHandler(this, this.parts, tcp, limit, alive));
  }
}

const EPOCH_ACK_TIMEOUT = 'Timeout while waiting for epoch to be acked by quorum';
const NEW_LEADER_TIMEOUT = 'Timeout while waiting for NEWLEADER to be acked by quorum';
