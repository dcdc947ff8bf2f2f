/**
 * The broadcast phase of Zab on the leader: a transaction is committed once a quorum has it on
 * disk, strictly in zxid order.
 */

import type { Condition } from '../../simulator/host/conditions.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { addLatency, readPreparedTimeMs } from '../metrics/latency.ts';
import { mutant } from '../mutants.ts';
import { decodeUtf8, JuteWriter } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import { encodePacket, PacketType } from '../protocol/quorum-packet.ts';
import { type QuorumVerifier, verifierFromText } from '../quorum-verifier.ts';
import type { Request } from '../server/request.ts';
import { SizeStats } from '../server/server-stats.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import { traceOf } from '../trace.ts';
import { shortDigest } from '../tree/checksum.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';
import { type AckSet, hasAllQuorums, nextLeader } from './ack-set.ts';
import { awaitingAcks } from './conditions.ts';
import type { Proposer } from './leader-server.ts';
import type { LearnerHandler } from './learner-handler.ts';
import { traceMembership } from './membership.ts';
import type { PeerContext } from './role.ts';
import { LAST_COUNTER, logRollover, ROLLED_OVER } from './zxid-counter.ts';

/** `zookeeper.leader.ackLoggingFrequency`: the ack latency is sampled once per this many zxids. */
const ACK_SAMPLE_INTERVAL = 1_000n;

interface Proposal extends AckSet {
  readonly request: Request;
  readonly entry: TxnLogEntry;
  readonly acks: Set<number>;
  /** On the monotonic clock. */
  readonly proposedMs: number;
  /** The learners whose sync requests are answered when this proposal commits. */
  readonly syncs: LearnerHandler[];
}

export interface BroadcastLeader {
  readonly epoch: number;
  readonly handlers: ReadonlySet<LearnerHandler>;
  /** Appends to the leader's own log. */
  append(entry: TxnLogEntry): void;
  /** Applies a committed request to the leader's own tree. */
  apply(request: Request): void;
  stop(why: string): void;
}

export class Broadcast implements Proposer {
  /** The last proposed zxid. Initially the first zxid of the epoch. */
  lastProposed: bigint;
  private lastCommitted: bigint;
  /** False once a reconfiguration designates another leader. That leader commits the remaining proposals. */
  isAllowedToCommit = true;
  /** Log entries that are held back until an earlier proposed membership has been written to disk. */
  private deferredEntries: TxnLogEntry[] | undefined;
  /** Number of proposed memberships that are not on disk yet. Can exceed 1 if the disk is slow. */
  private unwrittenMemberships = 0;
  readonly proposalStats = new SizeStats();
  /** Proposed but not committed, in zxid order. */
  private readonly outstanding = new Map<bigint, Proposal>();

  constructor(
    private readonly parts: PeerContext,
    private readonly host: BroadcastLeader,
    zxid: bigint,
  ) {
    this.lastProposed = zxid;
    this.lastCommitted = zxid;
  }

  propose(request: Request): void {
    const { entry } = request;
    if (entry === undefined) return;
    if ((entry.zxid & LAST_COUNTER) === LAST_COUNTER) {
      logRollover(this.parts);
      return this.host.stop(ROLLED_OVER);
    }

    assert(entry.zxid > this.lastProposed, 'the zxids of proposals increase');
    assert(
      Number(entry.zxid >> 32n) === this.host.epoch || mutant(this.parts.sys, 'reuse-zxid'),
      'a leader proposes only in its own epoch',
    );
    this.proposalStats.add(entry.bytes.length);
    if (request.txn?.type === Op.reconfig) this.proposeMembership(request.txn.data);
    this.lastProposed = entry.zxid;

    const among = this.parts.membership.verifiers;
    const proposedMs = this.parts.sys.clock.monotonic();
    this.outstanding.set(entry.zxid, {
      request,
      entry,
      among,
      proposedMs,
      acks: new Set(),
      syncs: [],
    });
    this.observe('zookeeper/proposed', entry);
    this.parts.metrics.proposal_count.add();

    const packet = encodePacket(PacketType.proposal, entry.zxid, entry.bytes);
    for (const handler of this.host.handlers) {
      if (handler.isForwarding && !handler.isObserver) handler.sendProposal(entry.zxid, packet);
    }

    if (this.deferredEntries === undefined) this.host.append(entry);
    else this.deferredEntries.push(entry);
  }

  /** Starts a reconfiguration: later proposals need a quorum of the old and of the new members. */
  private proposeMembership(text: Uint8Array | null): void {
    const { membership, config, sys, sid } = this.parts;
    const next = decodeUtf8(text ?? new Uint8Array(0));
    const verifier = verifierFromText(next, config.standaloneEnabled);

    this.deferredEntries ??= [];
    this.unwrittenMemberships++;
    membership.setLastSeen(verifier, () => {
      if (--this.unwrittenMemberships > 0) return;
      const held = this.deferredEntries ?? [];
      this.deferredEntries = undefined;
      for (const entry of held) this.host.append(entry);
    });
    traceMembership(sys, sid, verifier);
    if (!mutant(sys, 'activate-before-commit')) return;

    this.parts.reconfigured(verifier, { sid, zxid: this.lastProposed });
  }

  /** Called when the leader's own log has the transaction on disk. */
  logged({ zxid, bytes }: TxnLogEntry): void {
    const { metrics, sys, sid } = this.parts;
    addLatency(metrics.proposal_ack_creation_latency, sys, readPreparedTimeMs(bytes));
    this.acked(sid, zxid);
  }

