/** Decodes texts. Short ones come again and again, and are cheaper to recognize than to decode. */

/** Longer texts differ nearly always. */
const SHORT_BYTES = 32;

const fromUtf8 = new TextDecoder();
/** The last short text of each hash: names of fields, states, users. */
const texts: string[] = Array.from({ length: 4_096 }, () => '');

export function textOf(bytes: Uint8Array, start: number, end: number): string {
  if (end - start > SHORT_BYTES) return fromUtf8.decode(bytes.subarray(start, end));
  let hash = end - start;
  for (let at = start; at < end; at++) hash = (hash * 31 + bytes[at]!) | 0;
  const place = hash & (texts.length - 1);
  const known = texts[place]!;
  if (isAscii(known, bytes, start, end)) return known;
  const text = fromUtf8.decode(bytes.subarray(start, end));
  texts[place] = text;
  return text;
}

function isAscii(text: string, bytes: Uint8Array, start: number, end: number): boolean {
  if (text.length !== end - start) return false;
  for (let at = 0; at < text.length; at++) {
    const byte = bytes[start + at]!;
    if (byte !== text.charCodeAt(at) || byte >= 0x80) return false;
  }
  return true;
}
