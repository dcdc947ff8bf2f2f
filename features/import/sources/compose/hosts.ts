/** Turns Compose services into hosts: one for each replica, or one for several services that share a network namespace. */

import type { ComposeProject } from '../../../compose/project.ts';
import { replicaNames, validHostName } from '../../../source-files/host-names.ts';
import type { ConfFile, SourceHost } from '../../reading.ts';
import type { PluginCatalog } from '../../systems.ts';
import { containerStartContext } from '../container.ts';
import { containerRestartBehaviour } from './restart.ts';
import { hasDaemon, type Service } from './services.ts';

export function machinesByService(
  project: ComposeProject,
  services: readonly Service[],
  copies: readonly ConfFile[],
  systems: PluginCatalog,
): Map<Service, SourceHost[]> {
  const confText = copies.map(({ text }) => text).join();
  const machines = new Map(
    services.map((service) => [service, machinesOf(service, confText, systems)]),
  );
  shareHosts(project, machines);
  return machines;
}

/** @param confText the texts of all configuration files */
function machinesOf(
  { definition, container, daemons }: Service,
  confText: string,
  systems: PluginCatalog,
): SourceHost[] {
  const { name: serviceName, replicas: count, networks } = definition;
  const [name = '', ...aliases] = container.spec.names.map(validHostName);
  const address = networks.fixedAddress;
  const hasNodeName = networks.mode?.name === 'host';
  const keepsAddress = hasNodeName || address !== undefined;

  const common = {
    ...daemons,
    kind: container.spec.image,
    hasNodeName,
    countFrom: definition.isGlobal
      ? {
          group: serviceName,
          supply: `the number of nodes, as \`replicas\` of \`${serviceName}\``,
        }
      : undefined,
    pod: containerRestartBehaviour(definition, container.spec, keepsAddress, systems),
    start: containerStartContext([container.spec], systems),
  };

  const generatedAliases = (number: number) =>
    ['-', '_']
      .map((separator) => definition.generatedName(number, separator))
      .filter((alias) => confText.includes(alias));

  if (count !== 1) {
    return replicaNames(name, count, 1).map((replica, at) => ({
      ...common,
      name: replica,
      aliases: [name, ...aliases, ...generatedAliases(at + 1)],
    }));
  }

  // Prefer an alias without `_`, since Java rejects `_` in a URI's host name.
  const hostName = name.includes('_')
    ? (aliases.find((alias) => !alias.includes('_')) ?? name)
    : name;
  const hostAliases = [name, ...aliases, ...generatedAliases(1)].filter(
    (alias) => alias !== hostName,
  );
  return [{ ...common, name: hostName, aliases: hostAliases, address }];
}

/**
 * Merges services that share a network namespace, with another service or with the host, into one host. Each keeps its
 * entry in `machines`, but takes the host name of the namespace's owner.
 */
function shareHosts(project: ComposeProject, machines: Map<Service, SourceHost[]>): void {
  const services = [...machines.keys()];
  const onHostNetwork = services.filter(
    (service) => service.definition.networks.mode?.name === 'host' && hasDaemon(service),
  );
  const roles = onHostNetwork.flatMap(({ daemons }) => [
    ...new Set([...daemons.roles, ...(daemons.likely ?? [])]),
  ]);

  // A host runs each role once, so host-network services stay separate hosts if any two share a role.
  const isOneHost = new Set(roles).size === roles.length;
  for (const service of services) {
    const sharesHostNetwork = isOneHost && onHostNetwork.includes(service);
    const owner = sharesHostNetwork
      ? onHostNetwork[0]
      : findNetworkOwner(project, service, services);
    if (!owner) continue;

    const [ownerHost] = machines.get(owner)!;
    const [serviceHost] = machines.get(service)!;
    if (!ownerHost || !serviceHost) continue;

    const aliases = [serviceHost.name, ...(serviceHost.aliases ?? [])];
    machines.set(service, [{ ...serviceHost, name: ownerHost.name, aliases }]);
  }
}

/** Returns the service that `network_mode: service:NAME` or `container:NAME` refers to. */
function findNetworkOwner(
  project: ComposeProject,
  { definition }: Service,
  services: readonly Service[],
): Service | undefined {
  const owner = project.serviceNamed(definition.networks.mode?.owner ?? '');
  return services.find((service) => service.definition === owner);
}

/** Maps the name of each service with several replicas to their host names. */
export function replicaGroups(
  machines: ReadonlyMap<Service, readonly SourceHost[]>,
): Map<string, string[]> {
  const replicated = [...machines].filter(([, replicas]) => replicas.length > 1);
  return new Map(
    replicated.map(([service, replicas]) => [
      service.definition.name,
      replicas.map(({ name }) => name),
    ]),
  );
}
