/** The votes of FastLeaderElection, ordered by peer epoch, then zxid, then server id. */

/** `QuorumPeer.ServerState`, in the order of its ordinals on the wire. */
export type PeerState = 'LOOKING' | 'FOLLOWING' | 'LEADING' | 'OBSERVING';

/** A vote for a leader. `state` is the state of the server that cast the vote. */
export interface ElectionVote {
  /** The sid voted for. */
  readonly leader: number;
  /** The last logged zxid of the server voted for. */
  readonly zxid: bigint;
  /** The logical clock of the vote's round. */
  readonly electionEpoch: bigint;
  /** The current epoch of the server voted for. */
  readonly peerEpoch: bigint;
  readonly state: PeerState;
}

export type Candidate = Pick<ElectionVote, 'leader' | 'zxid' | 'peerEpoch'>;

/** `Long.MIN_VALUE`, which an observer puts in its vote so that it cannot win. A double represents it exactly. */
export const NO_LEADER = -(2 ** 63);
export const NO_ZXID = -(2n ** 63n);

/** The better candidate has the newer epoch, then the newer zxid, then the larger id. */
export function isBetterCandidate(next: Candidate, current: Candidate): boolean {
  if (next.peerEpoch !== current.peerEpoch) return next.peerEpoch > current.peerEpoch;
  if (next.zxid !== current.zxid) return next.zxid > current.zxid;
  return next.leader > current.leader;
}

/** Compares all fields if either server is LOOKING, otherwise only the leader and peer epoch. */
export function sameVote(a: ElectionVote, b: ElectionVote): boolean {
  if (a.leader !== b.leader || a.peerEpoch !== b.peerEpoch) return false;
  if (a.state !== 'LOOKING' && b.state !== 'LOOKING') return true;
  return a.zxid === b.zxid && a.electionEpoch === b.electionEpoch;
}
