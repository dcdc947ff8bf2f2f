/**
 * A follower that serves observers (`ObserverMaster`, `observerMasterPort`). It sends them committed
 * transactions, and forwards their clients' requests to the leader.
 */

import type { Connection, Listener, Timer } from '../../simulator/host/system.ts';
import { JuteWriter } from '../protocol/jute.ts';
import { encodePacket, PacketType } from '../protocol/quorum-packet.ts';
import type { Request } from '../server/request.ts';
import type { LearnerReports } from '../server/server.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import { LearnerHandler } from './learner-handler.ts';
import type { LearnerMaster, StateSummary } from './learner-master.ts';
import type { PeerContext, QuorumTimeLimit } from './role.ts';
import { planLearnerSync } from './sync-plan.ts';

/** Estimated size of a packet without its data, as in the real server. */
const PACKET_BYTES = 28;
/** The share of `observerMaster.sizeLimit` up to which the real server fills its cache. */
const CACHE_FILL_RATIO = 0.8;

interface CachedCommit {
  readonly zxid: bigint;
  readonly packet: Uint8Array;
  readonly bytes: number;
}

interface ObserversServer {
  readonly sessions: { touch(session: bigint, timeoutMs: number): unknown };
  requestRevalidation(session: bigint, timeoutMs: number, done: (valid: boolean) => void): void;
  syncFor(request: Request, done: () => void): void;
  forwardFromObserver(request: Request): void;
}

export class ObserverMaster implements LearnerMaster<LearnerHandler>, LearnerReports {
  readonly isForObserversOnly = true;
  /** Has no effect, since followers do not count ticks. The syncLimit read time-out detects a silent observer. */
  readonly nextAckDeadline = 0;
  private readonly handlers = new Set<LearnerHandler>();
  /** The last committed transactions, for synchronizing observers. */
  private readonly cache: CachedCommit[] = [];
  private cacheBytes = 0;
  private lastCommitted = 0n;
  private listener: Listener | undefined;
  private pinger: Timer | undefined;

  constructor(
    private readonly parts: PeerContext,
    private readonly server: ObserversServer,
    readonly syncReadLimit: QuorumTimeLimit,
  ) {}

  /** @param limit read time-out for an observer until it is synchronized. @throws SystemError */
  start(limit: QuorumTimeLimit): void {
    const { net, config, membership } = this.parts;
    const address = config.quorumListenOnAllIPs ? undefined : membership.self?.host;
    const accept = (tcp: Connection) => {
      this.handlers.add(new LearnerHandler(this, this.parts, tcp, limit, 0));
    };
    this.listener = net.listen(config.observerMasterPort, accept, { address });
    this.armPinger();
  }

  stop(): void {
    this.pinger?.cancel();
    this.listener?.close();
    for (const handler of [...this.handlers]) handler.close();
  }

  private armPinger(): void {
    const { sys, config } = this.parts;
    this.pinger = sys.timer(config.tickTimeMs / 2, () => {
      for (const handler of this.observers()) handler.ping(this.lastCommitted);
      this.armPinger();
    });
  }

  observers(): LearnerHandler[] {
    return [...this.handlers].filter((handler) => handler.isForwarding);
  }

  // Packets from the leader.

  /** Relays a committed transaction to the observers as INFORM. */
  committed({ zxid, bytes }: TxnLogEntry): void {
    this.parts.metrics.om_commit_process_time_ms.add(0);
    this.relay(zxid, bytes, encodePacket(PacketType.inform, zxid, bytes));
  }

  /** Relays a committed reconfiguration. `designated` is the encoded sid of the next leader. */
  activated({ zxid, bytes }: TxnLogEntry, designated: Uint8Array): void {
    const data = new JuteWriter(designated.length + bytes.length);
    data.raw(designated);
    data.raw(bytes);
    const packet = encodePacket(PacketType.informAndActivate, zxid, data.finish());
    this.relay(zxid, bytes, packet);
  }

  private relay(zxid: bigint, { length }: Uint8Array, packet: Uint8Array): void {
    this.addToCache({ zxid, packet, bytes: PACKET_BYTES + length });
    for (const handler of this.observers()) handler.send(packet);
    this.lastCommitted = zxid;
  }

  private addToCache(committed: CachedCommit): void {
    const maxBytes = this.parts.config.observerMasterBytesLimit * CACHE_FILL_RATIO;
    this.cache.push(committed);
    this.cacheBytes += committed.bytes;
    while (this.cacheBytes > Math.max(0, maxBytes))
      this.cacheBytes -= (this.cache.shift() as CachedCommit).bytes;
  }

  // Calls from the observers' handlers.

  private warn(message: string): void {
    this.parts.logger.warn('LearnerHandler', message);
  }

  handlerClosed(handler: LearnerHandler): void {
    this.handlers.delete(handler);
  }

  /** Replies at once, as the epoch is already established. */
  joined(handler: LearnerHandler): void {
    handler.proposeEpoch(this.parts.epochs.current);
  }

  epochAcked(handler: LearnerHandler, { lastZxid }: StateSummary): void {
    const plan = planLearnerSync(this.parts, handler.sid, lastZxid);
    const [oldest] = this.cache;
    if (oldest !== undefined && oldest.zxid > plan.upTo + 1n) {
      const from = `0x${(plan.upTo + 1n).toString(16)} < 0x${oldest.zxid.toString(16)}`;
      this.warn(`LearnerHandler is too far behind (${from}), disconnecting ${handler.sid}`);
      return handler.close();
    }
    handler.synchronise(plan, [], BigInt(this.parts.epochs.current) << 32n);
    for (const { zxid, packet } of this.cache) if (zxid > plan.upTo) handler.send(packet);
    handler.isForwarding = true;
  }

  newLeaderAcked(handler: LearnerHandler): void {
    handler.upToDate();
  }

  /** Accepts only the acknowledgement of UPTODATE. Observers must not send others. */
  acked(handler: LearnerHandler, zxid: bigint): void {
    if ((zxid & 0xffff_ffffn) === 0n) return;
    this.warn(`Observers shouldn't send ACKS ack = ${zxid.toString(16)}`);
    handler.close();
  }

  touch(session: bigint, timeoutMs: number): void {
    this.server.sessions.touch(session, timeoutMs);
  }

  revalidate(session: bigint, timeoutMs: number, handler: LearnerHandler): void {
    this.server.requestRevalidation(session, timeoutMs, (valid) => {
      handler.revalidated(session, valid);
      if (valid) this.touch(session, timeoutMs);
    });
  }

  sync(request: Request, handler: LearnerHandler): void {
    this.server.syncFor(request, () => handler.synced());
  }

  requested(request: Request): void {
    this.server.forwardFromObserver(request);
  }

  gauges(): Record<string, number> {
    return { synced_observers: this.observers().length };
  }
}
