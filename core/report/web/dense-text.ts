/**
 * Bytes as text for a `<script>` element: seven ASCII characters for six bytes, where Base64 needs eight.
 * Most of a page is such text.
 */

/** All of ASCII except what HTML parsers, tools that trim white space, or terminals act on. */
const DIGITS: readonly number[] = Array.from({ length: 128 }, (_, code) => code).filter(
  (code) => !'\0\x07\t\n\v\f\r\x0e\x1a\x1b <'.includes(String.fromCharCode(code)),
);

/** Each group is a number with its lowest digit first. A short last group has one digit more than bytes. */
export function toDenseText(bytes: Buffer): string {
  const text = Buffer.alloc(bytes.length + Math.ceil(bytes.length / 6));
  for (let from = 0, to = 0; from < bytes.length; from += 6) {
    const count = Math.min(6, bytes.length - from);
    let value = bytes.readUIntLE(from, count);
    for (let digit = 0; digit <= count; digit++) {
      text[to++] = DIGITS[value % DIGITS.length]!;
      value = Math.floor(value / DIGITS.length);
    }
  }
  return text.toString('latin1');
}

/** The source of the reverse function, for the page. */
export const FROM_DENSE_TEXT = `(text) => {
  const values = [];
  [${DIGITS}].forEach((code, value) => { values[code] = value; });
  const bytes = new Uint8Array(text.length - Math.ceil(text.length / 7));
  for (let from = 0, to = 0; from < text.length; from += 7) {
    const end = Math.min(from + 7, text.length);
    let value = 0;
    for (let at = end - 1; at >= from; at--) value = value * ${DIGITS.length} + values[text.charCodeAt(at)];
    for (let at = from + 1; at < end; at++, value = Math.floor(value / 256)) bytes[to++] = value % 256;
  }
  return bytes;
}`;
