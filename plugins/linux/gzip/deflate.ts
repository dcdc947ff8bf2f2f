/**
 * Compresses into one DEFLATE block with fixed codes. Node's zlib is not used: its output differs between releases,
 * which would change a run, and browsers lack it.
 */

import { BitWriter } from './bits.ts';
import {
  assignCodes,
  DISTANCES,
  END_OF_BLOCK,
  FIRST_LENGTH_SYMBOL,
  FIXED_DISTANCE_BITS,
  fixedCodeLengths,
  LENGTHS,
  MAX_MATCH,
  MIN_MATCH,
  type Range,
  WINDOW,
} from './codes.ts';

const LAST_FIXED_BLOCK = 0b011;
const HASH_BITS = 15;

export function deflate(data: Uint8Array): Uint8Array {
  const writer = new BitWriter();
  const codes = assignCodes(fixedCodeLengths());
  const distanceCodes = assignCodes(DISTANCES.map(() => FIXED_DISTANCE_BITS));
  const lengthCodes = codes.slice(FIRST_LENGTH_SYMBOL);
  const lastSeen = new Int32Array(2 ** HASH_BITS).fill(-WINDOW - 1);

  writer.bits(LAST_FIXED_BLOCK, 3);
  for (let at = 0; at < data.length;) {
    const hash = hashAt(data, at);
    const distance = at - lastSeen[hash]!;
    const length = distance <= WINDOW ? matchLength(data, at, distance) : 0;
    lastSeen[hash] = at;

    if (length < MIN_MATCH) writeCode(writer, codes[data[at++]!]!);
    else {
      writeInRange(writer, length, LENGTHS, lengthCodes);
      writeInRange(writer, distance, DISTANCES, distanceCodes);
      at += length;
    }
  }
  writeCode(writer, codes[END_OF_BLOCK]!);
  return writer.finish();
}

function hashAt(data: Uint8Array, at: number): number {
  const start = (data[at]! << 16) | ((data[at + 1] ?? 0) << 8) | (data[at + 2] ?? 0);
  return Math.imul(start, 0x9e3779b1) >>> (32 - HASH_BITS);
}

function matchLength(data: Uint8Array, at: number, distance: number): number {
  const most = Math.min(MAX_MATCH, data.length - at);
  let length = 0;
  while (length < most && data[at + length] === data[at + length - distance]) length++;
  return length;
}

/** Unlike numbers, codes start with their highest bit. */
function writeCode(writer: BitWriter, code: number): void {
  for (let bit = 30 - Math.clz32(code); bit >= 0; bit--) writer.bits((code >> bit) & 1, 1);
}

function writeInRange(
  writer: BitWriter,
  value: number,
  ranges: readonly Range[],
  codes: readonly number[],
): void {
  const symbol = ranges.findLastIndex(({ base }) => base <= value);
  const { base, extraBits } = ranges[symbol]!;
  writeCode(writer, codes[symbol]!);
  writer.bits(value - base, extraBits);
}
