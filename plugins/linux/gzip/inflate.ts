/** Expands a DEFLATE stream, whichever program has written it. */

import { type BitReader, BitWriter, DamagedData } from './bits.ts';
import {
  assignCodes,
  DISTANCES,
  END_OF_BLOCK,
  FIRST_LENGTH_SYMBOL,
  FIXED_DISTANCE_BITS,
  fixedCodeLengths,
  LENGTHS,
  type Range,
} from './codes.ts';

/** Symbols by their codes. */
type Alphabet = ReadonlyMap<number, number>;

const [STORED, FIXED, DYNAMIC] = [0, 1, 2];
/** The order in which a block lists the lengths of the codes that describe its other codes. */
const LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];
const REPEAT_LAST = 16;
/** The counts of the symbols from {@link REPEAT_LAST} on. The other two repeat zero. */
const REPEATS: readonly Range[] = [
  { base: 3, extraBits: 2 },
  { base: 3, extraBits: 3 },
  { base: 11, extraBits: 7 },
];

/** @throws DamagedData */
export function inflate(reader: BitReader): Uint8Array {
  const output = new BitWriter();
  for (let isLast = false; !isLast;) {
    isLast = reader.bits(1) === 1;
    const type = reader.bits(2);
    if (type === STORED) copyBlock(reader, output);
    else if (type === FIXED) expandBlock(reader, output, fixedAlphabets());
    else if (type === DYNAMIC) expandBlock(reader, output, readAlphabets(reader));
    else throw violation();
  }

  reader.skipToByte();
  return output.finish();
}

function copyBlock(reader: BitReader, output: BitWriter): void {
  reader.skipToByte();
  const length = reader.bits(16);
  if (length + reader.bits(16) !== 0xffff) throw violation();
  for (let done = 0; done < length; done++) output.byte(reader.bits(8));
}

function expandBlock(reader: BitReader, output: BitWriter, alphabets: [Alphabet, Alphabet]): void {
  const [symbols, distances] = alphabets;
  for (;;) {
    const symbol = readSymbol(reader, symbols);
    if (symbol === END_OF_BLOCK) return;

    if (symbol < END_OF_BLOCK) output.byte(symbol);
    else {
      const length = readInRange(reader, LENGTHS[symbol - FIRST_LENGTH_SYMBOL]);
      const distance = readInRange(reader, DISTANCES[readSymbol(reader, distances)]);
      if (distance > output.length) throw violation();
      output.repeat(distance, length);
    }
  }
}

function fixedAlphabets(): [Alphabet, Alphabet] {
  return [alphabetOf(fixedCodeLengths()), alphabetOf(DISTANCES.map(() => FIXED_DISTANCE_BITS))];
}

function readAlphabets(reader: BitReader): [Alphabet, Alphabet] {
  const symbolCount = reader.bits(5) + FIRST_LENGTH_SYMBOL;
  const distanceCount = reader.bits(5) + 1;

  const helperLengths = LENGTH_ORDER.map(() => 0);
  for (const symbol of LENGTH_ORDER.slice(0, reader.bits(4) + 4))
    helperLengths[symbol] = reader.bits(3);
  const helper = alphabetOf(helperLengths);

  const lengths: number[] = [];
  while (lengths.length < symbolCount + distanceCount) {
    const symbol = readSymbol(reader, helper);
    if (symbol < REPEAT_LAST) lengths.push(symbol);
    else {
      const repeated = symbol === REPEAT_LAST ? (lengths.at(-1) ?? 0) : 0;
      const count = readInRange(reader, REPEATS[symbol - REPEAT_LAST]);
      lengths.push(...new Array<number>(count).fill(repeated));
    }
  }
  return [alphabetOf(lengths.slice(0, symbolCount)), alphabetOf(lengths.slice(symbolCount))];
}

function alphabetOf(lengths: readonly number[]): Alphabet {
  return new Map(assignCodes(lengths).map((code, symbol) => [code, symbol]));
}

function readSymbol(reader: BitReader, alphabet: Alphabet): number {
  for (let code = 1; code < 2 ** 15;) {
    code = 2 * code + reader.bits(1);
    const symbol = alphabet.get(code);
    if (symbol !== undefined) return symbol;
  }
  throw violation();
}

function readInRange(reader: BitReader, range: Range | undefined): number {
  if (!range) throw violation();
  return range.base + reader.bits(range.extraBits);
}

function violation(): DamagedData {
  return new DamagedData('invalid compressed data--format violated');
}
