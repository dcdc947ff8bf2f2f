/** Finds single points of failure: roles with too few processes to survive losing one, however they are configured. */

import { concat, joinTexts, msg, render, type Translatable, term } from '../base/errors/message.ts';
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
function hasQuorum(votes: readonly (Vote & { readonly isLeft: boolean })[]): boolean {
  const groups = groupBy(
    votes.filter(({ weight }) => weight > 0),
    ({ group = '' }) => group,
  );
  const won = groups.filter(
    (group) =>
      group.reduce((lead, { weight, isLeft }) => lead + (isLeft ? weight : -weight), 0) > 0,
  );
  return won.length > groups.length / 2;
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
  const needed = [
    ...masterRoleQuorums(registry.plugins),
    ...workers.map((role) => [role, 'one'] as const),
  ];

  return needed.flatMap(([role, needs]) => {
    const votes = hosts.flatMap((host) =>
      host.roles.flatMap((candidate) => {
        if (candidate !== role) return [];
        const vote = voteOf(host, role, registry.plugins);
        return { ...vote, host: host.name, isLeft: !isLost(host.name, role) };
      }),
    );

    const voters = votes.filter(({ weight }) => weight > 0);
    const lost = voters.flatMap(({ host, isLeft }) => (isLeft ? [] : host));
    if (lost.length === 0) return [];
    if (needs === 'all') {
      const advice = msg`[needs-every-daemon] The service needs every ${role}, so no configuration change helps.`;
      return [render({ role, advice })];
    }
    if (needs === 'one' ? lost.length < voters.length : hasQuorum(voters)) return [];

    const where = unique(lost);
    if (voters.some(({ group }) => group !== undefined)) {
      const hosts = joinTexts(where, concat` ${term('and')} `);
      const advice = msg`[weights-leave-no-quorum] Without ${hosts}, the groups and weights of ${role} leave no quorum. Spread the weight across more hosts.`;
      return [render({ role, advice })];
    }

    const share =
      voters.length === 1
        ? msg`[the-only] the only ${role}`
        : msg`[some-of-role] ${lost.length} of the ${voters.length} ${role}s`;
    const what = msg`[hosts-have] ${joinTexts(where, concat` ${term('and')} `)} ${where.length > 1 ? 'have' : 'has'} ${share}`;
    const more =
      needs === 'one'
        ? msg`[add-second] Add a second ${role}`
        : msg`[run-three-since] Run three ${role}s, so that a majority survives`;

    // Several hosts are lost together only if they share a rack or a site.
    const spread =
      where.length > 1
        ? msg`[spread-over-racks] Spread them over more racks or sites`
        : msg`[place-them-apart] Put them on separate hosts`;
    const add = lost.length > 1 ? spread : more;

    return [
      render({ role, advice: msg`[so-no-key] ${what}, so no configuration change helps. ${add}.` }),
    ];
  });
}
