/** What the views of a run are told about its plugins. */

import type { Registry } from '../../plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../plugin/loading/reserved.ts';
import type { ClusterModel } from '../../scenario/model.ts';
import { sortByDependencies } from '../../scenario/validate/start-roles.ts';
import { eventKindsForFaults } from '../assertions/check-needs.ts';
import type { ViewSources } from './step-view.ts';

/** The kinds of events that quorums and faults read, whatever the scenario checks. */
export function alwaysRecordedKinds(registry: Registry): Set<string> {
  const roles = [...registry.roles.values()];
  const quorumKinds = roles.flatMap((role) => role.definition.quorum?.kinds ?? []);
  return new Set([...quorumKinds, ...eventKindsForFaults(registry)]);
}

export function userRoleNames({ roles }: Registry): Set<string> {
  const userRoles = [...roles].filter(([, { plugin }]) => !BUILT_IN_PLUGINS.includes(plugin));
  return new Set(userRoles.map(([name]) => name));
}

/** The plugins that have a role on some host, in the order of their dependencies. */
export function deployedSystems(
  registry: Registry,
  { hosts }: ClusterModel,
): ViewSources['systems'] {
  const roles = hosts.flatMap((host) => host.roles);
  const deployedPlugins = new Set(roles.map((role) => registry.roles.get(role)?.plugin));

  return sortByDependencies(registry.plugins)
    .filter(({ name }) => deployedPlugins.has(name))
    .map(({ name, writes, redundancy }) => ({ name, writes, redundancy }));
}
