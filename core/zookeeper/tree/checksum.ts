/** CRC-32 and Adler-32 as in `java.util.zip`. Simulated programs cannot use `node:zlib`. */

import { Crc } from '../../stdlib/formats/crc.ts';
import { hexByte } from '../../stdlib/java/numbers.ts';
import { encodeUtf8 } from '../protocol/jute.ts';

const CRC_32 = new Crc(0xedb88320);

/** Updates a CRC. Start with {@link CRC_START} and finish with {@link crcEnd}. */
export function crcUpdate(crc: number, bytes: Uint8Array): number {
  return CRC_32.addBytes(crc, bytes);
}

export function crcUpdateText(crc: number, text: string): number {
  let value = crc;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return crcUpdate(crc, encodeUtf8(text));
    value = CRC_32.addByte(value, code);
  }
  return value;
}

export const CRC_START = -1;

export function crcEnd(crc: number): number {
  return ~crc >>> 0;
}

export function crc32(bytes: Uint8Array): number {
  return crcEnd(crcUpdate(CRC_START, bytes));
}

/** The most bytes that can be summed without a 32-bit overflow. */
const ADLER_RUN = 3800;

/** @param before the checksum of the preceding bytes, to continue from */
export function adler32(bytes: Uint8Array, before = 1): number {
  let low = before % 65536;
  let high = Math.floor(before / 65536);
  for (let start = 0; start < bytes.length; start += ADLER_RUN) {
    const end = Math.min(start + ADLER_RUN, bytes.length);
    for (let i = start; i < end; i++) {
      low += bytes[i] as number;
      high += low;
    }
    low %= 65521;
    high %= 65521;
  }
  return high * 65536 + low;
}

/** The CRC-32 as eight hex digits. Identifies a transaction in the trace. */
export function shortDigest(bytes: Uint8Array): string {
  const crc = crc32(bytes);
  return hexByte(crc >> 24) + hexByte(crc >> 16) + hexByte(crc >> 8) + hexByte(crc);
}
