/** Finds the TLS ports of a cluster under `quorate serve`, and chooses the certificates for external clients. */

import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { createSecureContext } from 'node:tls';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { RoleDefinition, RoleTls } from '../../../core/plugin/declarations/role.ts';
import { SessionCertificates, writePrivatePemFiles } from './session-certificates.ts';
import { readKeyStore, readTrustStore, type TlsIdentity } from './user-store.ts';

const VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const;
type TlsVersion = (typeof VERSIONS)[number];

export interface TlsPort {
  readonly host: string;
  readonly port: number;
  /** The port also accepts plaintext clients. */
  readonly isShared: boolean;
  readonly clientAuth: RoleTls['clientAuth'];
  readonly versions: readonly [min: TlsVersion, max: TlsVersion];
  readonly identity: TlsIdentity;
  /** The CAs that are trusted for client certificates, in PEM. */
  readonly ca: readonly string[];
}

export interface ServedTls {
  readonly ports: readonly TlsPort[];
  /** The hosts that have no plaintext client port. */
  readonly tlsOnlyHosts: readonly string[];
  /** Paths of generated files for clients: the CA to trust, and a certificate with its key. */
  readonly files: { readonly ca?: string; readonly client?: string };
}

/** The user's own stores, which replace the generated certificates. */
export interface UserStores {
  readonly keyStore?: string | undefined;
  readonly trustStore?: string | undefined;
  /** The password of both stores. Default: the passwords in the server's configuration. */
  readonly storePassword?: string;
}

/**
 * Returns undefined if no server has a TLS port.
 *
 * A server presents the user's key store, or else a usable PEM key store from its configuration, or else a generated
 * certificate. It trusts only the user's trust store if there is one, and otherwise the generated CA together with any
 * PEM trust store from its configuration.
 * @throws QuorateError serve/bad-key-store
 */
export function planTlsPorts(
  hosts: readonly HostPlan[],
  role: RoleDefinition | undefined,
  user: UserStores,
): ServedTls | undefined {
  const servers = hosts.flatMap((host) => {
    const tls = role?.tls?.(host);
    return tls?.ports.length ? [{ host, tls }] : [];
  });
  const [first] = servers;
  if (!first) return undefined;

  const generated = new SessionCertificates();
  const password = (store: 'keyStore' | 'trustStore') =>
    user.storePassword ?? first.tls[store].password ?? '';
  const names = ['localhost', ...servers.map(({ host }) => host.name)].map((name) => `dns:${name}`);
  const shared = user.keyStore
    ? readKeyStore(user.keyStore, password('keyStore'))
    : generated.identity('CN=localhost', [...names, 'ip:127.0.0.1']);

  const trusted = user.trustStore
    ? readTrustStore(user.trustStore, password('trustStore'))
    : [generated.ca];
  const ports = servers.flatMap(({ host, tls }) => {
    const identity = (user.keyStore ? undefined : configuredIdentity(host, tls)) ?? shared;
    const configuredCa = user.trustStore ? undefined : pemFile(host, tls.trustStore.path);
    const ca = configuredCa ? [configuredCa, ...trusted] : trusted;
    const enabled = VERSIONS.filter((version) => tls.protocols.includes(version));
    const versions = [enabled[0] ?? 'TLSv1.2', enabled.at(-1) ?? 'TLSv1.2'] as const;
    const settings = { host: host.name, clientAuth: tls.clientAuth, versions, identity, ca };
    return tls.ports.map((port) => ({ ...port, ...settings }));
  });

  const usesGenerated = !user.keyStore && ports.some(({ identity }) => identity === shared);
  const client = generated.identity('CN=client', []);
  const files = writePrivatePemFiles({
    ...(usesGenerated && { ca: generated.ca }),
    ...(!user.trustStore && { client: client.key + client.cert }),
  });
  const tlsOnlyHosts = servers.filter(({ tls }) => tls.isRequired).map(({ host }) => host.name);
  return { ports, tlsOnlyHosts, files };
}

export function removeGeneratedFiles({ files }: ServedTls): void {
  const [path] = Object.values(files);
  if (path) rmSync(dirname(path), { recursive: true, force: true });
}

/** Returns the content of a configuration file of the host, if it is in PEM. */
function pemFile(host: HostPlan, path: string | undefined): string | undefined {
  const text = Object.values(host.conf).find((file) => file.path === path)?.text;
  return text?.includes('-----BEGIN ') ? text : undefined;
}

/** Returns the host's configured key and certificate, or undefined if OpenSSL cannot use them (simulated keys). */
function configuredIdentity(host: HostPlan, { keyStore }: RoleTls): TlsIdentity | undefined {
  const text = pemFile(host, keyStore.path);
  if (text === undefined) return undefined;
  const passphrase = keyStore.password;
  const identity = { key: text, cert: text, ...(passphrase !== undefined && { passphrase }) };
  try {
    createSecureContext(identity);
    return identity;
  } catch {
    return undefined;
  }
}
