/**
 * One search for a leader: what a server concludes from the votes that it hears. It has no clock
 * and no network. The rules are those of ZooKeeper's election, so that real servers can take part.
 *
 * - A server favours the best candidate that it has heard of in the newest round. In a newer round
 *   it begins again with itself. Votes of older rounds do not count.
 * - When a quorum favours the same candidate, the search is closing: only a better one reopens it.
 * - A server joins peers that have already settled if they are a quorum and their leader itself
 *   says that it leads. Followers alone may be following a dead leader.
 * - Only voters vote and are voted for. A server without a history (zxid -1) only joins.
 */

import { isReached } from '../quorum/agreement.ts';
import type { Membership } from '../quorum/membership.ts';
import { beats, type Candidate, sameVote, type Vote } from './vote.ts';

export interface Cast extends Vote {
  readonly sid: number;
}

interface Heard extends Cast {
  /** The round of this server when it had heard the vote. */
  readonly during: bigint;
}

/** `changed`: the peers must hear the new vote. `joined`: the search is over. */
export type Conclusion = 'nothing' | 'changed' | 'joined';

export class Search {
  isClosing = false;
  private favourite: Candidate;
  private readonly heard: Heard[] = [];

  constructor(
    private readonly members: Membership,
    private readonly own: Candidate,
    public round: bigint,
  ) {
    this.favourite = own;
  }

  get vote(): Vote {
    const { leader, zxid, peerEpoch } = this.favourite;
    return { leader, zxid, peerEpoch, electionEpoch: this.round, state: 'LOOKING' };
  }

  hear(cast: Cast): Conclusion {
    this.isClosing &&= !this.prefers(cast, this.favourite);
    if (this.isClosing || !this.counts(cast)) return 'nothing';
    const isChanged = cast.state === 'LOOKING' && this.weigh(cast);
    this.heard.push({ ...cast, during: this.round });
    if (cast.state === 'LOOKING') {
      this.isClosing = this.isBacked(this.vote, this.lastInRound);
      return isChanged ? 'changed' : 'nothing';
    }
    const views = [
      this.lastSettled,
      ...(cast.electionEpoch === this.round ? [this.lastInRound] : []),
    ];
    if (!views.some((view) => this.isBacked(cast, view) && this.leads(cast, view)))
      return 'nothing';
    this.round = cast.electionEpoch;
    this.favourite = cast;
    return 'joined';
  }

  private counts({ sid, leader, state, zxid, electionEpoch }: Cast): boolean {
    if (![sid, leader].every((one) => this.members.isVoter(one))) return false;
    if (state !== 'LOOKING') return state !== 'OBSERVING';
    return electionEpoch >= this.round && zxid !== -1n && this.own.zxid !== -1n;
  }

  /** @returns whether the own vote changes */
  private weigh(cast: Cast): boolean {
    const isNewRound = cast.electionEpoch > this.round;
    const rival = isNewRound ? this.own : this.favourite;
    this.favourite = this.prefers(cast, rival) ? cast : rival;
    this.round = cast.electionEpoch;
    return isNewRound || this.favourite === cast;
  }

  private prefers(candidate: Candidate, rival: Candidate): boolean {
    return this.members.current.weight(candidate.leader) > 0 && beats(candidate, rival);
  }

  private readonly lastInRound: View = (sid) =>
    this.heard.findLast(
      (one) => one.sid === sid && one.during === this.round && one.electionEpoch === this.round,
    );

  private readonly lastSettled: View = (sid) =>
    this.heard.findLast((one) => one.sid === sid && one.state !== 'LOOKING');

  private isBacked(vote: Vote, view: View): boolean {
    const backers = this.members.voters.filter((sid) => {
      const theirs = view(sid);
      return theirs !== undefined && sameVote(vote, theirs);
    });
    return isReached({ among: this.members.verifiers, acks: new Set(backers) });
  }

  /** This server believes that it leads only if that is the result of its present round. */
  private leads({ leader, electionEpoch }: Vote, view: View): boolean {
    return leader === this.members.sid
      ? electionEpoch === this.round
      : view(leader)?.state === 'LEADING';
  }
}

/** The vote of a peer that counts for one question. */
type View = (sid: number) => Vote | undefined;
