/**
 * A server's part in elections: it runs a {@link Search} while it has no leader, and tells its
 * result to peers that look for one.
 *
 * - A search that is closing ends after 200 ms without a message.
 * - After another silence the server repeats its vote, and waits twice as long the next time.
 * - A peer that is behind, or has no vote, gets an answer at once.
 */

import type { System, Timer } from '../../machine/system.ts';
import type { Membership } from '../quorum/membership.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { ElectionConnections } from './connections.ts';
import { decodeNotification, encodeNotification } from './messages.ts';
import { type Cast, Search } from './search.ts';
import type { ElectionSelf } from './self.ts';
import { type Candidate, NO_LEADER, NO_ZXID, type PeerState, type Vote } from './vote.ts';

const CLOSING_MS = 200;

export class Election {
  /** The result of the last search, or the leader that a reconfiguration has named. */
  currentVote: Vote;
  private readonly connections: ElectionConnections;
  /** The last search. It is running while `found` is set. */
  private search: Search | undefined;
  private found: ((vote: Vote) => void) | undefined;
  private patienceMs = 0;
  private timer: Timer | undefined;
  /** Votes that came before the search began. */
  private readonly early: Cast[] = [];

  /** @param current the server's vote if this object replaces another one while the server serves */
  constructor(
    private readonly sys: System,
    private readonly config: QuorumConfig,
    private readonly members: Membership,
    private readonly self: ElectionSelf,
    current?: Vote,
  ) {
    this.currentVote = current ?? {
      leader: self.sid,
      electionEpoch: 0n,
      state: 'LOOKING',
      ...self.initialVote(),
    };
    this.connections = new ElectionConnections(sys, config, members, self.net, (sid, payload) =>
      this.receive(sid, payload),
    );
  }

  /** Opens the election port. */
  start(): void {
    this.connections.start();
  }

  /** Closes the port and all connections. A running search ends without a result. */
  stop(): void {
    this.timer?.cancel();
    this.found = undefined;
    this.connections.stop();
  }

  /**
   * Searches in a new round. The server must stay LOOKING until `found` is called. The state in the
   * vote is the server's new state.
   */
  lookForLeader(found: (vote: Vote) => void): void {
    const search = new Search(this.members, this.candidacy(), this.round + 1n);
    this.search = search;
    this.found = found;
    this.patienceMs = this.config.minNotificationIntervalMs;
    this.tell(this.members.voters, search.vote);
    this.wait(search);
    for (const cast of this.early.splice(0)) if (this.found === found) this.count(search, cast);
  }

  /** Peers that look for a leader learn the established epoch. */
  updateVoteEpoch(peerEpoch: bigint): void {
    this.currentVote = { ...this.currentVote, peerEpoch };
  }

  /** Sets the leader that a reconfiguration names. */
  designate(leader: number, zxid: bigint): void {
    this.currentVote = { leader, zxid, electionEpoch: -1n, peerEpoch: -1n, state: 'LOOKING' };
  }

  connectTo(sid: number): void {
    this.connections.connectTo(sid);
  }

  /** The vote that a new search begins with, as the log of the server says it. */
  describeVote(): string {
    const zxid = BigInt.asUintN(64, this.candidacy().zxid).toString(16);
    return `My id = ${this.self.sid}, proposed zxid=0x${zxid}`;
  }

  private get round(): bigint {
    return this.search?.round ?? 0n;
  }

  private candidacy(): Candidate {
    const { sid } = this.self;
    return this.members.current.isVoter(sid)
      ? { leader: sid, ...this.self.initialVote() }
      : { leader: NO_LEADER, zxid: NO_ZXID, peerEpoch: NO_ZXID };
  }

  private tell(sids: readonly number[], vote: Vote): void {
    const payload = encodeNotification(vote, this.members.current.text);
    for (const sid of sids) this.connections.send(sid, payload);
  }

  private receive(sid: number, payload: Uint8Array): void {
    const notification = decodeNotification(payload);
    if (!notification) return;
    const { configText } = notification;
    if (configText !== undefined && this.self.heardMembership?.(configText)) return;
    const cast = { ...notification, sid };
    this.show(cast);
    const state = this.self.peerState();
    const answer = this.answerTo(cast, state);
    if (answer) this.tell([sid], { ...answer, state });
    if (state !== 'LOOKING' || !this.members.isVoter(sid)) return;
    if (this.search && this.found) this.count(this.search, cast);
    else this.early.push(cast);
  }

  private show({ sid, leader, state }: Cast): void {
    const [from, chosen] = [sid, leader].map((one) => this.members.member(one)?.host);
    if (sid === this.self.sid || from === undefined || chosen === undefined) return;
    this.sys.show({ from, text: state === 'LOOKING' ? `vote for ${chosen}` : `${chosen} leads` });
  }

  private answerTo(cast: Cast, state: PeerState): Vote | undefined {
    if (!this.members.isVoter(cast.sid)) return { ...this.currentVote, electionEpoch: this.round };
    if (cast.state !== 'LOOKING') return undefined;
    if (state !== 'LOOKING') return this.currentVote;
    return this.found && cast.electionEpoch < this.round ? this.search?.vote : undefined;
  }

  private count(search: Search, cast: Cast): void {
    const conclusion = search.hear(cast);
    if (conclusion === 'joined') return this.end(search);
    if (conclusion === 'changed') this.tell(this.members.voters, search.vote);
    this.wait(search);
  }

  private wait(search: Search): void {
    this.timer?.cancel();
    const silent = () => {
      if (this.connections.isAnyoneServed) this.tell(this.members.voters, search.vote);
      else this.connections.reconnect();
      this.patienceMs = Math.min(this.patienceMs * 2, this.config.maxNotificationIntervalMs);
      this.wait(search);
    };
    this.timer = search.isClosing
      ? this.sys.timer(CLOSING_MS, () => this.end(search))
      : this.sys.timer(this.patienceMs, silent, {
          label: 'no notification of a vote',
          awaits: this.members.otherVoters,
          key: 'fastleader.minNotificationInterval',
        });
  }

  private end({ vote }: Search): void {
    const { found } = this;
    this.found = undefined;
    this.timer?.cancel();
    const learning = this.members.isObserver ? 'OBSERVING' : 'FOLLOWING';
    this.currentVote = { ...vote, state: vote.leader === this.self.sid ? 'LEADING' : learning };
    found?.(this.currentVote);
  }
}
