/** Converts container restart policies for the cluster file. Records an assumption where their effect is unknown. */

import { groupBy } from '../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../core/plugin/declarations/assumption.ts';
import type { HostPlan } from '../../core/plugin/declarations/define.ts';
import type { RestartPolicy } from '../../core/scenario/cluster-model.ts';
import type { Pod } from './pods.ts';
import { assume } from './wordings.ts';

export function restartPoliciesOf(
  hosts: readonly HostPlan[],
  pods: ReadonlyMap<string, Pod>,
): { policies: RestartPolicy[]; assumptions: Assumption[] } {
  const hostPolicies: RestartPolicy[] = [];
  const uncertainHosts: string[] = [];
  for (const { name, roles: hostRoles } of hosts) {
    const { restart, kind, restartsEmpty } = pods.get(name) ?? {};
    if (!restart || hostRoles.length === 0) continue;

    const roles = hostRoles.filter((role) => !restartsEmpty && restart.roles.includes(role));
    const runtime = kind === 'pod' ? 'kubernetes' : 'docker';
    if (roles.length < hostRoles.length) uncertainHosts.push(name);

    if (roles.length > 0)
      hostPolicies.push({
        hosts: [name],
        roles,
        runtime,
        restart: restart.when,
        retries: restart.retries,
      });
  }

  const policies = groupBy(hostPolicies, (policy) => JSON.stringify({ ...policy, hosts: [] })).map(
    (alike) => ({ ...alike[0]!, hosts: hostsOf(alike) }),
  );
  return { policies, assumptions: restartAssumptions(hostsOf(hostPolicies), uncertainHosts) };
}

function hostsOf(policies: readonly RestartPolicy[]): string[] {
  return policies.flatMap(({ hosts }) => hosts);
}

function restartAssumptions(
  hostsWithPolicy: readonly string[],
  uncertainHosts: readonly string[],
): Assumption[] {
  const assumptions: Assumption[] = [];
  if (hostsWithPolicy.length > 0)
    assumptions.push(stated(assume('restart-policy', { hosts: hostsWithPolicy })));
  if (uncertainHosts.length > 0)
    assumptions.push({
      ...assume('unknown-restart', { hosts: uncertainHosts }),
      affects: { verdicts: 'restarts', hosts: uncertainHosts },
      supply: '`restart-policies`, in the cluster file that `quorate init --conf` writes',
    });
  return assumptions;
}
