/** The arithmetic of a quorum in words, for conditions and checks. */

import { msg, type Text } from '../../base/errors/message.ts';
import { groupBy } from '../../base/util/lists.ts';
import type { Peer } from '../../simulator/host/published.ts';

export interface VoteCount {
  /** `3 of 4 votes` */
  readonly needs: Text;
  /** `2 (m1, m2)` */
  readonly has: Text;
  readonly facts: {
    readonly unit: 'votes' | 'weight' | 'groups';
    readonly needed: number;
    readonly total: number;
    readonly present: number;
    readonly voters: readonly string[];
  };
}

export function countVotes(peers: readonly Peer[], counts: (peer: Peer) => boolean): VoteCount {
  const { unit, total, present } = tally(peers, counts);
  const needed = Math.floor(total / 2) + 1;
  const needs = {
    votes: msg`[quorum-of-votes] ${needed} of ${total} votes`,
    weight: msg`[quorum-of-weight] a weight of ${needed} out of ${total}`,
    groups: msg`[quorum-of-groups] a majority in ${needed} of ${total} groups`,
  }[unit];

  const voters = peers.filter(counts).map(({ host }) => host);
  const has =
    unit === 'votes'
      ? `${present} (${voters.join(', ')})`
      : msg`[quorum-with-votes] ${present} (votes: ${voters.join(', ')})`;

  return {
    needs,
    has: voters.length > 0 ? has : '0',
    facts: { unit, needed, total, present, voters },
  };
}

function tally(
  peers: readonly Peer[],
  counts: (peer: Peer) => boolean,
): Pick<VoteCount['facts'], 'unit' | 'total' | 'present'> {
  const groups = groupBy(peers, ({ votingGroup = 0 }) => String(votingGroup)).filter(
    (group) => weightOf(group) > 0,
  );
  if (groups.length > 1) {
    const won = groups.filter((group) => weightOf(group.filter(counts)) > weightOf(group) / 2);
    return { unit: 'groups', total: groups.length, present: won.length };
  }

  const isWeighted = peers.some(({ weight = 1 }) => weight !== 1);
  return {
    unit: isWeighted ? 'weight' : 'votes',
    total: weightOf(peers),
    present: weightOf(peers.filter(counts)),
  };
}

function weightOf(peers: readonly Peer[]): number {
  return peers.reduce((sum, { weight = 1 }) => sum + weight, 0);
}
