/** Turns Compose services into hosts: one for each replica, or one for several services that share a network namespace. */

import { replicaNames, validHostName } from '../../source-files/host-names.ts';
import type { ConfFile, SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { serviceNamed } from './compose-container.ts';
import type { ComposeField, ComposeModel } from './compose-model.ts';
import { containerRestartBehaviour } from './compose-restart.ts';
import {
  hasDaemon,
  isGlobal,
  namespaceOwner,
  networkMode,
  type Service,
} from './compose-services.ts';
import { containerStartContext } from './container.ts';

export function machinesByService(
  model: ComposeModel,
  services: readonly Service[],
  copies: readonly ConfFile[],
  systems: PluginCatalog,
): Map<Service, SourceHost[]> {
  const confText = copies.map(({ text }) => text).join();
  const machines = new Map(
    services.map((service) => [service, machinesOf(model, service, confText, systems)]),
  );
  shareHosts(model, machines);
  return machines;
}

/** @param confText the texts of all configuration files */
function machinesOf(
  model: ComposeModel,
  service: Service,
  confText: string,
  systems: PluginCatalog,
): SourceHost[] {
  const { field, container, daemons } = service;
  const count = Number(field.get('deploy', 'replicas').text ?? field.get('scale').text ?? 1);
  const [name = '', ...aliases] = container.spec.names.map(validHostName);
  const [address] = field
    .get('networks')
    .entries.flatMap(([, network]) => network.get('ipv4_address').text || []);
  const hasNodeName = networkMode(field).text === 'host';
  const keepsAddress = hasNodeName || address !== undefined;

  const common = {
    ...daemons,
    kind: container.spec.image,
    hasNodeName,
    countFrom: isGlobal(field)
      ? {
          group: service.name,
          supply: `the number of nodes, as \`replicas\` of \`${service.name}\``,
        }
      : undefined,
    pod: containerRestartBehaviour(field, container.spec, keepsAddress, systems),
    start: containerStartContext([container.spec], systems),
  };

  // The name that Compose generates for a container. Compose v1 joined the parts with `_` instead of `-`.
  const generatedAliases = (number: number) =>
    ['-', '_']
      .map((separator) => [model.name, service.name, number].join(separator))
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
function shareHosts(model: ComposeModel, machines: Map<Service, SourceHost[]>): void {
  const services = [...machines.keys()];
  const onHostNetwork = services.filter(
    (service) => networkMode(service.field).text === 'host' && hasDaemon(service),
  );
  const roles = onHostNetwork.flatMap(({ daemons }) => [
    ...new Set([...daemons.roles, ...(daemons.likely ?? [])]),
  ]);

  // A host runs each role once, so host-network services stay separate hosts if any two share a role.
  const isOneHost = new Set(roles).size === roles.length;
  for (const service of services) {
    const sharesHostNetwork = isOneHost && onHostNetwork.includes(service);
    const owner = sharesHostNetwork ? onHostNetwork[0] : findNetworkOwner(model, service, services);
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
  model: ComposeModel,
  { field }: Service,
  services: readonly Service[],
): Service | undefined {
  const reference = namespaceOwner(field) ?? '';
  const [ownerName] = serviceNamed(model, reference) ?? [];
  return services.find(({ name }) => name === ownerName);
}

/** Maps the name of each service with several replicas to their host names. */
export function replicaGroups(
  machines: ReadonlyMap<Service, readonly SourceHost[]>,
): Map<string, string[]> {
  const replicated = [...machines].filter(([, replicas]) => replicas.length > 1);
  return new Map(
    replicated.map(([service, replicas]) => [service.name, replicas.map(({ name }) => name)]),
  );
}

/** The lines that `extra_hosts` adds to `/etc/hosts`. */
export function extraHosts(service: ComposeField): { name: string; address: string }[] {
  const field = service.get('extra_hosts');
  const lines = [
    ...field.texts,
    ...field.entries.flatMap(([name, { texts }]) => texts.map((text) => `${name}=${text}`)),
  ];
  return lines.flatMap((line) => {
    const [, name, address] = /^([^=:]+)[=:]\s*([\d.]+)$/.exec(line.trim()) ?? [];
    return name && address ? [{ name, address }] : [];
  });
}
