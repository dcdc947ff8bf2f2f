/** Finds the changes after which fewer daemons may fail at once. Single failures cannot show that. */

import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import { type ClusterPlan, type HostPlan, isNamed } from '../../core/plugin/cluster-plan.ts';
import type { SettingChange } from '../../core/plugin/declarations/procedure.ts';
import type { Vote } from '../../core/plugin/declarations/service.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { masterRoleQuorums, voteOf } from '../../core/scenario/single-points.ts';

/** Workers without data only share the load, so that more than this many are a matter of capacity. */
const USUAL_REPLICAS = 3;

export interface LowerTolerance {
  readonly role: string;
  /** How many daemons of the role may fail at once, whichever they are. */
  readonly before: number;
  readonly after: number;
}

export function listLowerTolerances(
  old: ClusterPlan,
  next: ClusterPlan,
  registry: Registry,
): LowerTolerance[] {
  const tolerances = [
    ...masterTolerances(old, next, registry),
    ...workerTolerances(old, next, registry),
  ];

  // Skip roles that are removed entirely, since `refusalsOfRoles` reports them.
  return tolerances.filter(({ before, after }) => after < before && after >= 0);
}

/** Compares each old group of masters with the new group that shares the most hosts with it. */
function masterTolerances(
  old: ClusterPlan,
  next: ClusterPlan,
  registry: Registry,
): LowerTolerance[] {
  const tolerances: LowerTolerance[] = [];
  for (const role of masterRoleQuorums(registry.plugins).keys()) {
    const newGroups = groupsOf(role, next, registry);
    for (const oldGroup of groupsOf(role, old, registry)) {
      const newGroup = maxBy(
        newGroups,
        (hosts) => hosts.filter((host) => hasHost(oldGroup, host)).length,
      );
      if (!newGroup) continue;

      const before = groupTolerance(role, oldGroup, registry);
      const after = groupTolerance(role, newGroup, registry);
      tolerances.push({ role, before, after });
    }
  }

  return tolerances;
}

function groupTolerance(role: string, hosts: readonly HostPlan[], { plugins }: Registry): number {
  const needs = masterRoleQuorums(plugins).get(role);
  if (needs === 'all') return 0;

  const voters = hosts
    .map((host) => voteOf(host, role, plugins))
    .filter(({ weight }) => weight > 0);
  const fatalFailures = needs === 'one' ? voters.length : failuresToEndQuorum(voters);
  return fatalFailures - 1;
}

function workerTolerances(
  old: ClusterPlan,
  next: ClusterPlan,
  { plugins }: Registry,
): LowerTolerance[] {
  return plugins.flatMap(({ service }) =>
    (service?.workers ?? []).map((role) => {
      // A lower number of replicas is judged as a key.
      const replicas = service?.replicas?.(next) ?? USUAL_REPLICAS;
      const toleranceOf = (side: ClusterPlan) => Math.min(replicas, hostsOf(role, side).length) - 1;
      return { role, before: toleranceOf(old), after: toleranceOf(next) };
    }),
  );
}

export function describeLowerTolerance({ role, before, after }: LowerTolerance): string {
  return `the number of simultaneous ${role} failures that can be tolerated drops from ${before} to ${after}`;
}

/** Whether a list of masters, such as a connect string, gets shorter and drops one that keeps running. */
export function dropsRunningMaster(
  { key, before = '', after = '' }: SettingChange,
  old: ClusterPlan,
  next: ClusterPlan,
  { plugins }: Registry,
): boolean {
  if (key === undefined) return false;

  const [oldHosts, newHosts] = [hostsIn(before, old), hostsIn(after, next)];
  if (newHosts.length === 0 || newHosts.length >= oldHosts.length) return false;

  const listedRoles = [...masterRoleQuorums(plugins).keys()].filter((role) =>
    oldHosts.every(({ roles }) => roles.includes(role)),
  );
  const stays = (role: string) => oldHosts.every((host) => hasHost(hostsOf(role, next), host));
  return listedRoles.length > 0 && listedRoles.every(stays);
}

function hostsIn(list: string, { hosts }: ClusterPlan): HostPlan[] {
  const words = list.split(/[\s,;:/]+/);
  return hosts.filter((host) => words.some((word) => word !== '' && isNamed(host, word)));
}

/**
 * A quorum ends once half of the groups have lost half of their weight. Returns the fewest failures that achieve this:
 * the heaviest members of the groups that are easiest to break. For three groups of three equal voters, that is 2 + 2 =
 * 4. Voters without a group form a single group.
 */
function failuresToEndQuorum(votes: readonly Vote[]): number {
  const failuresPerGroup = groupBy(votes, ({ group = '' }) => group).map(failuresToBreakGroup);
  const groupsToBreak = Math.ceil(failuresPerGroup.length / 2);
  return sum(failuresPerGroup.sort((a, b) => a - b).slice(0, groupsToBreak));
}

function failuresToBreakGroup(members: readonly Vote[]): number {
  const heaviestFirst = members.map(({ weight }) => weight).sort((a, b) => b - a);
  const losesHalf = (failures: number) =>
    2 * sum(heaviestFirst.slice(0, failures)) >= sum(heaviestFirst);
  return heaviestFirst.findIndex((_, at) => losesHalf(at + 1)) + 1;
}

/** The hosts of each ensemble or nameservice. */
export function groupsOf(role: string, cluster: ClusterPlan, { roles }: Registry): HostPlan[][] {
  return groupBy(
    hostsOf(role, cluster),
    (host) => roles.get(role)?.definition.group?.(host, cluster) ?? '',
  );
}

function hostsOf(role: string, { hosts }: ClusterPlan): HostPlan[] {
  return hosts.filter(({ roles }) => roles.includes(role));
}

function hasHost(hosts: readonly HostPlan[], { name }: HostPlan): boolean {
  return hosts.some((host) => isNamed(host, name));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
