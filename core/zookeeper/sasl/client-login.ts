/** The client's side of a SASL login, with DIGEST-MD5 or simulated Kerberos. */

import type { System } from '../../simulator/host/system.ts';
import { javaBoolean } from '../../stdlib/java/index.ts';
import { encodeUtf8 } from '../protocol/jute.ts';
import { digestResponse, newNonce, parseDirectives } from './digest-md5.ts';
import { JAAS_KEY, type KerberosLogin, type Login, LoginError, logIn, readJaas } from './login.ts';
import type { SaslMechanism } from './mechanism.ts';
import { clientToken } from './simulated-kerberos.ts';

/** The client's side of one login. */
export interface SaslClient extends SaslMechanism {
  readonly mechanism: Login['mechanism'];
  readonly user: string;
  readonly first: Uint8Array;
  readonly kerberos?: KerberosLogin;
}

/**
 * Starts the client's SASL login. Returns undefined if the JVM has no JAAS file or `zookeeper.sasl.client` is false.
 * @throws LoginError or JaasError if the file has no usable login. The Java client then continues unauthenticated
 */
export function clientLogin(
  sys: System,
  properties: ReadonlyMap<string, string>,
): SaslClient | undefined {
  const path = properties.get(JAAS_KEY);
  if (path === undefined || !javaBoolean(properties.get('zookeeper.sasl.client') ?? 'true'))
    return undefined;

  const name = loginContextOf(properties);
  const section = readJaas(sys, path, properties).get(name);
  if (!section) {
    const text = `No JAAS configuration section named '${name}' was found in specified JAAS configuration file: '${path}'.`;
    throw new LoginError(text);
  }

  const login = logIn(sys, section);
  if (login.mechanism === 'GSSAPI') return new KerberosClient(login);

  const { options } = login;
  const nonce = () => newNonce(sys.random('sasl client'));
  return new DigestClient(options.get('username') ?? '', options.get('password') ?? '', nonce);
}

/** The name of the client's section in the JAAS file. */
export function loginContextOf(properties: ReadonlyMap<string, string>): string {
  return properties.get('zookeeper.sasl.clientconfig') ?? 'Client';
}

class DigestClient implements SaslClient {
  readonly mechanism = 'DIGEST-MD5';
  readonly first = new Uint8Array(0);
  isComplete = false;

  constructor(
    readonly user: string,
    private readonly password: string,
    private readonly nonce: () => string,
  ) {}

  answer(token: Uint8Array): Uint8Array | undefined {
    const directives = parseDirectives(token);
    this.isComplete = directives.has('rspauth');
    if (this.isComplete) return undefined;
    const { user: username, password } = this;
    return encodeUtf8(digestResponse({ username, password }, directives, this.nonce()));
  }
}

class KerberosClient implements SaslClient {
  readonly mechanism = 'GSSAPI';
  isComplete = false;

  constructor(readonly kerberos: KerberosLogin) {}

  get user(): string {
    return this.kerberos.principal;
  }

  get first(): Uint8Array {
    return clientToken(this.user);
  }

  /** Answers the server's token. An empty token means that the login is complete. */
  answer(token: Uint8Array): Uint8Array | undefined {
    this.isComplete = token.length === 0;
    return this.isComplete ? undefined : clientToken(this.user);
  }
}
