/** Finds single points of failure: roles with too few processes to survive losing one, however they are configured. */

import {
  concat,
  joinTexts,
  msg,
  render,
  type Text,
  type Translatable,
  term,
} from '../base/errors/message.ts';
import { groupBy, unique } from '../base/util/lists.ts';
import type { ClusterPlan, HostPlan } from '../plugin/cluster-plan.ts';
import { leadingStates, type NeededDaemons, type Vote } from '../plugin/declarations/service.ts';
import type { Registry } from '../plugin/loading/registry.ts';

export interface SinglePointOfFailure extends Translatable {
  readonly role: string;
  /** One or two sentences: what is lost, and what to add. */
  readonly advice: string;
}

/** Maps each master role to how many of its processes must be working. */
export function masterRoleQuorums(
  plugins: Registry['plugins'],
): ReadonlyMap<string, NeededDaemons> {
  return new Map(
    plugins.flatMap(({ service, roles = {} }): (readonly [string, NeededDaemons])[] => {
      if (service?.masters) return Object.entries(service.masters);
      const leaders = Object.keys(roles).filter((role) => leadingStates(roles[role]!).length > 0);
      return leaders.map((role) => [role, 'one'] as const);
    }),
  );
}

export function voteOf(host: HostPlan, role: string, plugins: Registry['plugins']): Vote {
  const owner = plugins.find(({ service }) => service?.masters?.[role] !== undefined);
  return owner?.service?.voteOf?.(host, role) ?? { weight: 1 };
}

/**
 * Whether the survivors (`isLeft`) have more than half of the weight in more than half of the groups. Votes without a
 * group form one group, which makes this a plain majority.
 */
function hasQuorum(votes: readonly Voter[]): boolean {
  const groups = groupBy(
    votes.filter(({ weight }) => weight > 0),
    ({ group = '' }) => group,
  );
  return groups.filter(keepsMajorityOfWeight).length > groups.length / 2;
}

function keepsMajorityOfWeight(group: readonly Voter[]): boolean {
  const survivorsLead = group.reduce(
    (lead, { weight, isLeft }) => lead + (isLeft ? weight : -weight),
    0,
  );
  return survivorsLead > 0;
}

/**
 * Returns advice for each role that one failure leaves with too few processes. `isLost` says which processes the
 * failure takes down. A role needs all of its processes, one of them, or a quorum; those with weight 0 do not count.
 */
export function findSinglePoints(
  { hosts }: ClusterPlan,
  registry: Registry,
  isLost: (host: string, role: string) => boolean,
): SinglePointOfFailure[] {
  const workers = registry.plugins.flatMap(({ service }) => service?.workers ?? []);
  const needsByRole = [
    ...masterRoleQuorums(registry.plugins),
    ...workers.map((role) => [role, 'one'] as const),
  ];

  return needsByRole.flatMap(([role, needs]) => {
    const voters: Voter[] = [];
    for (const host of hosts) {
      for (const hostRole of host.roles) {
        if (hostRole !== role) continue;
        const vote = voteOf(host, role, registry.plugins);
        if (vote.weight > 0)
          voters.push({ ...vote, host: host.name, isLeft: !isLost(host.name, role) });
      }
    }

    if (hasEnoughLeft(voters, needs)) return [];

    return [render({ role, advice: adviseRedundancy(role, needs, voters) })];
  });
}

interface Voter extends Vote {
  readonly host: string;
  /** Whether the process survives the failure. */
  readonly isLeft: boolean;
}

function hasEnoughLeft(voters: readonly Voter[], needs: NeededDaemons): boolean {
  if (voters.every(({ isLeft }) => isLeft)) return true;
  if (needs === 'all') return false;
  return needs === 'one' ? voters.some(({ isLeft }) => isLeft) : hasQuorum(voters);
}

function adviseRedundancy(role: string, needs: NeededDaemons, voters: readonly Voter[]): Text {
  if (needs === 'all') return msg`[needs-every-daemon] The service needs every ${role}.`;

  const lost = voters.filter(({ isLeft }) => !isLeft);
  const lostHosts = unique(lost.map(({ host }) => host));
  const hostList = joinTexts(lostHosts, concat` ${term('and')} `);
  if (voters.some(({ group }) => group !== undefined))
    return msg`[weights-leave-no-quorum] Without ${hostList}, the groups and weights of ${role} leave no quorum. Spread the weight across more hosts.`;

  const share =
    voters.length === 1
      ? msg`[the-only] the only ${role}`
      : msg`[some-of-role] ${lost.length} of the ${voters.length} ${role}s`;
  const cause = msg`[hosts-have] ${hostList} ${lostHosts.length > 1 ? 'have' : 'has'} ${share}`;
  const remedy = lost.length > 1 ? adviseSpreading(lostHosts) : adviseAdding(role, needs);
  return msg`[so-no-key] ${cause}, without which the service stops. ${remedy}.`;
}

/** Several hosts are lost together only if they share a rack or a site. */
function adviseSpreading(lostHosts: readonly string[]): Text {
  if (lostHosts.length > 1) return msg`[spread-over-racks] Spread them over more racks or sites`;
  return msg`[place-them-apart] Put them on separate hosts`;
}

function adviseAdding(role: string, needs: NeededDaemons): Text {
  if (needs === 'one') return msg`[add-second] Add a second ${role}`;
  return msg`[run-three-since] Run three ${role}s, so that a majority survives`;
}
