/** Restores a text that report/web/page.ts has compressed and encoded. */

import { BASE91_DIGITS } from '../../report/web/base91.ts';

export function unpack(packed: string, encoding: string | undefined): Promise<string> {
  const bytes = encoding === 'base91' ? decodeBase91(packed) : decodeBase64(packed);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream).text();
}

function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
}

export function decodeBase91(text: string): Uint8Array<ArrayBuffer> {
  const digitByCode = new Uint8Array(128);
  for (const [digit, char] of [...BASE91_DIGITS].entries()) digitByCode[char.charCodeAt(0)] = digit;
  const digitAt = (at: number) => (at < text.length ? digitByCode[text.charCodeAt(at)]! : 0);

  // The array ignores the padding that is written past its end. Gzip would refuse an extra byte.
  const bytes = new Uint8Array(Math.floor((text.length * 13) / 16));
  for (let at = 0, bit = 0; at < text.length; at += 2, bit += 13) {
    const first = bit >> 3;
    const three = (digitAt(at) + 91 * digitAt(at + 1)) << (bit & 7);
    bytes[first]! |= three;
    bytes[first + 1] = three >> 8;
    bytes[first + 2] = three >> 16;
  }
  return bytes;
}
