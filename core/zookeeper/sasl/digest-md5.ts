/** The SASL mechanism DIGEST-MD5 (RFC 2831), for authentication only: no integrity or encryption. */

import { createHash } from 'node:crypto';
import type { Random } from '../../simulator/host/system.ts';
import { SaslError } from './mechanism.ts';

/** ZooKeeper's clients and servers hard-code this realm. */
export const REALM = 'zk-sasl-md5';
export const DIGEST_URI = `zookeeper/${REALM}`;
/** The nonce count is always 1, since each nonce is used once. */
const NONCE_COUNT = '00000001';
const NONCE_LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'];
const NONCE_LENGTH = 40;

const VIOLATION = 'DIGEST-MD5: digest response format violation.';

type Directives = ReadonlyMap<string, string>;

/** Parses directives such as `realm="…",nonce="…"`. Quotes are optional, and the last duplicate wins. */
export function parseDirectives(token: Uint8Array): Directives {
  const text = new TextDecoder().decode(token);
  const matches = text.matchAll(/([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^,\s]*))/g);
  return new Map(
    [...matches].map(([, key = '', quoted, plain = '']) => {
      return [key.toLowerCase(), quoted?.replace(/\\(.)/g, '$1') ?? plain];
    }),
  );
}

export function newNonce(random: Random): string {
  return Array.from({ length: NONCE_LENGTH }, () => random.pick(NONCE_LETTERS)).join('');
}

export function digestChallenge(nonce: string): string {
  return `realm="${REALM}",nonce="${nonce}",charset=utf-8,algorithm=md5-sess`;
}

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** The client's answer to a challenge. */
export function digestResponse(
  { username, password }: Credentials,
  directives: Directives,
  cnonce: string,
): string {
  const realm = directives.get('realm') ?? '';
  const nonce = directives.get('nonce') ?? '';
  const answer = new Map([
    ['username', username],
    ['realm', realm],
    ['nonce', nonce],
    ['cnonce', cnonce],
    ['digest-uri', DIGEST_URI],
    ['authzid', username],
  ]);
  const response = responseValue('AUTHENTICATE', answer, password);

  return (
    `charset=utf-8,username="${quote(username)}",realm="${quote(realm)}",nonce="${quote(nonce)}",` +
    `nc=${NONCE_COUNT},cnonce="${cnonce}",digest-uri="${DIGEST_URI}",maxbuf=65536,` +
    `response=${response},qop=auth,authzid="${quote(username)}"`
  );
}

/**
 * Checks a client's answer. `passwordOf` may return undefined for an unknown user.
 * @returns the user, and the proof that this server knows the password
 * @throws SaslError
 */
export function verifyDigestResponse(
  answer: Directives,
  nonce: string,
  passwordOf: (username: string) => string | undefined,
): { readonly username: string; readonly proof: string } {
  const username = answer.get('username');
  if (username === undefined) throw new SaslError(`${VIOLATION} Missing username.`);

  const realm = answer.get('realm') ?? '';
  if (realm !== REALM) throw new SaslError(`${VIOLATION} Nonexistent realm: ${realm}`);
  if (answer.get('nonce') !== nonce) throw new SaslError(`${VIOLATION} Mismatched nonce.`);
  if (!answer.has('cnonce')) throw new SaslError(`${VIOLATION} Missing cnonce.`);

  const count = answer.get('nc') ?? NONCE_COUNT;
  if (Number.parseInt(count, 16) !== 1) {
    throw new SaslError(`${VIOLATION} Nonce count does not match: ${count}`);
  }

  const protection = answer.get('qop') ?? 'auth';
  if (protection !== 'auth') {
    throw new SaslError(`DIGEST-MD5: server does not support  qop: ${protection}`);
  }

  const uri = answer.get('digest-uri') ?? 'null';
  if (uri.toLowerCase() !== DIGEST_URI) {
    throw new SaslError(`${VIOLATION} Mismatched URI: ${uri}; expecting: ${DIGEST_URI}`);
  }

  const password = passwordOf(username);
  const expected = responseValue('AUTHENTICATE', answer, password ?? '');
  if (password === undefined || answer.get('response') !== expected) {
    throw new SaslError(`${VIOLATION} Mismatched response.`);
  }
  return { username, proof: `rspauth=${responseValue('', answer, password)}` };
}

/** The `response-value` of RFC 2831. `method` is empty for the server's proof. */
function responseValue(method: string, values: Directives, password: string): string {
  const value = (key: string) => values.get(key) ?? '';
  const authzid = values.has('authzid') ? `:${value('authzid')}` : '';
  const secret = md5(`${value('username')}:${value('realm')}:${password}`).digest();
  const session = createHash('md5')
    .update(secret)
    .update(`:${value('nonce')}:${value('cnonce')}${authzid}`)
    .digest('hex');
  const target = md5(`${method}:${value('digest-uri')}`).digest('hex');
  const once = `${value('nonce')}:${NONCE_COUNT}:${value('cnonce')}:auth`;
  return md5(`${session}:${once}:${target}`).digest('hex');
}

const md5 = (text: string) => createHash('md5').update(text);

function quote(text: string): string {
  return text.replace(/["\\]/g, '\\$&');
}
