/** The URLs of `curl` and `wget`. The standard `URL` class would rewrite the host and escape the path. */

import type { HttpTarget } from '../../../core/stdlib/http/index.ts';

export interface Url extends HttpTarget {
  /** In lowercase. */
  readonly scheme: string;
  /** The user and the password keep their percent escapes. */
  readonly user: string | undefined;
  readonly password: string | undefined;
}

export interface InvalidUrl {
  readonly invalid: 'host' | 'port';
}

const PARTS = /^(?:([a-z][a-z\d+.-]*):\/\/)?([^/?#]*)([^#]*)/i;
const AUTHORITY = /^(?:([^:@]*)(?::([^@]*))?@)?(\[[^\]]*\]|[^:]*):?(.*)/;
const MAX_PORT = 65_535;

/** Parses `[SCHEME://][USER[:PASSWORD]@]HOST[:PORT][PATH]`. The path includes the query, but not the fragment. */
export function parseUrl(text: string): Url | InvalidUrl {
  const [, writtenScheme = 'http', authority = '', rest = ''] = PARTS.exec(text)!;
  const [, user, password, host = '', digits = ''] = AUTHORITY.exec(authority)!;
  if (host === '') return { invalid: 'host' };
  if (/\D/.test(digits) || Number(digits) > MAX_PORT) return { invalid: 'port' };
  const scheme = writtenScheme.toLowerCase();
  const port = digits === '' ? defaultPort(scheme) : Number(digits);
  return { scheme, user, password, host, port, path: rest.startsWith('/') ? rest : `/${rest}` };
}

export function defaultPort(scheme: string): number {
  return scheme === 'https' ? 443 : 80;
}

/** The `Authorization` header for the login in a URL, if it has one. */
export function basicLoginOf({ user, password = '' }: Url): Record<string, string> {
  if (user === undefined) return {};
  const bytes = String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`));
  const decoded = bytes.replace(/%([\da-f]{2})/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  return { Authorization: `Basic ${btoa(decoded)}` };
}
