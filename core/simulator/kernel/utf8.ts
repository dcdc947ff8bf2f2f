/** UTF-8, with fast paths for short strings. */

const POOL_BYTES = 4096;
const MAX_POOLED_BYTES = 1024;
/** One UTF-16 code unit encodes to at most three UTF-8 bytes. */
const MAX_PER_CHARACTER = 3;

const encoder = new TextEncoder();
let free = new Uint8Array(POOL_BYTES);

/** Encodes short strings into a shared buffer, because allocation is slow. The caller must not modify the result. */
export function encodeUtf8(text: string): Uint8Array {
  const maxBytes = text.length * MAX_PER_CHARACTER;
  if (maxBytes > MAX_POOLED_BYTES) return encoder.encode(text);
  if (maxBytes > free.length) free = new Uint8Array(POOL_BYTES);
  const { written } = encoder.encodeInto(text, free);
  const bytes = free.subarray(0, written);
  free = free.subarray(written);
  return bytes;
}

/** Longer strings rarely repeat, so they are not cached. */
const MAX_CACHED_BYTES = 64;

const fromUtf8 = new TextDecoder();
/** A direct-mapped cache of strings such as field names and states, with room for the ids of thousands of hosts. */
const cache = new Array<string>(32_768).fill('');

export function decodeUtf8(bytes: Uint8Array, start: number, end: number): string {
  if (end - start > MAX_CACHED_BYTES) return fromUtf8.decode(bytes.subarray(start, end));
  let hash = end - start;
  for (let at = start; at < end; at++) hash = (Math.imul(hash, 31) + bytes[at]!) | 0;
  const slot = hash & (cache.length - 1);
  const cached = cache[slot]!;
  if (equalsAscii(cached, bytes, start, end)) return cached;
  const text = fromUtf8.decode(bytes.subarray(start, end));
  cache[slot] = text;
  return text;
}

function equalsAscii(text: string, bytes: Uint8Array, start: number, end: number): boolean {
  if (text.length !== end - start) return false;
  for (let at = 0; at < text.length; at++) {
    const byte = bytes[start + at]!;
    if (byte !== text.charCodeAt(at) || byte >= 0x80) return false;
  }
  return true;
}

interface FieldName {
  readonly bytes: Uint8Array;
  readonly text: string;
}

const fieldNames = new Array<FieldName>(4_096).fill({ bytes: new Uint8Array(0), text: '' });

/**
 * Like {@link decodeUtf8}, for the keys of objects. There are few, so three of their bytes select a slot.
 * Comparing bytes is also much faster than comparing characters.
 */
export function decodeFieldName(bytes: Uint8Array, start: number, end: number): string {
  const length = end - start;
  if (length === 0 || length > MAX_CACHED_BYTES) return decodeUtf8(bytes, start, end);
  const middle = start + (length >> 1);
  const hash = ((length * 31 + bytes[start]!) * 31 + bytes[middle]!) * 31 + bytes[end - 1]!;
  const slot = hash & (fieldNames.length - 1);
  const cached = fieldNames[slot]!;
  if (equalsBytes(cached.bytes, bytes, start, end)) return cached.text;
  const text = decodeUtf8(bytes, start, end);
  fieldNames[slot] = { bytes: new Uint8Array(bytes.subarray(start, end)), text };
  return text;
}

function equalsBytes(wanted: Uint8Array, bytes: Uint8Array, start: number, end: number): boolean {
  const { length } = wanted;
  if (length !== end - start) return false;
  for (let at = 0; at < length; at++) if (wanted[at] !== bytes[start + at]) return false;
  return true;
}
