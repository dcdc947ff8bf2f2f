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
  const sides = faultState.linksOf.get(id)?.flatMap(({ from, to }) => {
    const more = countServers(from) - countServers(to);
    return [...(more <= 0 ? from : []), ...(more >= 0 ? to : [])];
  });
  const { hosts } = faultState.injected.get(id)!;
  return sides ?? (hosts.length > 0 ? hosts : [...(faultState.touchedBy.get(id) ?? [])]);
}
