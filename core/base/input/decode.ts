/**
 * Decodes text files: UTF-8, UTF-16 with a byte order mark, or the encoding that an XML file declares.
 * `.cfg`, `.properties` and scripts fall back to Latin-1, which is how Java reads properties.
 */

import { msg, type Text } from '../errors/message.ts';

export type DecodeResult = { readonly text: string } | { readonly why: Text };

/** Matches `<?xml … encoding="GBK"`. The groups are the text before the quote, the quote, and the encoding. */
const XML_ENCODING = /^(<\?xml[^>]*?\bencoding\s*=\s*)(["'])([\w.:-]+)\2/;
const MAX_DECLARATION_BYTES = 200;
const UTF_8 = /^(utf-?8|us-ascii)$/i;
const LATIN1_EXTENSIONS = /\.(cfg|properties|sh|env|conf)$/;

/** The encoding that a byte order mark names. The `>` of Windows PowerShell writes UTF-16. */
export function markedEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

export function decodeText(name: string, bytes: Uint8Array): DecodeResult {
  const marked = markedEncoding(bytes);
  if (marked !== 'utf-8') {
    const text = decode(marked, bytes);
    if (text !== undefined) return { text: asUtf8(text) };
    return { why: msg`[damaged-utf] it starts as UTF-16, but is damaged or truncated` };
  }

  const head = headOf(bytes);
  const encoding = declaredEncodingIn(head);
  const why = encoding
    ? msg`[not-first-line] it is not ${encoding}, although its first line says so`
    : msg`[not-utf] it is not UTF-8`;

  if (encoding !== undefined && !UTF_8.test(encoding)) {
    const text = decode(encoding, bytes);
    return text === undefined ? { why } : { text: asUtf8(text) };
  }

  const text = decode('utf-8', bytes);
  if (text !== undefined) return { text };
  return LATIN1_EXTENSIONS.test(name) ? { text: decode('latin1', bytes) ?? '' } : { why };
}

/**
 * Encodes an edited text like the original `bytes`, with the same byte order mark and declaration.
 * Undefined for UTF-16, or if a legacy encoding needs a character that the original lacks.
 */
export function encodeLikeOriginal(
  name: string,
  bytes: Uint8Array,
  text: string,
): Uint8Array | undefined {
  const original = decodeText(name, bytes);
  // A zero byte indicates UTF-16.
  if (bytes.includes(0) || 'why' in original) return undefined;

  const head = headOf(bytes);
  const declared = declaredEncodingIn(head);
  const declaresOtherEncoding = declared !== undefined && !UTF_8.test(declared);
  // `head` was decoded as Latin-1, in which the UTF-8 byte order mark reads as `ï»¿`.
  if (!declaresOtherEncoding && decode('utf-8', bytes) !== undefined)
    return new TextEncoder().encode(head.startsWith('ï»¿') ? `\uFEFF${text}` : text);

  const codes = bytesByCharacter(bytes, declaresOtherEncoding ? declared : 'latin1');
  const withDeclaration = declaresOtherEncoding
    ? text.replace(XML_ENCODING, `$1$2${declared}$2`)
    : text;
  const encoded = [...withDeclaration].map((character) =>
    character < '\x80' ? character.charCodeAt(0) : codes.get(character),
  );
  return encoded.includes(undefined) ? undefined : Uint8Array.from(encoded.flat() as number[]);
}

/** TextEncoder supports only UTF-8, so this learns another encoding from a file that uses it. */
function bytesByCharacter(bytes: Uint8Array, encoding: string): Map<string, number[]> {
  const decoder = new TextDecoder(encoding);
  const codes = new Map<string, number[]>();
  let pending: number[] = [];
  for (const byte of bytes) {
    pending.push(byte);
    const character = decoder.decode(Uint8Array.of(byte), { stream: true });
    if (character === '') continue;
    codes.set(character, pending);
    pending = [];
  }

  return codes;
}

function headOf(bytes: Uint8Array): string {
  return new TextDecoder('latin1').decode(bytes.subarray(0, MAX_DECLARATION_BYTES));
}

function declaredEncodingIn(head: string): string | undefined {
  return XML_ENCODING.exec(head)?.[3];
}

/** Undefined if the encoding is unknown, or the bytes are invalid in it. */
function decode(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Changes the encoding in the XML declaration to UTF-8, because simulated disks store text as UTF-8. */
function asUtf8(text: string): string {
  return text.replace(XML_ENCODING, '$1$2UTF-8$2');
}
