/** A port on which the gateway terminates TLS, as plain data. */

import type { SecureContextOptions } from 'node:tls';
import type { RoleTls } from '../../../core/plugin/declarations/role.ts';

export const TLS_VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const;
type TlsVersion = (typeof TLS_VERSIONS)[number];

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

/** A key and its certificates, for Node's `createSecureContext`. */
export interface TlsIdentity {
  readonly key?: string;
  readonly cert?: string;
  /** A PKCS#12 file, base64-encoded. */
  readonly pfx?: string;
  readonly passphrase?: string;
}

export function secureContextOptions({ pfx, ...textOptions }: TlsIdentity): SecureContextOptions {
  return pfx === undefined ? textOptions : { ...textOptions, pfx: Buffer.from(pfx, 'base64') };
}
