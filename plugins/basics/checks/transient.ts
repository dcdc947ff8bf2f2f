/** The states of processes that end by themselves. A strict run does not require a check on them to last. */

import type { CheckWorld, ClusterPlan } from '../../../core/plugin/index.ts';
import { memoize } from '../../../core/plugin/internal.ts';

export const plannedRoles = memoize(
  ({ hosts }: ClusterPlan) => new Set(hosts.flatMap(({ roles }) => roles)),
);

/** Whether the program is no daemon, but comes and goes like the task of a job. */
export function isTask(program: string, world: CheckWorld): boolean {
  return !plannedRoles(world.cluster).has(program) && !world.roles.get(program)?.runsOn;
}

/** A daemon that starts or takes part in an election moves on, and so does the holder of a lock that changes hands. */
export function isTransientState(role: string, state: string, world: CheckWorld): boolean {
  const { states = [], standing = {}, takesTurnsAt } = world.roles.get(role) ?? {};
  if (!states.includes(state)) return state === 'starting';
  return standing[state] === 'seeks' || takesTurnsAt !== undefined;
}

/** A group elects a leader if it has none. The absence of a transient state is meant to last. */
export function isTransientCount(
  { role, state }: { readonly role: string; readonly state?: string | undefined },
  count: number,
  world: CheckWorld,
): boolean {
  if (isTask(role, world)) return count > 0;
  if (state === undefined) return false;
  if (count > 0) return isTransientState(role, state, world);
  const { standing = {} } = world.roles.get(role) ?? {};
  const hasLeader = world.processes(role).some((one) => standing[one.state ?? ''] === 'leads');
  return standing[state] !== 'seeks' && Object.values(standing).includes('leads') && !hasLeader;
}
