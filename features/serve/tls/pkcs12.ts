/**
 * Reads the certificates of a PKCS#12 file that has no private key, such as a `keytool` trust store.
 * Needed because Node only reads PKCS#12 files that contain a key.
 *
 * The code walks the ASN.1 structures of RFC 7292 and RFC 8018 by position. A `wrapped` field is inside an explicit
 * tag, `[0] { … }`. The file's MAC is not verified.
 */

import { createDecipheriv, pbkdf2Sync } from 'node:crypto';
import {
  type DerElement,
  DerTag,
  decodeOid,
  partsOf,
  readDerElements,
} from '../../../core/zookeeper/tls/der.ts';
import { UnusableStore } from './unusable-store.ts';

const ENCRYPTED_DATA = '1.2.840.113549.1.7.6';
const PBES2 = '1.2.840.113549.1.5.13';
const CERTIFICATE_BAG = '1.2.840.113549.1.12.10.1.3';
const HASHES: Readonly<Record<string, string>> = {
  '1.2.840.113549.2.7': 'sha1',
  '1.2.840.113549.2.9': 'sha256',
  '1.2.840.113549.2.11': 'sha512',
};
const CIPHERS: Readonly<Record<string, readonly [name: string, keyBytes: number]>> = {
  '2.16.840.1.101.3.4.1.2': ['aes-128-cbc', 16],
  '2.16.840.1.101.3.4.1.42': ['aes-256-cbc', 32],
};

/** Returns the certificates in DER. @throws Error for a wrong password, a damaged file or old ciphers */
export function readPkcs12Certificates(file: Uint8Array, password: string): Uint8Array[] {
  const [_version, authSafe] = partsOf(file);
  const [_contentType, wrappedContents] = fieldsOf(authSafe!);

  return partsOf(unwrap(wrappedContents!).content).flatMap((contentInfo) => {
    // Bags are the store's entries.
    const [contentType, wrappedBags] = fieldsOf(contentInfo);
    const isEncrypted = decodeOid(contentType!.content) === ENCRYPTED_DATA;
    const payload = unwrap(wrappedBags!);
    const bags = isEncrypted ? decryptBags(payload, password) : payload.content;
    return partsOf(bags).flatMap(certificateOf);
  });
}

const fieldsOf = (der: DerElement): DerElement[] => readDerElements(der.content);

const unwrap = (wrapped: DerElement): DerElement => fieldsOf(wrapped)[0]!;

function certificateOf(bag: DerElement): Uint8Array[] {
  const [bagId, wrappedValue] = fieldsOf(bag);
  if (decodeOid(bagId!.content) !== CERTIFICATE_BAG) return [];

  const [_certId, wrappedCertificate] = fieldsOf(unwrap(wrappedValue!));
  return [unwrap(wrappedCertificate!).content];
}

function decryptBags(encryptedData: DerElement, password: string): Uint8Array {
  const [_version, contentInfo] = fieldsOf(encryptedData);
  const [_contentType, algorithm, encrypted] = fieldsOf(contentInfo!);
  const [scheme, parameters] = fieldsOf(algorithm!);
  if (decodeOid(scheme!.content) !== PBES2) throw new UnusableStore('its encryption is outdated');

  const [derivation, encryption] = fieldsOf(parameters!);
  const [_derivationId, derivationParameters] = fieldsOf(derivation!);
  const [salt, iterationCount, ...optionalFields] = fieldsOf(derivationParameters!);
  // The other optional field, the key length, is an integer.
  const prf = optionalFields.find(({ tag }) => tag === DerTag.sequence);
  const hash = prf ? hashOf(prf) : 'sha1';

  const [cipher, iv] = fieldsOf(encryption!);
  const [cipherName, keyBytes] = CIPHERS[decodeOid(cipher!.content)] ?? [];
  if (!hash || !cipherName || !keyBytes) throw new UnusableStore('its encryption is not known');

  const iterations = iterationCount!.content.reduce((sum, digit) => sum * 256 + digit, 0);
  const key = pbkdf2Sync(password, salt!.content, iterations, keyBytes, hash);
  const decipher = createDecipheriv(cipherName, key, iv!.content);
  return Buffer.concat([decipher.update(encrypted!.content), decipher.final()]);
}

function hashOf(pseudorandomFunction: DerElement): string | undefined {
  const [algorithmId] = fieldsOf(pseudorandomFunction);
  return HASHES[decodeOid(algorithmId!.content)];
}
