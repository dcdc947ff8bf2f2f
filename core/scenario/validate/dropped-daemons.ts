/** Warns of the daemons of an extended cluster that no longer run because of the roles of the extension. */

import { groupBy, unique } from '../../base/util/lists.ts';
import type { ClusterPlan } from '../../plugin/cluster-plan.ts';
import { type Registry, roleIndex } from '../../plugin/loading/registry.ts';
import { formatList, warning } from '../../plugin/values/problem.ts';
import type { Problem } from '../../plugin/values/source.ts';
import { readCluster } from './cluster.ts';
import type { HostLayers, ReplacedRoles } from './host-layers.ts';
import type { ClusterSource } from './plan-hosts.ts';

/** Warns about daemons that were dropped because `roles` replaced an inherited list. A host range gets one warning. */
export function droppedDaemons(
  { hosts }: ClusterPlan,
  replaced: readonly ReplacedRoles[],
  registry: Registry,
): Problem[] {
  const rolesByName = roleIndex(registry.roles);
  const losses = replaced.flatMap(({ host, earlier, at }) => {
    const plan = hosts.find(({ name }) => name === host);
    const dropped = earlier
      .map((word) => rolesByName.get(word.toLowerCase())?.role ?? word)
      .filter((role) => plan && !plan.roles.includes(role));
    return dropped.length > 0 ? { host, roles: unique(dropped), at } : [];
  });

  return groupBy(losses, ({ roles, at }) => JSON.stringify([roles, at])).map((group) => {
    const { roles, at } = group[0]!;
    const facts = {
      roles: formatList(roles, 'and', roles.length),
      hosts: formatList(group.map(({ host }) => host)),
    };
    return warning('cluster/roles-replaced', facts, at);
  });
}

/**
 * Warns about default daemons that were dropped. A plugin may run its daemon on every host of a cluster without roles,
 * but stops doing so once an extending file gives any host a role.
 */
export function droppedDefaults(
  { hosts }: ClusterPlan,
  layers: HostLayers,
  source: Omit<ClusterSource, 'origins' | 'claims'>,
): Problem[] {
  if (!layers.firstRoles) return [];

  const { at, hosts: entries } = layers.firstRoles;
  const clusterWithoutRoles = readCluster({
    ...source,
    root: layers.applyTo(source.root, entries),
    reporter: { problem() {}, warning() {} },
    origins: new Map(),
    claims: new Map(),
  });
  const pluginsWithDefaults = source.registry.plugins.filter(({ conf }) => conf);

  return pluginsWithDefaults
    .flatMap(({ roles = {} }) => Object.keys(roles))
    .flatMap((role) => {
      const ranByDefaultOn = (name: string) =>
        clusterWithoutRoles?.hosts.some((old) => old.name === name && old.roles.includes(role));
      const hostsLosingRole = hosts.filter(
        ({ name, roles }) => !roles.includes(role) && ranByDefaultOn(name),
      );
      const facts = { role, hosts: formatList(hostsLosingRole.map(({ name }) => name)) };
      return hostsLosingRole.length > 0 ? warning('cluster/default-dropped', facts, at) : [];
    });
}
