/** Finds where a cluster is probably not the one that its author meant: a system that does not run, or an unasked voter. */

import type { ClusterPlan, HostPlan, PluginDefinition } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../plugin/loading/reserved.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { MapEntry, Problem, Span } from '../../plugin/values/source.ts';
import { addedVoter } from '../../rules/files/added-voter.ts';
import { giveRole, noDaemon } from '../../rules/files/no-daemon.ts';
import { isClusterName, NAME_PREFIX } from '../named-clusters.ts';
import type { ConfOrigins } from './origins.ts';
import { warningsOn } from './rule-warnings.ts';

/** The warnings that keep a scenario from passing. */
export const SURPRISES: readonly string[] = [noDaemon.code, addedVoter.code];

/** Whether the plugin writes keys from the roles. Its system is then meant to run from the start. */
export function placesDaemons({ conf, wiring, roles }: PluginDefinition): boolean {
  return roles !== undefined && (conf ?? wiring) !== undefined;
}

export function runsAnyRole(
  { hosts }: Pick<ClusterPlan, 'hosts'>,
  { roles = {} }: PluginDefinition,
): boolean {
  return hosts.some((host) => host.roles.some((role) => Object.hasOwn(roles, role)));
}

/** @param named the plugins under `plugins:`, each with its place there */
export function pluginsWithoutDaemons(
  cluster: ClusterPlan,
  named: ReadonlyMap<PluginDefinition, Span>,
): Problem[] {
  return [...named].flatMap(([definition, at]) => {
    const { name: plugin, roles = {}, services = [] } = definition;
    const role = Object.keys(roles).find((name) => !services.includes(name));
    if (role === undefined) return [];

    const isRunning = runsAnyRole(cluster, definition);
    const hasNamedCluster = isClusterName(NAME_PREFIX + plugin);
    // The remaining built-in plugins need no daemons: they support other systems, or their programs are started by
    // steps.
    if (!hasNamedCluster && BUILT_IN_PLUGINS.includes(plugin)) return [];

    if (hasNamedCluster || placesDaemons(definition))
      return warningsOn({ kind: 'listed-system', plugin, role, isRunning, hasNamedCluster }, at);
    return isRunning ? [] : warning('cluster/unused-roles', { plugin, role }, at, giveRole(role));
  });
}

/**
 * Warns about a host that has become a voter through a plugin's default, although the user gave it no such role.
 * @param added the entries of the hosts that a cluster adds to the one that it extends
 */
export function addedVoters(
  { hosts }: ClusterPlan,
  added: readonly MapEntry[],
  registry: Registry,
  origins: ConfOrigins,
  isClaimed: (host: string, role: string) => boolean,
): Problem[] {
  return added.flatMap(({ key, keyAt }) => {
    const host = hosts.find(({ name }) => name === key);
    const votes = (role: string) => registry.roles.get(role)?.definition.electorate !== undefined;
    const role = host?.roles.find((role) => votes(role) && !isClaimed(key, role));
    if (role === undefined) return [];

    const voter = { host: key, role, isNamedByDefault: isNamedByDefault(host!, origins) };
    return warningsOn({ kind: 'unassigned-voter', ...voter }, keyAt);
  });
}

/** Whether a value that a plugin has computed names the host, and none that the user has written. */
function isNamedByDefault({ name, conf }: HostPlan, origins: ConfOrigins): boolean {
  const kinds = Object.values(conf).flatMap((file) => {
    const originsByKey = origins.get(name)?.get(file.name);
    const settingsNamingHost = Object.entries(file.keys).filter(
      ([, value]) => value.split(':')[0] === name,
    );
    return settingsNamingHost.flatMap(([key]) => originsByKey?.get(key)?.kind ?? []);
  });
  return kinds.includes('computed') && !kinds.includes('written');
}
