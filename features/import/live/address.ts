/** Parses the URLs of a running cluster, and decides where each connection goes and which credentials it gets. */

import { BlockList, isIP } from 'node:net';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { DaemonAddress } from '../../../core/plugin/declarations/published.ts';
import { withoutCredentials } from '../../source-files/url.ts';

export interface GivenAddress extends DaemonAddress {
  /** `user:password` for HTTP Basic. */
  readonly login?: string;
  /** The value of `?user.name=`, for Hadoop's simple authentication. */
  readonly userName?: string;
}

/** As in curl: an empty part on the left matches any, and an empty one on the right stays as it is. */
export interface ConnectTo {
  readonly host: string;
  readonly port: string;
  readonly toHost: string;
  readonly toPort: string;
}

const DEFAULT_PORTS = { http: 80, https: 443, zk: 2181 } as const;
const CONNECT_TO = /^(\[[^\]]*\]|[^:]*):(\d*):(\[[^\]]*\]|[^:]*):(\d*)$/;
const COMMA_BEFORE_URL = /,(?=[a-z]+:\/\/)/i;
const ZOOKEEPER_SERVERS = /^zk:\/\/([^/@]*)(\/|$)/i;
const USER_NAME_PARAMETER = /\buser\.name=[^&]*/;
const MAX_PORT = 65_535;

/** Link-local addresses, where clouds serve credentials. No daemon of a cluster is there. */
const LINK_LOCAL_ADDRESSES = new BlockList();
LINK_LOCAL_ADDRESSES.addSubnet('169.254.0.0', 16);
LINK_LOCAL_ADDRESSES.addSubnet('fe80::', 10, 'ipv6');

/** Reads URLs that commas separate. In `zk://a:2181,b:2181`, the second has the scheme of the first. */
export function parseAddresses(text: string): GivenAddress[] {
  return text.split(COMMA_BEFORE_URL).flatMap((url) => {
    const servers = ZOOKEEPER_SERVERS.exec(url)?.[1];
    if (servers === undefined) return [parseAddress(url)];
    return servers.split(',').map((server) => parseAddress(`zk://${server}`));
  });
}

/** @throws QuorateError import/bad-url */
function parseAddress(text: string): GivenAddress {
  const url = URL.canParse(text.trim()) ? new URL(text.trim()) : undefined;
  const scheme = url?.protocol.slice(0, -1) ?? '';
  if (!url?.hostname || !Object.hasOwn(DEFAULT_PORTS, scheme) || hasAtSignAfterHost(url))
    throw new QuorateError('import/bad-url', { url: withoutCredentials(text) });

  const path = scheme === 'zk' ? '' : url.pathname.replace(/\/+$/, '');
  const validScheme = scheme as DaemonAddress['scheme'];
  const userName = url.searchParams.get('user.name');

  return {
    scheme: validScheme,
    host: withoutBrackets(url.hostname),
    port: url.port === '' ? DEFAULT_PORTS[validScheme] : Number(url.port),
    ...(path && { path }),
    ...(url.username && { login: `${percentDecode(url.username)}:${percentDecode(url.password)}` }),
    ...(userName && { userName }),
  };
}

/** A `#`, `?` or `/` in a password ends the host early, and a part of the password would pass for the port. */
function hasAtSignAfterHost({ pathname, search, hash }: URL): boolean {
  const afterHost = pathname + search.replace(USER_NAME_PARAMETER, '') + hash;
  return afterHost.includes('@');
}

/** Decodes the text as the value of a query parameter, because `decodeURIComponent` throws on a stray `%`. */
function percentDecode(text: string): string {
  const queryValue = text.replace(/[+&]/g, encodeURIComponent);
  return new URLSearchParams(`v=${queryValue}`).get('v')!;
}

/** The address as a URL, without credentials. */
export function formatAddress({ scheme, host, port, path = '' }: DaemonAddress): string {
  return `${scheme}://${isIP(host) === 6 ? `[${host}]` : host}:${port}${path}`;
}

/** @throws QuorateError import/bad-connect-to */
export function parseConnectTo(text: string): ConnectTo {
  const [matched, host = '', port = '', toHost = '', toPort = ''] =
    CONNECT_TO.exec(text.trim()) ?? [];
  if (!matched || Math.max(Number(port), Number(toPort)) > MAX_PORT)
    throw new QuorateError('import/bad-connect-to', { text });
  return { host: withoutBrackets(host), port, toHost: withoutBrackets(toHost), toPort };
}

/** Returns where the connection goes. The first rule that matches counts. */
export function destinationOf({ host, port }: DaemonAddress, rules: readonly ConnectTo[]) {
  const rule = rules.find(
    (other) =>
      ['', host.toLowerCase()].includes(other.host.toLowerCase()) &&
      ['', `${port}`].includes(other.port),
  );
  return { host: rule?.toHost || host, port: Number(rule?.toPort || port) };
}

/** Whether an address is well-formed and not blocked. Addresses from other daemons' responses are untrusted input. */
export function isContactable({ host, port }: Omit<DaemonAddress, 'scheme'>): boolean {
  const family = isIP(host);
  const isHost =
    family === 0
      ? /^\w[\w.-]*$/.test(host)
      : !LINK_LOCAL_ADDRESSES.check(host, family === 4 ? 'ipv4' : 'ipv6');
  return isHost && Number.isInteger(port) && port > 0 && port <= MAX_PORT;
}

/**
 * Finds the user-supplied URL whose credentials may be sent to `address`. The host must be the same, and so must the
 * scheme, except for an upgrade from HTTP to HTTPS.
 */
export function credentialsFor(
  address: DaemonAddress,
  given: readonly GivenAddress[],
): GivenAddress | undefined {
  const eligible = given.filter(
    ({ host, scheme, login, userName }) =>
      (login || userName) &&
      host.toLowerCase() === address.host.toLowerCase() &&
      (scheme === address.scheme || (scheme === 'http' && address.scheme === 'https')),
  );
  const samePort = eligible.filter(({ port }) => port === address.port);
  return samePort.find(({ path }) => path === address.path) ?? samePort[0] ?? eligible[0];
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, '$1');
}
