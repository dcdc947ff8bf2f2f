/** Finds the TLS ports of a cluster under `quorate serve`, and chooses the certificates for external clients. */

import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { createSecureContext } from 'node:tls';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { RoleDefinition, RoleTls } from '../../../core/plugin/declarations/role.ts';
import type { TlsIdentity } from '../../live/gateway/tls-port.ts';
import { TLS_VERSIONS, type TlsPort } from '../../live/gateway/tls-port.ts';
import { SessionCertificates, writePrivatePemFiles } from './session-certificates.ts';
import { readKeyStore, readTrustStore } from './user-store.ts';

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

interface TlsServer {
  readonly host: HostPlan;
  readonly tls: RoleTls;
}

type Certificates = Pick<TlsPort, 'identity' | 'ca'>;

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
  if (servers.length === 0) return undefined;

  const generated = new SessionCertificates();
  const shared = sharedCertificates(servers, user, generated);
  const ports = servers.flatMap((server) => portsOf(server, certificatesOf(server, user, shared)));

  const usesGenerated =
    !user.keyStore && ports.some(({ identity }) => identity === shared.identity);
  const client = generated.identity('CN=client', []);
  const files = writePrivatePemFiles({
    ...(usesGenerated && { ca: generated.ca }),
    ...(!user.trustStore && { client: client.key + client.cert }),
  });

  const tlsOnlyHosts = servers.filter(({ tls }) => tls.isRequired).map(({ host }) => host.name);
  return { ports, tlsOnlyHosts, files };
}

/** The user's stores, or else generated certificates. */
function sharedCertificates(
  servers: readonly TlsServer[],
  user: UserStores,
  generated: SessionCertificates,
): Certificates {
  const password = (store: 'keyStore' | 'trustStore') =>
    user.storePassword ?? servers[0]!.tls[store].password ?? '';
  const alternativeNames = [
    'dns:localhost',
    ...servers.map(({ host }) => `dns:${host.name}`),
    'ip:127.0.0.1',
  ];

  return {
    identity: user.keyStore
      ? readKeyStore(user.keyStore, password('keyStore'))
      : generated.identity('CN=localhost', alternativeNames),
    ca: user.trustStore ? readTrustStore(user.trustStore, password('trustStore')) : [generated.ca],
  };
}

function certificatesOf(
  { host, tls }: TlsServer,
  user: UserStores,
  shared: Certificates,
): Certificates {
  let { identity, ca } = shared;
  if (!user.keyStore) identity = configuredIdentity(host, tls) ?? identity;

  const configuredCa = pemFile(host, tls.trustStore.path);
  if (!user.trustStore && configuredCa) ca = [configuredCa, ...ca];

  return { identity, ca };
}

function portsOf({ host, tls }: TlsServer, certificates: Certificates): TlsPort[] {
  const enabled = TLS_VERSIONS.filter((version) => tls.protocols.includes(version));
  const versions = [enabled[0] ?? 'TLSv1.2', enabled.at(-1) ?? 'TLSv1.2'] as const;
  const settings = { host: host.name, clientAuth: tls.clientAuth, versions, ...certificates };
  return tls.ports.map((port) => ({ ...port, ...settings }));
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
