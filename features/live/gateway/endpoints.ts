/** The connection points between the simulated network and this machine, as plain data. */

import { uniqueBy } from '../../../core/base/util/lists.ts';

export const MAX_PORT = 65_535;

/** Forwards the local port `at` to `port` of a simulated host. */
export interface PortForward {
  readonly host: string;
  readonly port: number;
  /** The local port. 0 picks a free port. */
  readonly at: number;
}

/** Redirects a simulated host's connections to `port` of a neighbour (an external program) to `address:at`. */
export interface NeighbourRoute {
  readonly port: number;
  readonly at: number;
  /** A loopback address. */
  readonly address: string;
}

/** A real program that appears as a host in the simulated network. */
export interface Neighbour {
  readonly name: string;
  readonly routes: readonly NeighbourRoute[];
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
  /** Set for a published UDP port. */
  readonly protocol?: 'udp';
  /** The local address, such as `127.0.0.1:40123`. */
  readonly address: string;
}

/** A local port that serves a simulated daemon's web UI. */
export interface WebEndpoint extends Endpoint {
  readonly daemon: string;
}

export interface Endpoints {
  readonly clients: readonly Endpoint[];
  /** The endpoints for TLS clients. */
  readonly secure: readonly Endpoint[];
  /** The ports that the `forward` option has opened, and those that a Compose file publishes. */
  readonly forwards: readonly Endpoint[];
  readonly ofHosts: readonly HostEndpoints[];
}

/** The endpoints whose connections originate on a simulated host. */
export interface HostEndpoints extends Pick<Endpoints, 'clients' | 'secure'> {
  readonly host: string;
}

/** Omits the hosts without such endpoints. */
export function connectStringsByHost(
  { ofHosts }: Endpoints,
  kind: 'clients' | 'secure',
): Readonly<Record<string, string>> {
  const having = ofHosts.filter((endpoints) => endpoints[kind].length > 0);
  return Object.fromEntries(
    having.map((endpoints) => [endpoints.host, connectString(endpoints[kind])]),
  );
}

/** Returns the connect string for clients, such as `127.0.0.1:2181,127.0.0.1:2182`. */
export function connectString(endpoints: readonly Endpoint[]): string {
  return endpoints.map(({ address }) => address).join(',');
}

export function addressesByHost(endpoints: readonly Endpoint[]): Readonly<Record<string, string>> {
  return Object.fromEntries(endpoints.map(({ host, address }) => [host, address]));
}

/** Such as `5432` or `53/udp`. */
export function portName({ port, protocol }: Endpoint): string {
  return protocol ? `${port}/${protocol}` : String(port);
}

/** The local addresses of one host's ports. Undefined if it has none. A port that is published twice has its first. */
export function addressesByPort(
  endpoints: readonly Endpoint[],
  host: string,
): Readonly<Record<string, string>> | undefined {
  const own = uniqueBy(
    endpoints.filter((endpoint) => endpoint.host === host),
    portName,
  );
  if (own.length === 0) return undefined;
  return Object.fromEntries(own.map((endpoint) => [portName(endpoint), endpoint.address]));
}

/** Daemon -> host -> URL: `{ NameNode: { m1: 'http://127.0.0.1:40123' } }`. */
export type WebUrls = Readonly<Record<string, Readonly<Record<string, string>>>>;

export function urlsByDaemon(web: readonly WebEndpoint[]): WebUrls {
  const urls: Record<string, Record<string, string>> = {};
  for (const { daemon, host, address } of web) {
    urls[daemon] = { ...urls[daemon], [host]: `http://${address}` };
  }
  return urls;
}

/** Whether both refer to the same port of the same simulated host. */
export function isSamePort(a: HostPort, b: HostPort): boolean {
  return a.host === b.host && a.port === b.port;
}

type HostPort = Pick<PortForward, 'host' | 'port'>;
