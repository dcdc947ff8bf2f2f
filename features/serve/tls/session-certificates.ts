/** Generates certificates for one `quorate serve` run: a CA, and the server and client certificates that it signs. */

import { createSign, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTempDirectory } from '../../../core/workers/temp-directory.ts';
import { type Certificate, writeCertificate } from '../../../core/zookeeper/tls/certificate.ts';
import { pemOf } from '../../../core/zookeeper/tls/key-store.ts';
import type { TlsIdentity } from '../../live/gateway/tls-port.ts';

const DAY_MS = 86_400_000;
const VALID_DAYS = 30;

interface Signer {
  readonly certificate: Certificate;
  readonly key: KeyObject;
}

export class SessionCertificates {
  private readonly authority: Signer = this.make('CN=Quorate CA', [], undefined);

  /** The CA certificate in PEM. */
  get ca(): string {
    return pemOf(this.authority.certificate);
  }

  identity(subject: string, names: readonly string[]): Required<Pick<TlsIdentity, 'key' | 'cert'>> {
    const { certificate, key } = this.make(subject, names, this.authority);
    const pem = key.export({ type: 'pkcs8', format: 'pem' }).toString();
    return { key: pem, cert: pemOf(certificate) };
  }

  private make(subject: string, names: readonly string[], issuer: Signer | undefined): Signer {
    const pair = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = issuer?.key ?? pair.privateKey;
    const now = Date.now();
    const certificate = writeCertificate({
      subject,
      names,
      isAuthority: issuer === undefined,
      fromMs: now - DAY_MS,
      untilMs: now + VALID_DAYS * DAY_MS,
      issuer: issuer?.certificate,
      publicKey: new Uint8Array(pair.publicKey.export({ type: 'spki', format: 'der' })),
      sign: (content) => createSign('sha256').update(content).sign(key),
    });
    return { certificate, key: pair.privateKey };
  }
}

/** Writes files that only this user can read. @returns their paths */
export function writePrivatePemFiles(
  files: Readonly<Record<string, string>>,
): Record<string, string> {
  if (Object.keys(files).length === 0) return {};
  const directory = createTempDirectory('tls').path;
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => {
      const path = join(directory, `${name}.pem`);
      writeFileSync(path, text, { mode: 0o600 });
      return [name, path];
    }),
  );
}
