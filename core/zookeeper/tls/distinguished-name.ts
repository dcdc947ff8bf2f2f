/** Names in certificates, as `X500Principal.getName` writes them: `CN=alice,O=Lab`. */

import { hexOf } from '../../stdlib/java/index.ts';
import {
  type DerElement,
  DerError,
  DerTag,
  decodeOid,
  der,
  oid,
  readDerElements,
  sequence,
} from './der.ts';

/** The keywords of RFC 2253. */
const KEYWORDS: Readonly<Record<string, string>> = {
  CN: '2.5.4.3',
  C: '2.5.4.6',
  L: '2.5.4.7',
  ST: '2.5.4.8',
  STREET: '2.5.4.9',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  DC: '0.9.2342.19200300.100.1.25',
  UID: '0.9.2342.19200300.100.1.1',
};
const BY_OID = new Map(Object.entries(KEYWORDS).map(([word, id]) => [id, word]));
/** Additional keywords that `keytool` and `openssl` accept. */
const OTHER_KEYWORDS: Readonly<Record<string, string>> = {
  S: '2.5.4.8',
  EMAILADDRESS: '1.2.840.113549.1.9.1',
  SERIALNUMBER: '2.5.4.5',
};

/** Encodes a distinguished name as DER, which reverses the components. Returns undefined for a malformed name. */
export function encodeName(text: string): Uint8Array | undefined {
  const parts = text.match(/(?:\\.|"(?:\\.|[^"])*"|[^,;\\"])+/g) ?? [];
  if (parts.length === 0 || parts.join(',').length !== text.length) return undefined;
  const encoded = parts.map(encodePart);
  return encoded.includes(undefined) ? undefined : sequence(...(encoded as Uint8Array[]).reverse());
}

function encodePart(text: string): Uint8Array | undefined {
  const [, key = '', written = ''] = /^\s*([\w.]+)\s*=\s*(.*?)\s*$/s.exec(text) ?? [];
  const word = key.toUpperCase().replace(/^OID\./, '');
  const id = KEYWORDS[word] ?? OTHER_KEYWORDS[word] ?? (/^\d+(\.\d+)+$/.test(word) ? word : '');
  if (id === '') return undefined;
  const value = written.replace(/^"(.*)"$/s, '$1').replace(/\\(.)/gs, '$1');
  const tag = /^[\w '()+,\-./:=?]*$/.test(value) ? DerTag.printable : DerTag.utf8;
  const pair = sequence(oid(id), der(tag, new TextEncoder().encode(value)));
  return der(DerTag.set, pair);
}

/** @throws DerError */
export function formatDistinguishedName(name: DerElement): string {
  const parts = readDerElements(name.content).map((set) =>
    readDerElements(set.content).map(partText).join('+'),
  );
  return parts.reverse().join(',');
}

function partText(pair: DerElement): string {
  const [id, value] = readDerElements(pair.content);
  if (!id || !value) throw new DerError('too short');
  const number = decodeOid(id.content);
  const word = BY_OID.get(number);
  if (word === undefined) return `${number}=#${hexOf(value.whole)}`;
  const text = new TextDecoder().decode(value.content);
  return `${word}=${text.replace(/[,+"\\<>;]|^[ #]| $/g, '\\$&')}`;
}

/** The value of `CN` in a distinguished name. */
export function commonName(name: string): string | undefined {
  return /(?:^|,)CN=((?:\\.|[^,+])*)/.exec(name)?.[1]?.replace(/\\(.)/g, '$1');
}
