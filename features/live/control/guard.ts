/**
 * Access control for local servers. The control endpoint accepts local programs, which must send the token,
 * and rejects web pages, based on `Host` and the headers that browsers add. `quorate ui`
 * reuses these checks.
 */

import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';

/**
 * Checks that a request may use the control endpoint, and returns its path and query without the token. The token is
 * in a header, or begins the path: so a script can append `/step` to the URL that `serve` prints.
 * @throws QuorateError serve/foreign-host, serve/foreign-origin, serve/no-token
 */
export function checkAccess(
  { headers, url = '/' }: Pick<IncomingMessage, 'headers' | 'url'>,
  port: number,
  token: string,
): string {
  const { host = '', origin, authorization } = headers;
  if (!isOwnHost(headers, port)) {
    throw new QuorateError('serve/foreign-host', { host, own: ownHosts(port)[0]! });
  }
  const site = headers['sec-fetch-site'] ?? 'none';
  if (!isOwnOrigin(headers, port) || !['none', 'same-origin'].includes(String(site))) {
    throw new QuorateError('serve/foreign-origin', {
      origin: origin === undefined ? 'another site' : `\`${origin}\``,
    });
  }

  const [, inPath = '', rest = ''] = /^\/([^/?]*)\/?(.*)$/s.exec(url) ?? [];
  if (matchesToken(inPath, token)) return `/${rest}`;

  const [, inHeader = ''] = /^bearer +(.*)$/i.exec(authorization ?? '') ?? [];
  if (matchesToken(inHeader, token)) return url;
  throw new QuorateError('serve/no-token');
}

export function createToken(): string {
  return randomBytes(16).toString('base64url');
}

/** Checks the `Host` header, as a defence against DNS rebinding. */
export function isOwnHost({ host = '' }: IncomingHttpHeaders, port: number): boolean {
  return ownHosts(port).includes(host.toLowerCase());
}

/** Checks the `Origin` header, to reject scripts of other sites. */
export function isOwnOrigin({ origin }: IncomingHttpHeaders, port: number): boolean {
  return origin === undefined || ownHosts(port).some((host) => origin === `http://${host}`);
}

/** Compares the token in constant time. */
export function matchesToken(given: string, token: string): boolean {
  return timingSafeEqual(digest(given), digest(token));
}

function ownHosts(port: number): string[] {
  return [`127.0.0.1:${port}`, `localhost:${port}`];
}

function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
