/** `org.apache.hadoop.net.NetUtils`: network errors with Hadoop's messages. */

import { ERRNO_TEXT, type System, SystemError } from '../../../core/plugin/index.ts';
import {
  illegalArgument,
  JAVA,
  JavaException,
  serverAuthority,
  splitUri,
} from '../../../core/stdlib/java/index.ts';
import type { NetAddress } from './types.ts';

/** Returns this host as `m3/192.168.0.4`, with the address from `/etc/hosts` (`NetUtils.getHostname`). */
export function localHostName(sys: System): string {
  const { name } = sys.host;
  const address = addressOf(sys, name);
  if (address !== undefined) return `${name}/${address}`;
  return `${JAVA.unknownHost}: ${name}: ${name}: ${ERRNO_TEXT.ENOTFOUND}`;
}

/** Formats like `InetSocketAddress.toString`: `m1/192.168.0.2:9000`. Omits the IP if the host does not resolve. */
export function socketAddressText(sys: System, address: NetAddress): string {
  return formatSocketAddress(address, pinnedAddress(sys, address));
}

export function formatSocketAddress({ host, port }: NetAddress, ip: string | undefined): string {
  return ip === undefined ? `${host}:${port}` : `${host}/${ip}:${port}`;
}

const pinned = new WeakMap<System, WeakMap<NetAddress, string | undefined>>();

/** Resolves a `NetAddress` object on first use and caches the IP for the process, like an `InetSocketAddress`. */
export function pinnedAddress(sys: System, address: NetAddress): string | undefined {
  const ips = pinned.get(sys) ?? new WeakMap<NetAddress, string | undefined>();
  pinned.set(sys, ips);
  if (!ips.has(address)) ips.set(address, addressOf(sys, address.host));
  return ips.get(address);
}

/** The address of a host name, or undefined if `/etc/hosts` does not contain it. */
export function addressOf(sys: System, host: string): string | undefined {
  try {
    return sys.net.resolve(host);
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}

const HIGHEST_PORT = 65_535;

/** Parses `host:port` like `NetUtils.createSocketAddr`. @throws JavaException for an invalid address */
export function parseAddress(text: string, defaultPort = -1): NetAddress {
  const target = text.trim();
  const hasScheme = target.includes('://');
  const { authority = '', rest } = splitUri(hasScheme ? target : `//${target}`);
  const { host, port = defaultPort } = serverAuthority(authority) ?? {};
  // A path is allowed only after a scheme.
  if (host === undefined || port < 0 || (!hasScheme && rest.startsWith('/'))) {
    throw illegalArgument(`Does not contain a valid host:port authority: ${target}`);
  }
  if (port <= HIGHEST_PORT) return { host, port };
  throw illegalArgument(`port out of range:${port}`);
}

/** The address that a server binds to; undefined means all addresses. */
export function boundTo(host: string | undefined): string | undefined {
  return host === '0.0.0.0' ? undefined : host;
}

/** `SocketChannel[connected local=/192.168.0.4:41234 remote=m1/192.168.0.2:9000]` */
export function channelText(sys: System, remote: string, localPort: number | 'pending'): string {
  const state =
    localPort === 'pending'
      ? 'connection-pending'
      : `connected local=/${sys.host.address}:${localPort}`;
  return `java.nio.channels.SocketChannel[${state} remote=${remote}]`;
}

/** The Java exception for a failed system call; `message` undefined is Java's null. */
export interface Cause {
  readonly javaClass: string;
  readonly message?: string;
}

/** The exception that the JDK's channels throw for a system error. */
export function causeOf(error: SystemError, isConnecting: boolean): Cause {
  const message = ERRNO_TEXT[error.code];
  if (/^EADDR/.test(error.code)) return { javaClass: JAVA.bind, message };
  if (error.code === 'ECONNREFUSED') return { javaClass: JAVA.connect, message };
  if (error.code === 'ENOTFOUND') return { javaClass: JAVA.unknownHost };
  if (!isConnecting) return { javaClass: JAVA.io, message };
  if (error.code === 'EHOSTUNREACH') return { javaClass: JAVA.noRoute, message };
  return { javaClass: JAVA.connect, message };
}

/** A network error whose message names both endpoints. */
export class WrappedException extends JavaException {
  constructor(
    readonly original: Cause,
    message: string,
  ) {
    super(original.javaClass, message);
  }
}

const see = (page: string): string =>
  ` For more details see:  http://wiki.apache.org/hadoop/${page}`;

/** `NetUtils.wrapException`: returns an exception of the same class whose message names both endpoints. */
export function wrapException(sys: System, remote: NetAddress, cause: Cause): JavaException {
  const here = localHostName(sys);
  const text =
    cause.message === undefined ? cause.javaClass : `${cause.javaClass}: ${cause.message}`;
  const call = `Call From ${here} to ${remote.host}:${remote.port} failed on`;
  const details = `local host is: "${here}"; destination host is: "${remote.host}":${remote.port}; `;
  const wrap = (message: string) => new WrappedException(cause, message);

  switch (cause.javaClass) {
    case JAVA.connect:
      if (remote.host === '0.0.0.0' || remote.port === 0) {
        return wrap(`Your endpoint configuration is wrong;${see('UnsetHostnameOrPort')}`);
      }
      return wrap(`${call} connection exception: ${text};${see('ConnectionRefused')}`);
    case JAVA.unknownHost:
      return wrap(`Invalid host name: ${details}${text};${see('UnknownHost')}`);
    case JAVA.socketTimeout:
    case JAVA.connectTimeout:
      return wrap(`${call} socket timeout exception: ${text};${see('SocketTimeout')}`);
    case JAVA.noRoute: {
      const way = `No Route to Host from  ${here} to ${remote.host}:${remote.port}`;
      return wrap(`${way} failed on socket timeout exception: ${text};${see('NoRouteToHost')}`);
    }
    case JAVA.eof:
      return wrap(`End of File Exception between ${details}: ${text};${see('EOFException')}`);
    default: {
      const far = `DestHost:destPort ${remote.host}:${remote.port}`;
      const near = `LocalHost:localPort ${here}:0`;
      return wrap(`${far} , ${near}. Failed on local exception: ${text}`);
    }
  }
}

/**
 * `NetUtils.wrapException` for a server that cannot listen.
 * @param bound the bind address: `m1:9000`
 */
export function bindException(bound: NetAddress, error?: SystemError): JavaException {
  if (error?.code === 'ENOTFOUND') {
    const call = `Call From ${bound.host} to null:0 failed on socket exception`;
    const cause = `${JAVA.socket}: Unresolved address`;
    return new JavaException(JAVA.socket, `${call}: ${cause};${see('SocketException')}`);
  }
  const cause = `${JAVA.bind}: ${ERRNO_TEXT[error?.code ?? 'EADDRINUSE']}`;
  const message = `Problem binding to [${bound.host}:${bound.port}] ${cause};${see('BindException')}`;
  return new JavaException(JAVA.bind, message);
}
