/**
 * Fake GSSAPI tokens for simulated processes: they contain the client's principal and no proof. Real
 * clients' tokens are rejected, because verifying them needs a real KDC.
 */

import { SaslError } from './mechanism.ts';

const PREFIX = 'krb5 ';

export function clientToken(principal: string): Uint8Array {
  return new TextEncoder().encode(`${PREFIX}${principal}`);
}

/** Returns the principal in a fake token. @throws SaslError if the token is empty or a genuine GSSAPI token */
export function parseClientPrincipal(token: Uint8Array): string {
  const text = new TextDecoder().decode(token);
  if (text.startsWith(PREFIX)) return text.slice(PREFIX.length);
  const why = 'Defective token detected (Mechanism level: GSSHeader did not find the right tag)';
  throw new SaslError(`GSS initiate failed [Caused by GSSException: ${why}]`);
}

/** The server's token, which offers no security layer. */
export const SERVER_OFFER = new Uint8Array(32);
