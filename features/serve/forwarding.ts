/**
 * Validates two options of `quorate serve`: `forward`, which maps local ports to any port of a simulated host,
 * and `neighbours`, the external programs that simulated hosts can reach by name or loopback address.
 */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { isLoopback } from '../../core/runner/specification.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import type { Endpoint, Neighbour, PortForward } from '../live/gateway/endpoints.ts';
import { MAX_PORT } from '../live/gateway/endpoints.ts';
import { LOOPBACK } from '../machine/network/loopback.ts';

/** Maps a simulated port to a local port. 0 picks a free local port. */
export type PortMap = Readonly<Record<number, number>>;

export interface ForwardingOptions {
  /** Host -> the ports to open to real programs, each with its local port. */
  readonly forward?: Readonly<Record<string, PortMap>>;
  /** Real programs that simulated hosts can reach: name or address -> simulated port -> real port. */
  readonly neighbours?: Readonly<Record<string, PortMap>>;
}

/** Maps forwarded ports to their local addresses: `m1:3888` -> `127.0.0.1:40123`. */
export function addressesByHostPort(
  endpoints: readonly Endpoint[],
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    endpoints.map(({ host, port, address }) => [`${host}:${port}`, address]),
  );
}

/** @throws QuorateError serve/unknown-host, serve/bad-neighbour, serve/bad-port */
export function parseForwarding(
  { hosts }: ClusterModel,
  options: ForwardingOptions,
): { readonly forwards: readonly PortForward[]; readonly neighbours: readonly Neighbour[] } {
  const { neighbours = {} } = options;
  const portsByHost = options.forward ?? {};
  const names = hosts.map(({ name }) => name);
  const unknown = Object.keys(portsByHost).find((host) => !names.includes(host));
  if (unknown !== undefined)
    throw new QuorateError('serve/unknown-host', { host: unknown, hosts: formatList(names) });

  for (const name of Object.keys(neighbours)) {
    const isReserved = name === LOOPBACK || names.includes(name);
    if (isReserved || !/^[\w.-]+$/.test(name))
      throw new QuorateError('serve/bad-neighbour', { name });
  }

  return {
    forwards: Object.entries(portsByHost).flatMap(([host, ports]) =>
      portPairs(ports, 0).map(([port, at]) => ({ host, port, at })),
    ),
    neighbours: Object.entries(neighbours).map(([name, ports]) => {
      const address = isLoopback(name) ? name : LOOPBACK;
      return { name, routes: portPairs(ports, 1).map(([port, at]) => ({ port, at, address })) };
    }),
  };
}

function portPairs(ports: PortMap, minLocalPort: number): [number, number][] {
  return Object.entries(ports).map(([port, localPort]) => [
    checkPort(Number(port), 1),
    checkPort(localPort, minLocalPort),
  ]);
}

/** Returns `port` if it is an integer from `min` to 65535. @throws QuorateError serve/bad-port */
export function checkPort(port: number, min: number): number {
  if (Number.isInteger(port) && port >= min && port <= MAX_PORT) return port;
  throw new QuorateError('serve/bad-port', { text: String(port) });
}
