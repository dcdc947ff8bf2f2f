/**
 * Reads the certificates of a PKCS#12 file that has no private key, such as a `keytool` trust store.
 * Needed because Node only reads PKCS#12 files that contain a key.
 *
 * The code walks the ASN.1 structures of RFC 7292 and RFC 8018 by position. The comments list their fields in order,
 * and `[0] { … }` is a wrapper that takes one more call of `fieldsOf`. The file's MAC is not verified.
 */

import { createDecipheriv, pbkdf2Sync } from 'node:crypto';
import {
  type DerElement,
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
  // PFX { version, authSafe { contentType, [0] { octets } }, macData }
  const safe = fieldsOf(partsOf(file)[1]!)[1]!;
  return partsOf(wrappedOctets(safe)).flatMap((contentInfo) => {
    // ContentInfo { contentType, [0] { content } }. The content is a list of bags, which are the store's entries.
    const [contentType, content] = fieldsOf(contentInfo);
    const isEncrypted = decodeOid(contentType!.content) === ENCRYPTED_DATA;
    const bags = isEncrypted ? decryptBags(content!, password) : wrappedOctets(content!);
    return partsOf(bags).flatMap(certificateOf);
  });
}

const fieldsOf = (der: DerElement): DerElement[] => readDerElements(der.content);

/** Returns the content of `[0] { OCTET STRING }`. */
const wrappedOctets = (der: DerElement): Uint8Array => fieldsOf(der)[0]!.content;

function certificateOf(bag: DerElement): Uint8Array[] {
  // SafeBag { bagId, [0] { CertBag { certId, [0] { octets } } } }
  const [kind, value] = fieldsOf(bag);
  if (decodeOid(kind!.content) !== CERTIFICATE_BAG) return [];
  return [wrappedOctets(fieldsOf(fieldsOf(value!)[0]!)[1]!)];
}

function decryptBags(content: DerElement, password: string): Uint8Array {
  // [0] { EncryptedData { version, EncryptedContentInfo { contentType, algorithm, encryptedContent } } }
  const [, algorithm, encrypted] = fieldsOf(fieldsOf(fieldsOf(content)[0]!)[1]!);
  const [scheme, parameters] = fieldsOf(algorithm!);
  if (decodeOid(scheme!.content) !== PBES2) throw new UnusableStore('its encryption is outdated');

  const [derivation, encryption] = fieldsOf(parameters!);
  // { PBKDF2, { salt, iterationCount, keyLength?, prf? } }. Of the optional fields, only `prf` is a SEQUENCE (0x30).
  const [salt, iterationCount, ...optionalFields] = fieldsOf(fieldsOf(derivation!)[1]!);
  const prf = optionalFields.find(({ tag }) => tag === 0x30);
  const hash = prf ? HASHES[decodeOid(fieldsOf(prf)[0]!.content)] : 'sha1';
  const [cipher, iv] = fieldsOf(encryption!);
  const [cipherName, keyBytes] = CIPHERS[decodeOid(cipher!.content)] ?? [];
  if (!hash || !cipherName || !keyBytes) throw new UnusableStore('its encryption is not known');

  const iterations = iterationCount!.content.reduce((sum, digit) => sum * 256 + digit, 0);
  const key = pbkdf2Sync(password, salt!.content, iterations, keyBytes, hash);
  const decipher = createDecipheriv(cipherName, key, iv!.content);
  return Buffer.concat([decipher.update(encrypted!.content), decipher.final()]);
}
