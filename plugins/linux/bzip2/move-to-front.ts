/**
 * Turns bytes into symbols. The symbol n + 1 stands for the byte at position n in a list of the most recent ones.
 * The symbols 0 and 1 are the digits 1 and 2 of a binary number, lowest first, which says how often the latest byte follows.
 */

import { integrityError } from './bits.ts';

/** @returns the item that was at `position` */
export function moveToFront(list: Uint8Array, position: number): number {
  const item = list[position]!;
  list.copyWithin(1, 0, position);
  list[0] = item;
  return item;
}

/** @param alphabet the bytes that occur, in ascending order */
export function toSymbols(bytes: Uint8Array, alphabet: readonly number[]): number[] {
  const recent = Uint8Array.from(alphabet);
  const symbols: number[] = [];
  for (let at = 0; at < bytes.length; at++) {
    let repeats = 0;
    for (; bytes[at] === recent[0]; at++) repeats++;
    for (; repeats > 0; repeats = (repeats - 1) >> 1) symbols.push((repeats - 1) & 1);
    if (at === bytes.length) break;

    const position = recent.indexOf(bytes[at]!);
    moveToFront(recent, position);
    symbols.push(position + 1);
  }

  return symbols;
}

/** @throws DamagedData */
export function fromSymbols(
  symbols: readonly number[],
  alphabet: readonly number[],
  maxBytes: number,
): Uint8Array {
  const recent = Uint8Array.from(alphabet);
  const bytes = new Uint8Array(maxBytes);

  let length = 0;
  let placeValue = 1;
  for (const symbol of symbols) {
    if (symbol > 1) {
      bytes[length++] = moveToFront(recent, symbol - 1);
      placeValue = 1;
    } else {
      const end = length + (symbol + 1) * placeValue;
      bytes.fill(recent[0]!, length, end);
      length = end;
      placeValue *= 2;
    }
    if (length > maxBytes) throw integrityError();
  }

  return bytes.subarray(0, length);
}