  /** Counts an ack and commits the proposals that have a quorum. The leader's own ack is not required. */
  acked(sid: number, zxid: bigint): void {
    if (!this.isAllowedToCommit || this.lastCommitted >= zxid) return;
    const acknowledged = this.outstanding.get(zxid);
    acknowledged?.acks.add(sid);
    if (zxid % ACK_SAMPLE_INTERVAL === 0n) this.measureAck(sid, acknowledged);
    for (const proposal of this.outstanding.values()) {
      if (!this.isAllowedToCommit || !this.isCommitted(proposal)) return;
      this.commit(proposal);
    }
  }

  private measureAck(sid: number, proposal: Proposal | undefined): void {
    const time = proposal?.request.header?.time;
    const { metrics, sys } = this.parts;
    if (time !== undefined) addLatency(metrics.ack_latency.of(`${sid}`), sys, time);
  }

  /** Yields the uncommitted proposals after `zxid`, to send to a learner that is synchronized up to `zxid`. */
  *outstandingAfter(zxid: bigint): Generator<TxnLogEntry> {
    for (const { entry } of this.outstanding.values()) if (entry.zxid > zxid) yield entry;
  }

  /** Replies to a learner's sync once all earlier proposals are committed. */
  syncFor(handler: LearnerHandler): void {
    const newest = this.outstanding.get(this.lastProposed);
    if (newest === undefined) handler.synced();
    else newest.syncs.push(handler);
  }

  /** Proposals commit in order, so the oldest one holds up the others. */
  get condition(): Condition | undefined {
    const [oldest] = this.outstanding.values();
    if (!oldest || !this.isAllowedToCommit) return undefined;
    return awaitingAcks(oldest, this.parts.sys.clock.monotonic() - oldest.proposedMs);
  }

  observers(): readonly LearnerHandler[] {
    return [...this.host.handlers].filter((handler) => handler.isObserver);
  }

  gauges(): Record<string, number> {
    const learners = [...this.host.handlers];
    const following = learners.filter((handler) => !handler.isObserver);
    const { current } = this.parts.membership;
    const followers = following.filter((handler) => current.isVoter(handler.sid)).length;
    const withSyncs = [...this.outstanding.values()].filter(({ syncs }) => syncs.length > 0);

    return {
      learners: learners.length,
      synced_followers: followers,
      synced_observers: learners.length - following.length,
      synced_non_voting_followers: following.length - followers,
      pending_syncs: withSyncs.length,
      leader_uptime: this.parts.clients.stats.uptimeMs(this.parts.sys),
      last_proposal_size: this.proposalStats.last,
      min_proposal_size: this.proposalStats.min,
      max_proposal_size: this.proposalStats.max,
    };
  }

  private isCommitted(proposal: Proposal): boolean {
    const { sys, sid } = this.parts;
    const { among, acks } = proposal;
    if (mutant(sys, 'commit-without-quorum')) return acks.has(sid);
    if (mutant(sys, 'commit-with-old-quorum'))
      return hasAllQuorums({ among: among.slice(0, 1), acks });
    if (mutant(sys, 'commit-with-new-quorum'))
      return hasAllQuorums({ among: among.slice(-1), acks });
    return hasAllQuorums(proposal);
  }

  private commit(proposal: Proposal): void {
    const { request, entry } = proposal;
    const { zxid } = entry;
    assert(zxid === this.lastCommitted + 1n, 'proposals are committed in order, without gaps');
    this.outstanding.delete(zxid);
    this.lastCommitted = zxid;
    this.observe('zookeeper/committed', entry);
    if (request.txn?.type === Op.reconfig) this.activate(proposal);
    else this.sendCommit(proposal);
    this.host.apply(request);
    for (const handler of proposal.syncs) handler.synced();
  }

  /** Sends COMMIT to followers and INFORM to observers. */
  private sendCommit({ request: { header }, entry: { zxid, bytes } }: Proposal): void {
    const { metrics, sys } = this.parts;
    if (header !== undefined) addLatency(metrics.quorum_ack_latency, sys, header.time);
    metrics.commit_count.add();

    const commit = encodePacket(PacketType.commit, zxid);
    let inform: Uint8Array | undefined;
    for (const handler of this.host.handlers) {
      if (!handler.isForwarding) continue;
      if (!handler.isObserver) handler.send(commit);
      else {
        inform ??= encodePacket(PacketType.inform, zxid, bytes);
        handler.send(inform);
      }
    }
  }

  /**
   * Commits a reconfiguration. If it designates another leader, the followers disconnect and this
   * leader commits nothing more.
   */
  private activate(proposal: Proposal): void {
    const { membership, sid, sys } = this.parts;
    const later = [...this.outstanding.values()];
    const leader = nextLeader(membership.self as ServerSpec, proposal, later);
    const members = proposal.among.at(-1) as QuorumVerifier;
    this.parts.reconfigured(members, { sid: leader, zxid: this.lastProposed });
    if (leader !== sid && !mutant(sys, 'removed-leader-commits')) this.isAllowedToCommit = false;

    const { zxid, bytes } = proposal.entry;
    const data = new JuteWriter(8 + bytes.length);
    data.long(BigInt(leader));

    const commit = encodePacket(PacketType.commitAndActivate, zxid, data.written().slice());
    data.raw(bytes);

    const inform = encodePacket(PacketType.informAndActivate, zxid, data.finish());
    for (const handler of this.host.handlers) {
      if (handler.isForwarding) handler.send(handler.isObserver ? inform : commit);
    }
  }

  private observe(kind: 'zookeeper/proposed' | 'zookeeper/committed', entry: TxnLogEntry): void {
    const digest = shortDigest(entry.bytes);
    traceOf(this.parts.sys).observe(kind, { epoch: this.host.epoch, zxid: entry.zxid, digest });
  }
}
