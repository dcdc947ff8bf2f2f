/**
 * Decides whether a proposal has a quorum, and who leads after a reconfiguration.
 *
 * - During a reconfiguration, both memberships need a quorum.
 * - A reconfiguration needs no election. The leader stays if it is still a voter, at the same address.
 * - Otherwise its successor is the voter that acknowledged the change and the longest run of later proposals.
 *   The lowest id breaks a tie.
 */

import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';

export interface AckSet {
  /** The memberships that must agree, the newest last. */
  readonly among: readonly QuorumVerifier[];
  readonly acks: ReadonlySet<number>;
}

export function hasAllQuorums({ among, acks }: AckSet): boolean {
  return among.every((members) => members.containsQuorum(acks));
}

/** Whether both are voters with the same host and quorum port. */
export function isSameVoter(a: ServerSpec | undefined, b: ServerSpec | undefined): boolean {
  const areVoters = a?.role === 'participant' && b?.role === 'participant';
  return areVoters && a.host === b.host && a.quorumPort === b.quorumPort;
}

/** Returns the sid of the leader after the reconfiguration `change`. `later` has the proposals after it, in order. */
export function nextLeader(leader: ServerSpec, change: AckSet, later: readonly AckSet[]): number {
  const members = change.among.at(-1) as QuorumVerifier;
  if (isSameVoter(leader, members.member(leader.sid))) return leader.sid;
  const consecutiveAcks = (sid: number): number => {
    const end = later.findIndex(
      ({ among, acks }) => !acks.has(sid) || among.some((verifier) => !verifier.isVoter(sid)),
    );
    return end < 0 ? later.length : end;
  };
  const candidates = members.voters.filter((sid) => sid !== leader.sid && change.acks.has(sid));
  return candidates.sort((a, b) => consecutiveAcks(b) - consecutiveAcks(a) || a - b)[0] as number;
}
