/** Assigns ports of this machine to the client ports of hosts. */

import { QuorateError } from '../errors/quorate-error.ts';
import { formatList } from '../plugin/problem.ts';
import type { Registry } from '../plugin/registry.ts';
import type { RoleServing } from '../plugin/role.ts';
import type { ClusterModel } from '../scenario/model.ts';
import { servedRole } from '../scenario/run/live/serving.ts';
import { MAX_PORT } from './endpoints.ts';
import { type ForwardingOptions, parseForwarding } from './forwarding.ts';
import type { ServeRequest } from './served-run.ts';
import { servedTls, type UserStores } from './tls/served-tls.ts';

export type PortPlan = Pick<ServeRequest, 'ports' | 'doors' | 'web' | 'tls' | 'neighbours'>;

export interface PortOptions {
  /** The first host's port; the other hosts get consecutive ports. Undefined: any free ports. */
  readonly first: number | undefined;
  /** 0: a free port. */
  readonly byHost: Readonly<Record<string, number>>;
  /** Web ports are served too, so a cluster without client ports is allowed. */
  readonly web?: boolean | undefined;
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
  const { web } = options;
  const ports = assignClientPorts(cluster, registry, options);
  const forwarding = parseForwarding(cluster, options);
  const servers = cluster.hosts.filter(({ name }) => name in ports);
  const role = registry.roles.get(servedRole(registry) ?? '')?.definition;
  const tls = servedTls(servers, role, options);
  return { ports, ...forwarding, ...(web && { web }), ...(tls && { tls }) };
}

/** Returns what the plugin of the served role declares about serving it. */
export function servingDeclaration({ roles }: Registry): RoleServing | undefined {
  return [...roles.values()].find(({ definition }) => definition.serving)?.definition.serving;
}

/** Returns the local port for each server's host. */
function assignClientPorts(
  { file, hosts }: ClusterModel,
  registry: Registry,
  { first, byHost, web }: PortOptions,
): Readonly<Record<string, number>> {
  const server = servedRole(registry);
  const names = hosts.flatMap(({ name, roles }) =>
    roles.some((role) => role === server) ? [name] : [],
  );
  const hasWeb = web && [...registry.roles.values()].some(({ definition }) => definition.webPort);
  if (names.length === 0 && !hasWeb) throw new QuorateError('serve/no-client-port', { file });
  for (const host of Object.keys(byHost)) {
    if (!names.includes(host)) {
      throw new QuorateError('serve/no-such-host', { host, hosts: formatList(names) });
    }
  }
  const ports = names.map((name, at) => {
    return [name, byHost[name] ?? (first ? first + at : 0)] as const;
  });
  for (const [, port] of ports) {
    if (!(Number.isInteger(port) && port >= 0 && port <= MAX_PORT)) {
      throw new QuorateError('serve/bad-port', { text: String(port) });
    }
  }
  return Object.fromEntries(ports);
}
