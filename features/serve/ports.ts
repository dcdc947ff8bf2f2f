/** Assigns local ports to the client ports of simulated hosts. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { servedRole } from '../../core/plugin/loading/served-role.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import type { Neighbour, PortForward } from '../live/gateway/endpoints.ts';
import type { PortRequest } from '../machine/network/published-port.ts';
import { checkPort, type ForwardingOptions, parseForwarding } from './forwarding.ts';
import { planTlsPorts, type ServedTls, type UserStores } from './tls/served-tls.ts';

const ANY_FREE_PORT = 0;

export interface PortPlan {
  /** The local port for each host's client port. A free port is picked if the entry is 0 or missing. */
  readonly ports: Readonly<Record<string, number>>;
  /** Additional simulated ports to forward, such as peer ports. */
  readonly forwards?: readonly PortForward[];
  /** The forwarded ports of real members. */
  readonly memberForwards?: readonly PortRequest[];
  /** The ports with TLS, and their certificates. */
  readonly tls?: ServedTls;
  /** Opens the web ports of all daemons. */
  readonly web?: boolean;
  /** External programs that simulated hosts can reach by name, such as a server's peers. */
  readonly neighbours?: readonly Neighbour[];
  /** The hosts that get a connect string of their own. */
  readonly clientHosts?: readonly string[];
}

export interface PortOptions {
  /** The first host's port; the other hosts get consecutive ports. Undefined: any free ports. */
  readonly first?: number;
  /** The local port for individual hosts. 0 picks a free port. */
  readonly byHost?: Readonly<Record<string, number>>;
  /** If true, web ports are forwarded too, so the cluster need not have client ports. */
  readonly web?: boolean | undefined;
  /** The hosts that get a connect string of their own. */
  readonly clients?: readonly string[] | undefined;
}

/**
 * Validates the ports to open, and generates certificates if any port has TLS.
 * @throws QuorateError for invalid hosts, ports and key stores
 */
export function planPorts(
  cluster: ClusterModel,
  registry: Registry,
  options: PortOptions & ForwardingOptions & UserStores,
): PortPlan {
  const ports = assignClientPorts(cluster, registry, options);
  const forwarding = parseForwarding(cluster, registry, options);
  const servers = cluster.hosts.filter(({ name }) => name in ports);
  const role = registry.roles.get(servedRole(registry) ?? '')?.definition;

  const clientHosts = checkClientHosts(cluster, options.clients ?? []);
  if (clientHosts.length > 0 && servers.length === 0)
    throw new QuorateError('serve/no-client-port', { file: cluster.file });

  const tls = planTlsPorts(servers, role, options);
  return { ports, ...forwarding, clientHosts, web: options.web, tls };
}

function checkClientHosts({ hosts }: ClusterModel, wanted: readonly string[]): string[] {
  const names = hosts.map(({ name }) => name);
  const unknownHost = [wanted].flat().find((name) => !names.includes(name));
  if (unknownHost === undefined) return unique([wanted].flat());
  throw new QuorateError('serve/no-client-host', { host: unknownHost, hosts: formatList(names) });
}

/** Returns the local port for each server's host. */
function assignClientPorts(
  cluster: ClusterModel,
  registry: Registry,
  { first, byHost = {}, web }: PortOptions,
): Readonly<Record<string, number>> {
  const { file, hosts } = cluster;
  const serverRole = servedRole(registry);
  const serverHosts = hosts.flatMap(({ name, roles }) =>
    roles.some((role) => role === serverRole) ? [name] : [],
  );
  const hasWeb = web && [...registry.roles.values()].some(({ definition }) => definition.webPort);
  const servesNothing =
    serverHosts.length === 0 && !hasWeb && commandPrograms(cluster).length === 0;
  if (servesNothing) throw new QuorateError('serve/no-client-port', { file });

  const unknownHost = Object.keys(byHost).find((name) => !serverHosts.includes(name));
  if (unknownHost !== undefined)
    throw new QuorateError('serve/no-such-host', {
      host: unknownHost,
      hosts: formatList(serverHosts),
    });

  const defaultPort = (index: number) => (first ? first + index : ANY_FREE_PORT);
  return Object.fromEntries(
    serverHosts.map((name, index) => [
      name,
      checkPort(byHost[name] ?? defaultPort(index), ANY_FREE_PORT),
    ]),
  );
}
