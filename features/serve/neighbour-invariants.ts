/**
 * Turns off the invariants that would need the events of a real server. A neighbour emits none.
 *
 * A neighbour is a real program that simulated hosts can reach. If it appears to be one of a plugin's servers, that
 * plugin's invariants are turned off, and so are the invariants of other plugins that read its events.
 */

import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { eventKind, rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import { isLoopback } from '../../core/runner/specification.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { Neighbour, PortForward } from '../live/gateway/endpoints.ts';
import type { PortPlan } from './ports.ts';

export type DisabledInvariant = ScenarioModel['without'][number];

/** Returns the invariants to turn off, apart from those that the scenario has turned off itself. */
export function findUncheckableInvariants(
  { cluster, without }: ScenarioModel,
  registry: Registry,
  { neighbours = [], forwards = [] }: PortPlan,
): DisabledInvariant[] {
  const neighbourPlugins = neighbours.map((neighbour) => ({
    name: neighbour.name,
    plugins: cluster.hosts.flatMap((host) => [
      ...pluginsThatName(neighbour, host, registry),
      ...pluginsThatSharePorts(neighbour, forwards, host, registry),
    ]),
  }));

  return [...registry.invariants].flatMap(([invariant, { plugin, definition }]) => {
    if (without.some((disabled) => disabled.invariant === invariant)) return [];
    const events = Object.keys({ ...definition.background, ...definition.on });
    const observedPlugins = [
      plugin,
      ...events.map((name) => eventKind(plugin, name).split('/')[0]!),
    ];
    const servers = neighbourPlugins.filter(({ plugins }) =>
      plugins.some((name) => observedPlugins.includes(name)),
    );
    if (servers.length === 0) return [];
    const names = servers.map(({ name }) => name).join(', ');
    return { invariant, because: `the trace lacks the events of the real servers at ${names}` };
  });
}

export function withoutInvariants(
  scenario: ScenarioModel,
  disabled: readonly DisabledInvariant[],
): ScenarioModel {
  return { ...scenario, without: [...scenario.without, ...disabled] };
}

/** Returns the plugins whose configuration files name the neighbour as a server. */
function pluginsThatName(
  { name, routes }: Neighbour,
  host: HostPlan,
  { plugins, roles, configurationFiles }: Registry,
): string[] {
  const byName = plugins.flatMap((plugin) =>
    (plugin.namedHosts?.(host) ?? [])
      .filter((named) => named.name === name)
      .map(({ role = '' }) => roles.get(role)?.plugin ?? rootPluginOf(plugin.name)),
  );

  // `namedHosts` omits loopback addresses.
  const hasAddress = (text = '') =>
    isLoopback(name) && routes.some(({ port }) => text.includes(`${name}:${port}`));
  const byAddress = [...configurationFiles].filter(([file]) => hasAddress(host.conf[file]?.text));
  return [...byName, ...byAddress.map(([, { plugin }]) => plugin)];
}

/**
 * Recognises a server that joins later, and so is in no configuration file yet: either the neighbour listens on a
 * daemon's port, or a daemon's peer port is forwarded.
 */
function pluginsThatSharePorts(
  { routes }: Neighbour,
  forwards: readonly PortForward[],
  host: HostPlan,
  { roles }: Registry,
): string[] {
  return host.roles.flatMap((role) => {
    const { plugin, definition } = roles.get(role)!;
    const clientPort = definition.port?.(host);
    const ports = definition.ports?.(host) ?? [clientPort];
    const tlsPorts = definition.tls?.(host).ports.map(({ port }) => port) ?? [];
    const isBetweenDaemons = (port: number) =>
      ports.includes(port) && port !== clientPort && !tlsPorts.includes(port);
    const isReached = forwards.some(
      (forward) => forward.host === host.name && isBetweenDaemons(forward.port),
    );
    return isReached || routes.some(({ port }) => ports.includes(port)) ? plugin : [];
  });
}
