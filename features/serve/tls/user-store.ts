/** Reads a user's key store or trust store. Detects the format (PEM, PKCS#12 or JKS) from the content. */

import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { pemOf } from '../../../core/zookeeper/tls/key-store.ts';
import { secureContextOptions, type TlsIdentity } from '../../live/gateway/tls-port.ts';
import { isJks, readJks } from './jks.ts';
import { readPkcs12Certificates } from './pkcs12.ts';
import { UnusableStore } from './unusable-store.ts';

const PEM = /-----BEGIN /;
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;

/** @throws QuorateError serve/bad-key-store */
export function readKeyStore(path: string, password: string): TlsIdentity {
  return readStoreFile(path, (bytes) => {
    const identity = identityIn(bytes, password);
    createSecureContext(secureContextOptions(identity));
    return identity;
  });
}

function identityIn(bytes: Buffer, password: string): TlsIdentity {
  const text = bytes.toString('latin1');
  if (PEM.test(text)) {
    if (!text.includes('PRIVATE KEY-----')) throw new UnusableStore('it has no private key');
    return { key: text, cert: text, passphrase: password };
  }
  if (!isJks(bytes)) return { pfx: bytes.toString('base64'), passphrase: password };

  const { key, chain } = javaStore(bytes, password);
  if (key === undefined) throw new UnusableStore('it has no private key');

  const body = Buffer.from(key).toString('base64');
  return {
    key: `-----BEGIN PRIVATE KEY-----\n${body}\n-----END PRIVATE KEY-----\n`,
    cert: chain.map((der) => pemOf({ der })).join(''),
  };
}

/** The trusted certificates, in PEM. @throws QuorateError serve/bad-key-store */
export function readTrustStore(path: string, password: string): readonly string[] {
  return readStoreFile(path, (bytes) => {
    const certificates = trustedIn(bytes, password);
    if (certificates.length === 0) throw new UnusableStore('it has no certificates');
    return certificates;
  });
}

function trustedIn(bytes: Buffer, password: string): readonly string[] {
  const text = bytes.toString('latin1');
  if (PEM.test(text)) return text.match(CERTIFICATE) ?? [];
  const certificates = isJks(bytes)
    ? javaStore(bytes, password).trusted
    : readPkcs12Certificates(bytes, password);
  return certificates.map((der) => pemOf({ der }));
}

function javaStore(bytes: Buffer, password: string) {
  const store = readJks(bytes, password);
  if (store === undefined) throw new UnusableStore('the password is wrong');
  return store;
}

function readStoreFile<T>(path: string, read: (bytes: Buffer) => T): T {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw new QuorateError('serve/bad-key-store', { path, why: describeFileError(error) });
  }
  try {
    return read(bytes);
  } catch (error) {
    throw new QuorateError('serve/bad-key-store', { path, why: describeError(error as Error) });
  }
}

/** Replaces OpenSSL's cryptic errors with messages about the file. */
function describeError(error: Error): string {
  const { message } = error;
  if (error instanceof UnusableStore) return message;
  if (/mac verify|bad decrypt|bad password|interrupted or cancelled/i.test(message)) {
    return 'the password is wrong';
  }
  if (/unsupported/i.test(message)) return 'its encryption is outdated';
  return 'it is not a key store, or it is damaged';
}
