/**
 * Leader election on one server: runs a {@link VoteTally} while it has no leader, and sends the result
 * to peers that are still looking.
 *
 * - Once a quorum agrees, the search ends after 200 ms without a message.
 * - Without a quorum, the server resends its vote with exponential backoff.
 * - A peer in an older round, or a non-voter, gets a reply at once.
 */

import { msg } from '../../base/errors/message.ts';
import type { System, Timer } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { hasAllQuorums } from '../quorum/ack-set.ts';
import type { QuorumMembership } from '../quorum/membership.ts';
import type { PeerNetwork } from '../quorum/peer-network.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { ElectionConnections } from './connections.ts';
import { decodeNotification, encodeNotification } from './messages.ts';
import { type Candidate, type ElectionVote, NO_LEADER, NO_ZXID, type PeerState } from './vote.ts';
import { type ReceivedVote, VoteTally } from './vote-tally.ts';

const SETTLE_MS = 200;

/** The interface through which an election accesses its local server. */
export interface LocalPeer {
  readonly sid: number;
  /** Connections to other servers. */
  readonly net: PeerNetwork;
  /** The last logged zxid and the current epoch, read from disk. */
  initialVote(): { zxid: bigint; peerEpoch: bigint };
  peerState(): PeerState;
  /** Handles a peer's configuration. @returns true if a new election has replaced this one */
  onPeerMembership?(text: string): boolean;
}

export class LeaderElection {
  /** The result of the last election, or the leader designated by a reconfiguration. */
  currentVote: ElectionVote;
  private readonly connections: ElectionConnections;
  /** The tally of the latest election, which is in progress while `found` is set. */
  private search: VoteTally | undefined;
  private found: ((vote: ElectionVote) => void) | undefined;
  private resendDelayMs = 0;
  private timer: Timer | undefined;
  /** Votes that arrived before this server began its election. */
  private readonly earlyVotes: ReceivedVote[] = [];

  /** @param current the vote to keep if the election is restarted while the server has a leader */
  constructor(
    private readonly sys: System,
    private readonly config: QuorumConfig,
    private readonly members: QuorumMembership,
    private readonly self: LocalPeer,
    current?: ElectionVote,
  ) {
    this.currentVote = current ?? {
      leader: self.sid,
      electionEpoch: 0n,
      state: 'LOOKING',
      ...self.initialVote(),
    };
    this.connections = new ElectionConnections(
      sys,
      config,
      members,
      self.net,
      (sid, payload) => this.receive(sid, payload),
      (sid) => this.noteLostCallBack(sid),
    );
  }

  /** Opens the election port. */
  start(): void {
    this.connections.start();
  }

  /** Closes the port and all connections. An election in progress is abandoned. */
  stop(): void {
    this.timer?.cancel();
    this.found = undefined;
    this.connections.stop();
  }

  /**
   * Starts a new round. The server must stay LOOKING until `found` is called. The vote passed to `found`
   * contains the server's new state.
   */
  lookForLeader(found: (vote: ElectionVote) => void): void {
    const search = new VoteTally(this.members, this.ownCandidate(), this.round + 1n);
    this.search = search;
    this.found = found;
    this.resendDelayMs = this.config.minNotificationIntervalMs;
    this.sendVote(this.members.voters, search.vote);
    this.wait(search);
    for (const received of this.earlyVotes.splice(0))
      if (this.found === found) this.count(search, received);
  }

  /** Updates the epoch in the vote that this server sends to LOOKING peers. */
  updateVoteEpoch(peerEpoch: bigint): void {
    this.currentVote = { ...this.currentVote, peerEpoch };
  }

  /** Sets the current vote to the leader designated by a reconfiguration. */
  designate(leader: number, zxid: bigint): void {
    this.currentVote = { leader, zxid, electionEpoch: -1n, peerEpoch: -1n, state: 'LOOKING' };
  }

  connectTo(sid: number): void {
    this.connections.connectTo(sid);
  }

  /** The initial vote, formatted for the server log. */
  describeVote(): string {
    const zxid = BigInt.asUintN(64, this.ownCandidate().zxid).toString(16);
    return `My id = ${this.self.sid}, proposed zxid=0x${zxid}`;
  }

