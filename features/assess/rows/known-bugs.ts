/** Decides from the release and the fault which known bugs a failure can meet, whatever a run happens to do. */

import type { KnownRisk } from '../../../core/plugin/declarations/service.ts';
import { faultFacts } from '../../trials/facts.ts';
import type { BugRisk } from '../assessment.ts';
import type { Injection, SingleFailure } from './failures.ts';
import type { TrialConfig } from './scenarios.ts';

type BugContext = Pick<TrialConfig, 'cluster' | 'services'>;

export function bugsOfFailure(
  { injections }: Pick<SingleFailure, 'injections'>,
  { cluster, services }: BugContext,
): (KnownRisk & Pick<BugRisk, 'bug' | 'service'>)[] {
  const fixed = cluster.hosts[0]?.release?.fixedBugs ?? [];
  return services.flatMap(({ name: service, plugin }) =>
    Object.entries(plugin.service?.knownBugs ?? {}).flatMap(([bug, risk]) => {
      const isMet = injections.some((injection) => meetsRisk(injection, risk));
      return isMet && !fixed.includes(bug) ? { ...risk, bug, service } : [];
    }),
  );
}

function meetsRisk({ fault, role, hosts, leads }: Injection, risk: KnownRisk): boolean {
  const roles = role === undefined ? hosts.flatMap((host) => host.roles) : [role];
  const hitLeaderRoles = leads.filter((ledRole) => roles.includes(ledRole));
  return risk.isMetBy(faultFacts(fault), { roles, leads: hitLeaderRoles });
}

export function listRisks(failures: readonly SingleFailure[], config: BugContext): BugRisk[] {
  const risks = new Map<string, BugRisk>();
  for (const failure of failures) {
    for (const { bug, service, what, failsRow } of bugsOfFailure(failure, config)) {
      const rows = [...(risks.get(bug)?.rows ?? []), failure.name];
      if (!failsRow) risks.set(bug, { bug, service, what, rows });
    }
  }
  return [...risks.values()];
}
