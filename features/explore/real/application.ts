/** Aims the storms of a Compose project's application at the services on which it depends. */

import { hasKnownWorkload, mainWorkloadOwner } from '../../../core/plugin/declarations/programs.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import type { FaultTargets, TargetRole } from '../storm/storm-random.ts';

/** The program that gets the requests, if the user has given a service of a Compose project a workload. */
export function applicationOf({ programs }: ClusterModel): string | undefined {
  const owner = mainWorkloadOwner(programs);
  return owner?.command?.image?.compose && !hasKnownWorkload(owner) ? owner.name : undefined;
}

/**
 * Puts the stores first, and the application last. Storms begin with a leader, or else with the first role. A single
 * server leads nobody, though: a cache that calls itself master would otherwise come before the database.
 */
export function withDependenciesFirst(targets: FaultTargets, cluster: ClusterModel): FaultTargets {
  const application = applicationOf(cluster);
  if (application === undefined || targets.roles.length === 1) return targets;

  const stores = cluster.programs!.filter(hasKnownWorkload).map(({ name }) => name);
  const rankOf = ({ role }: TargetRole) =>
    stores.includes(role) ? 0 : role === application ? 2 : 1;
  const roles = targets.roles
    .map((target) => (target.hosts.length > 1 ? target : { ...target, leads: undefined }))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  return { ...targets, roles };
}