  /** The tally of the election in progress, until a quorum agrees. */
  get undecidedTally(): VoteTally | undefined {
    return this.found && !this.search?.hasQuorum ? this.search : undefined;
  }

  private get round(): bigint {
    return this.search?.round ?? 0n;
  }

  private ownCandidate(): Candidate {
    const { sid } = this.self;
    return this.members.current.isVoter(sid)
      ? { leader: sid, ...this.self.initialVote() }
      : { leader: NO_LEADER, zxid: NO_ZXID, peerEpoch: NO_ZXID };
  }

  private sendVote(sids: readonly number[], vote: ElectionVote): void {
    const payload = encodeNotification(vote, this.members.current.text);
    for (const sid of sids) this.connections.send(sid, payload);
  }

  private receive(sid: number, payload: Uint8Array): void {
    const notification = decodeNotification(payload);
    if (!notification) return;
    const { configText } = notification;
    if (configText !== undefined && this.self.onPeerMembership?.(configText)) return;
    const received = { ...notification, sid };
    this.show(received);
    const state = this.self.peerState();
    const answer = this.answerTo(received, state);
    if (answer) this.sendVote([sid], { ...answer, state });
    if (state !== 'LOOKING' || !this.members.isVoter(sid)) return;
    if (this.search && this.found) this.count(this.search, received);
    else this.earlyVotes.push(received);
  }

  /**
   * Where call-backs are lost, a server hears only from peers with lower ids, since those that have a leader send
   * nothing unasked. It joins only if they are a quorum that includes the leader.
   */
  private noteLostCallBack(sid: number): void {
    const { leader } = this.currentVote;
    if (this.self.peerState() === 'LOOKING' || leader === sid) return;
    const heard = new Set(this.members.voters.filter((voter) => voter < sid));
    const canJoin = leader < sid && hasAllQuorums({ among: this.members.verifiers, acks: heard });
    if (!canJoin) noteBug(this.sys, KNOWN_BUGS.wildcardCallBack);
  }

  private show({ sid, leader, state }: ReceivedVote): void {
    const [from, chosen] = [sid, leader].map((id) => this.members.member(id)?.host);
    if (sid === this.self.sid || from === undefined || chosen === undefined) return;
    this.sys.show({
      from,
      text:
        state === 'LOOKING' ? msg`[vote] vote for ${chosen}` : msg`[picture-leads] ${chosen} leads`,
    });
  }

  private answerTo(received: ReceivedVote, state: PeerState): ElectionVote | undefined {
    if (!this.members.isVoter(received.sid))
      return { ...this.currentVote, electionEpoch: this.round };
    if (received.state !== 'LOOKING') return undefined;
    if (state !== 'LOOKING') return this.currentVote;
    return this.found && received.electionEpoch < this.round ? this.search?.vote : undefined;
  }

  private count(search: VoteTally, received: ReceivedVote): void {
    const conclusion = search.add(received);
    if (conclusion === 'joined') return this.end(search);
    if (conclusion === 'changed') this.sendVote(this.members.voters, search.vote);
    this.wait(search);
  }

  private wait(search: VoteTally): void {
    this.timer?.cancel();

    const resend = () => {
      if (this.connections.hasSentVote) this.sendVote(this.members.voters, search.vote);
      else this.connections.reconnect();
      this.resendDelayMs = Math.min(this.resendDelayMs * 2, this.config.maxNotificationIntervalMs);
      this.wait(search);
    };

    this.timer = search.hasQuorum
      ? this.sys.timer(SETTLE_MS, () => this.end(search))
      : this.sys.timer(this.resendDelayMs, resend, {
          label: 'no notification of a vote',
          description: msg`[no-vote-notification] a vote notification`,
          awaits: this.members.otherVoters,
          key: 'fastleader.minNotificationInterval',
        });
  }

  private end({ vote }: VoteTally): void {
    assert(vote.leader !== NO_LEADER, 'an election ends with a leader');
    const { found } = this;
    this.found = undefined;
    this.timer?.cancel();
    const learning = this.members.isObserver ? 'OBSERVING' : 'FOLLOWING';
    this.currentVote = { ...vote, state: vote.leader === this.self.sid ? 'LEADING' : learning };
    found?.(this.currentVote);
  }
}
