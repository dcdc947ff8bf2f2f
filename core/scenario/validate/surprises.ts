/** Finds where a cluster is probably not the one that its author meant: a system that does not run, or an unasked voter. */

import { msg } from '../../base/errors/message.ts';
import type { ClusterPlan, HostPlan, PluginDefinition } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { BUILT_IN_PLUGINS } from '../../plugin/loading/reserved.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { MapEntry, Problem, Span } from '../../plugin/values/source.ts';
import { isClusterName, NAME_PREFIX } from '../named-clusters.ts';
import type { ConfOrigins } from './origins.ts';

/** The warnings for which `--strict` fails a scenario. */
export const SURPRISES: readonly string[] = ['cluster/no-daemon', 'cluster/added-voter'];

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
    if (role === undefined || runsAnyRole(cluster, definition)) return [];
    if (isClusterName(NAME_PREFIX + plugin))
      return warning('cluster/no-daemon', { plugin, role }, at);
    // The remaining built-in plugins need no daemons: they support other systems, or their programs are started by
    // steps.
    if (BUILT_IN_PLUGINS.includes(plugin)) return [];

    const code = placesDaemons(definition) ? 'cluster/no-daemon' : 'cluster/unused-roles';
    const hint = msg`[give-role] Assign one of the plugin's roles to a host, as in \`roles: [${role}]\`.`;
    return warning(code, { plugin, role }, at, hint);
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
    if (role === undefined || !isNamedByDefault(host!, origins)) return [];
    return warning('cluster/added-voter', { host: key, role }, keyAt);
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
