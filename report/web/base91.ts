/**
 * Writes bytes as text for a `<script>` element, 13 bits to two characters: 8% shorter than base64.
 * ui/page/unpack.ts reads it.
 */

/** Printable ASCII only, which survives terminals and editors. Without `<`, nothing can end the element. */
export const BASE91_DIGITS =
  "!#$%&'()*+,-./0123456789:;=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_`abcdefghijklmnopqrstuvwxyz{|}~";

export function encodeBase91(bytes: Uint8Array): string {
  // An odd length drops the last high digit, which is then 0.
  const text = Buffer.alloc(Math.ceil((bytes.length * 16) / 13));
  for (let at = 0, bit = 0; at < text.length; at += 2, bit += 13) {
    const first = bit >> 3;
    const three = bytes[first]! | ((bytes[first + 1] ?? 0) << 8) | ((bytes[first + 2] ?? 0) << 16);
    const value = (three >> (bit & 7)) & 0x1fff;
    text[at] = BASE91_DIGITS.charCodeAt(value % 91);
    text[at + 1] = BASE91_DIGITS.charCodeAt(Math.floor(value / 91));
  }
  return text.toString('latin1');
}
