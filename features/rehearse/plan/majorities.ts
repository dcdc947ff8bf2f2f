/**
 * Finds changes of votes that a rolling restart cannot make safely.
 *
 * During the restart, some daemons count the old voters and some the new ones. Only one leader can be elected if
 * every old majority shares a voter with every new majority. That always holds if one vote changes. But suppose that
 * z1 loses its vote and z4 gains one: z1 and z2 are a majority of z1 to z3, while z3 and z4 are a majority of z2 to z4.
 *
 * Daemons that come or go are no such change, because a plan adds and removes them one at a time beforehand.
 */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { groupsOf } from '../../changes/tolerance.ts';

export interface DisjointMajorities {
  readonly role: string;
  /** The hosts whose daemon gains or loses its vote. */
  readonly hosts: readonly string[];
}

interface Member {
  readonly name: string;
  readonly votedBefore: boolean;
  readonly votesAfter: boolean;
}

export function listDisjointMajorities({ cluster, target }: RolloutClusters): DisjointMajorities[] {
  const { registry, model } = cluster;

  return [...masterRoleQuorums(registry.plugins)].flatMap(([role, needed]) => {
    if (needed !== 'majority') return [];

    const hasVote = (host: HostPlan) => voteOf(host, role, registry.plugins).weight > 0;
    const memberOf = (host: HostPlan): Member => {
      const old = hostNamed(model.hosts, host.name);
      const votedBefore = hasVote(old?.roles.includes(role) ? old : host);
      return { name: host.name, votedBefore, votesAfter: hasVote(host) };
    };

    return groupsOf(role, target, registry)
      .map((hosts) => hosts.map(memberOf))
      .filter((members) => !majoritiesOverlap(members))
      .map((members) => {
        const changed = members.filter(({ votedBefore, votesAfter }) => votedBefore !== votesAfter);
        return { role, hosts: changed.map(({ name }) => name) };
      });
  });
}

function majoritiesOverlap(members: readonly Member[]): boolean {
  const oldMajority = majorityOf(members.filter(({ votedBefore }) => votedBefore).length);
  const newMajority = majorityOf(members.filter(({ votesAfter }) => votesAfter).length);
  const everVoting = members.filter(({ votedBefore, votesAfter }) => votedBefore || votesAfter);
  return oldMajority + newMajority > everVoting.length;
}

function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
