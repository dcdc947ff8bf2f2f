/**
 * Validates two options of `quorate serve`: `forward`, which maps local ports to any port of a simulated host,
 * and `neighbours`, the external programs that simulated hosts can reach by name or loopback address.
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { hostPlan } from '../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { isLoopback } from '../../core/runner/specification.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import { realRolesOn, simulatedPortsOn } from '../../core/scenario/real-members.ts';
import type { Endpoint, Neighbour, PortForward } from '../live/gateway/endpoints.ts';
import { MAX_PORT, portName } from '../live/gateway/endpoints.ts';
import { LOOPBACK } from '../machine/network/loopback.ts';
import type { PortRequest } from '../machine/network/published-port.ts';

/** Maps a simulated port to a local port. 0 picks a free local port. */
export type PortMap = Readonly<Record<number, number>>;

/** Like {@link PortMap}, and a port of a real member may be written as `53/udp`. */
export type ForwardedPorts = Readonly<Record<number | `${number}/${'tcp' | 'udp'}`, number>>;

export interface ForwardingOptions {
  /** Host -> the ports to open to real programs, each with its local port. */
  readonly forward?: Readonly<Record<string, ForwardedPorts>>;
  /** Real programs that simulated hosts can reach: name or address -> simulated port -> real port. */
  readonly neighbours?: Readonly<Record<string, PortMap>>;
}

/** Maps forwarded ports to their local addresses: `m1:3888` -> `127.0.0.1:40123`. */
export function addressesByHostPort(
  endpoints: readonly Endpoint[],
): Readonly<Record<string, string>> {
  const nameOf = (endpoint: Endpoint) => `${endpoint.host}:${portName(endpoint)}`;
  return Object.fromEntries(
    uniqueBy(endpoints, nameOf).map((endpoint) => [nameOf(endpoint), endpoint.address]),
  );
}

export interface Forwarding {
  /** To simulated daemons. */
  readonly forwards: readonly PortForward[];
  /** To real members. */
  readonly memberForwards: readonly PortRequest[];
  readonly neighbours: readonly Neighbour[];
}

/** @throws QuorateError serve/no-udp, serve/unknown-host, serve/bad-neighbour, serve/bad-port */
export function parseForwarding(
  cluster: ClusterModel,
  registry: Registry,
  options: ForwardingOptions,
): Forwarding {
  const { neighbours = {} } = options;
  const portsByHost = options.forward ?? {};
  const names = cluster.hosts.map(({ name }) => name);
  const unknown = Object.keys(portsByHost).find((host) => !names.includes(host));
  if (unknown !== undefined)
    throw new QuorateError('serve/unknown-host', { host: unknown, hosts: formatList(names) });

  for (const name of Object.keys(neighbours)) {
    const isReserved = name === LOOPBACK || names.includes(name);
    if (isReserved || !/^[\w.-]+$/.test(name))
      throw new QuorateError('serve/bad-neighbour', { name });
  }

  const requests = Object.entries(portsByHost).flatMap(([host, ports]) => requestsOf(host, ports));
  const isOfMember = (request: PortRequest) => reachesMember(request, cluster, registry);
  return {
    forwards: requests.filter((request) => !isOfMember(request)).map(toSimulatedForward),
    memberForwards: requests.filter(isOfMember),
    neighbours: Object.entries(neighbours).map(([name, ports]) => {
      const address = isLoopback(name) ? name : LOOPBACK;
      return { name, routes: portPairs(ports).map(([port, at]) => ({ port, at, address })) };
    }),
  };
}

function requestsOf(host: string, ports: ForwardedPorts): PortRequest[] {
  return Object.entries(ports).map(([key, localPort]) => ({
    host,
    port: checkPort(Number(key.replace(/\/(tcp|udp)$/, '')), 1),
    protocol: key.endsWith('/udp') ? 'udp' : 'tcp',
    localPorts: checkPort(localPort, 0) === 0 ? [] : [localPort],
  }));
}

/** Without an isolated network, a member's only port in the cluster is its `http` port, which is a simulated one. */
function reachesMember(
  { host, port }: PortRequest,
  cluster: ClusterModel,
  registry: Registry,
): boolean {
  if (!cluster.network.isolated || realRolesOn(cluster, host).length === 0) return false;
  return !simulatedPortsOn(hostPlan(cluster, host), cluster, registry).includes(port);
}

function toSimulatedForward({
  host,
  port,
  protocol,
  localPorts: [at = 0],
}: PortRequest): PortForward {
  if (protocol === 'udp') throw new QuorateError('serve/no-udp', { name: `${host}:${port}/udp` });
  return { host, port, at };
}

function portPairs(ports: PortMap): [number, number][] {
  return Object.entries(ports).map(([port, localPort]) => [
    checkPort(Number(port), 1),
    checkPort(localPort, 1),
  ]);
}

/** Returns `port` if it is an integer from `min` to 65535. @throws QuorateError serve/bad-port */
export function checkPort(port: number, min: number): number {
  if (Number.isInteger(port) && port >= min && port <= MAX_PORT) return port;
  throw new QuorateError('serve/bad-port', { text: String(port) });
}
