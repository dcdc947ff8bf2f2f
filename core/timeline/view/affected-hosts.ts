/** Finds the hosts that a fault hit. */

import type { ClusterPlan } from '../../plugin/cluster-plan.ts';
import type { FaultState } from './fault-state.ts';

/** For a link fault, returns the side with fewer servers. */
export function affectedHosts(
  id: string,
  { faultState, cluster }: { readonly faultState: FaultState; readonly cluster: ClusterPlan },
): readonly string[] {
  const countServers = (names: readonly string[]) =>
    cluster.hosts.filter(({ name, roles }) => roles.length > 0 && names.includes(name)).length;
  const smallerSides = faultState.linksOf.get(id)?.flatMap(({ from, to }) => {
    const fromCount = countServers(from);
    const toCount = countServers(to);
    if (fromCount === toCount) return [...from, ...to];
    return fromCount < toCount ? from : to;
  });

  const { hosts } = faultState.injected.get(id)!;
  if (smallerSides) return smallerSides;
  return hosts.length > 0 ? hosts : [...(faultState.touchedBy.get(id) ?? [])];
}
