/** Reads and writes X.509 certificates, both real and simulated. */

import { createHash } from 'node:crypto';
import { concatBytes } from '../../simulator/host/process/streams.ts';
import { hexOf } from '../../stdlib/java/index.ts';
import {
  bitString,
  type DerElement,
  DerError,
  DerTag,
  decodeOid,
  der,
  derTime,
  integer,
  oid,
  parseDerTime,
  partsOf,
  readDerElements,
  sequence,
} from './der.ts';
import { encodeName, formatDistinguishedName } from './distinguished-name.ts';

export interface Certificate {
  readonly der: Uint8Array;
  /** The subject's distinguished name, such as `CN=alice,O=Lab`. */
  readonly subject: string;
  readonly issuer: string;
  /** The serial number in hex. */
  readonly serial: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** Alternative names of the subject: `dns:m1`, `ip:192.168.0.2`. */
  readonly names: readonly string[];
  readonly isAuthority: boolean;
  /** The DER form of the public key. */
  readonly publicKey: Uint8Array;
  /** The subject's and the issuer's key identifiers, in hex. */
  readonly keyId: string | undefined;
  readonly issuerKeyId: string | undefined;
}

export interface CertificateDraft
  extends Pick<Certificate, 'subject' | 'fromMs' | 'untilMs' | 'names' | 'isAuthority'> {
  readonly publicKey: Uint8Array;
  /** Undefined for a self-signed certificate. */
  readonly issuer?: Certificate;
  /** Signs with the issuer's key: RSA and SHA-256. */
  readonly sign: (content: Uint8Array) => Uint8Array;
}

const SHA256_WITH_RSA = sequence(oid('1.2.840.113549.1.1.11'), der(DerTag.null));
const EXTENSION = {
  keyId: '2.5.29.14',
  names: '2.5.29.17',
  constraints: '2.5.29.19',
  issuerKeyId: '2.5.29.35',
} as const;
const TRUE = der(DerTag.boolean, Uint8Array.of(0xff));
const DNS = 0x82;
const IP = 0x87;

/** @throws DerError */
export function readCertificate(bytes: Uint8Array): Certificate {
  const [body] = partsOf(bytes) as [DerElement];
  const parts = readDerElements(body.content);
  if (parts[0]?.tag === 0xa0) parts.shift();

  const [serial, , issuer, validity, subject, publicKey] = parts as Required<typeof parts>;
  if (!serial || !issuer || !validity || !subject || !publicKey) throw new DerError('too short');

  const [from, until] = readDerElements(validity.content);
  if (!from || !until) throw new DerError('too short');
  const extensions = readExtensions(parts.find(({ tag }) => tag === 0xa3));

  const inner = (id: string) => {
    const value = extensions.get(id);
    return value && readDerElements(value)[0]?.content;
  };

  const issuerKey = inner(EXTENSION.issuerKeyId);
  const constraints = inner(EXTENSION.constraints);

  return {
    der: bytes,
    subject: formatDistinguishedName(subject),
    issuer: formatDistinguishedName(issuer),
    serial: hexOf(serial.content).replace(/^0+(?=.)/, ''),
    fromMs: parseDerTime(from),
    untilMs: parseDerTime(until),
    names: readDerElements(inner(EXTENSION.names) ?? new Uint8Array()).flatMap(nameOf),
    isAuthority: constraints?.[0] === DerTag.boolean && constraints[2] !== 0,
    publicKey: publicKey.whole,
    keyId: digits(inner(EXTENSION.keyId)),
    issuerKeyId: digits(
      issuerKey && readDerElements(issuerKey).find(({ tag }) => tag === 0x80)?.content,
    ),
  };
}

function readExtensions(list: DerElement | undefined): ReadonlyMap<string, Uint8Array> {
  const elements = list === undefined ? [] : partsOf(list.content);
  return new Map(
    elements.map(({ content }) => {
      const parts = readDerElements(content);
      if (parts.length === 0) throw new DerError('too short');
      return [decodeOid(parts[0]!.content), parts.at(-1)!.content];
    }),
  );
}

function nameOf({ tag, content }: DerElement): string[] {
  if (tag === DNS) return [`dns:${new TextDecoder().decode(content)}`];
  return tag === IP && content.length === 4 ? [`ip:${content.join('.')}`] : [];
}

/** Encodes and signs a certificate. `subject` must be a valid distinguished name. */
export function writeCertificate(draft: CertificateDraft): Certificate {
  const { subject, publicKey, issuer, names, isAuthority } = draft;
  const name = encodeName(subject);
  if (name === undefined) throw new DerError(`not a name: ${subject}`);

  const keyId = sha1(readDerElements(partsOf(publicKey)[1]!.content.subarray(1))[0]!.whole);
  const issuerId = issuer?.keyId && bytesOf(issuer.keyId);
  const extensions = [
    issuerId ? extension(EXTENSION.issuerKeyId, sequence(der(0x80, issuerId))) : undefined,
    isAuthority ? extension(EXTENSION.constraints, sequence(TRUE), TRUE) : undefined,
    names.length > 0
      ? extension(EXTENSION.names, sequence(...names.map(encodeAlternative)))
      : undefined,
    extension(EXTENSION.keyId, der(DerTag.octets, keyId)),
  ].filter((item) => item !== undefined);

  const validity = sequence(derTime(draft.fromMs), derTime(draft.untilMs));
  const issued = issuer === undefined ? name : encodeName(issuer.subject)!;
  const seed = concatBytes([publicKey, issued, validity]);
  const body = sequence(
    der(0xa0, integer(Uint8Array.of(2))),
    integer(Uint8Array.of(0x40, ...sha1(seed).subarray(0, 7))),
    SHA256_WITH_RSA,
    issued,
    validity,
    name,
    publicKey,
    der(0xa3, sequence(...extensions)),
  );
  return readCertificate(sequence(body, SHA256_WITH_RSA, bitString(draft.sign(body))));
}

/** Encodes an X.509 extension. Pass TRUE as `critical` to mark it critical. */
function extension(
  id: string,
  value: Uint8Array,
  critical: Uint8Array = new Uint8Array(),
): Uint8Array {
  return sequence(oid(id), critical, der(DerTag.octets, value));
}

function encodeAlternative(name: string): Uint8Array {
  const [kind, value = ''] = name.split(/:(.*)/s);
  if (kind === 'ip') return der(IP, Uint8Array.from(value.split('.'), Number));
  return der(DNS, new TextEncoder().encode(value));
}

const sha1 = (bytes: Uint8Array): Uint8Array =>
  new Uint8Array(createHash('sha1').update(bytes).digest());

const digits = (bytes: Uint8Array | undefined): string | undefined => bytes && hexOf(bytes);

const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
