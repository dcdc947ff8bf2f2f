/** Client-side handling of paths: validation, connect strings and the chroot. */
import { pathProblem } from '../tree/path.ts';

/** Java's `IllegalArgumentException` for a malformed path. */
export class PathError extends Error {
  override name = 'PathError';
}

/** @throws PathError with the message of the Java client */
export function validatePath(path: string, isSequential = false): void {
  const problem = pathProblem(path, isSequential);
  if (problem !== undefined) throw new PathError(problem);
}

/** A parsed `host:port,host:port/chroot`. */
export interface ConnectString {
  readonly servers: readonly { readonly host: string; readonly port: number }[];
  /** The chroot path without a trailing slash, or empty if there is no chroot. */
  readonly chroot: string;
}

const DEFAULT_PORT = 2181;

/** @throws PathError for an invalid chroot or port, or an empty host list */
export function parseConnectString(text: string): ConnectString {
  const slash = text.indexOf('/');
  const chroot = slash < 0 || slash === text.length - 1 ? '' : text.slice(slash);
  if (chroot !== '') validatePath(chroot);

  const servers = (slash < 0 ? text : text.slice(0, slash))
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const colon = part.lastIndexOf(':');
      if (colon < 0) return { host: part, port: DEFAULT_PORT };
      return { host: part.slice(0, colon), port: readPort(part.slice(colon + 1)) };
    });
  if (servers.length === 0) throw new PathError('A HostProvider may not be empty!');
  return { servers, chroot };
}

/** Accepts the ports that `Integer.parseInt` and `InetSocketAddress` accept. */
function readPort(text: string): number {
  if (text === '') return DEFAULT_PORT;
  const port = /^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isNaN(port)) throw new PathError(`For input string: "${text}"`);
  if (port < 0 || port > 65_535) throw new PathError(`port out of range:${port}`);
  return port;
}

export function withChroot(chroot: string, path: string): string {
  if (chroot === '') return path;
  return path === '/' ? chroot : chroot + path;
}

export function withoutChroot(chroot: string, path: string): string {
  if (chroot === '' || !path.startsWith(chroot)) return path;
  return path.length === chroot.length ? '/' : path.slice(chroot.length);
}
