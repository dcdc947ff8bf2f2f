/**
 * Byte arrays (rows, columns and values), represented as strings with one character per byte (`\x00` to
 * `\xff`). Such strings compare with `<` as in `Bytes.compareTo`, and can be used as map keys.
 */

export type Bytes = string;

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/** `Bytes.toBytes(String)` */
export function bytesOfText(text: string): Bytes {
  return isAscii(text) ? text : bytesOf(utf8.encode(text));
}

/** `Bytes.toString(byte[])` */
export function textOfBytes(bytes: Bytes): string {
  return isAscii(bytes) ? bytes : fromUtf8.decode(rawBytes(bytes));
}

function isAscii(text: string): boolean {
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) >= 0x80) return false;
  return true;
}

export function bytesOf(raw: Uint8Array): Bytes {
  let bytes = '';
  for (const byte of raw) bytes += String.fromCharCode(byte);
  return bytes;
}

export function rawBytes(bytes: Bytes): Uint8Array {
  const raw = new Uint8Array(bytes.length);
  for (let at = 0; at < raw.length; at++) raw[at] = bytes.charCodeAt(at);
  return raw;
}

/** `Bytes.toBytes(long)`: encodes a number as eight big-endian bytes, the format of counters. */
export function bytesOfLong(value: bigint): Bytes {
  const raw = new Uint8Array(8);
  new DataView(raw.buffer).setBigInt64(0, value);
  return bytesOf(raw);
}

/** `Bytes.toLong(byte[])`; undefined if there are not eight bytes. */
export function longOfBytes(bytes: Bytes): bigint | undefined {
  if (bytes.length !== 8) return undefined;
  return new DataView(rawBytes(bytes).buffer).getBigInt64(0);
}

/** `Bytes.toStringBinary`: bytes that are not printable ASCII appear as `\x00`. */
export function toStringBinary(bytes: Bytes): string {
  return bytes.replace(
    /[^ -[\]-~]/g,
    (byte) => `\\x${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}
