/**
 * Reed-Solomon coding over GF(256): any `dataUnits` units can reconstruct the rest. Uses the matrix of
 * `RSUtil.genCauchyMatrix`: identity rows for the data units, and Cauchy rows for the parity units.
 */

import type { ErasureCodingPolicy } from './policies.ts';

type Row = readonly number[];

/** `x^8 + x^4 + x^3 + x^2 + 1` */
const POLYNOMIAL = 0x11d;
const EXP = new Uint8Array(510);
const LOG = new Uint8Array(256);
for (let power = 0, value = 1; power < 255; power += 1) {
  EXP[power] = value;
  EXP[power + 255] = value;
  LOG[value] = power;
  value = value < 128 ? value * 2 : (value * 2) ^ POLYNOMIAL;
}

function times(a: number, b: number): number {
  return a === 0 || b === 0 ? 0 : EXP[LOG[a]! + LOG[b]!]!;
}

function inverse(a: number): number {
  return EXP[255 - LOG[a]!]!;
}

/** The row of the encoding matrix for a unit: one coefficient for each data unit. */
function rowOf({ codec, dataUnits }: ErasureCodingPolicy, unit: number): Row {
  return Array.from({ length: dataUnits }, (_, data) => {
    if (unit < dataUnits) return unit === data ? 1 : 0;
    return codec === 'xor' ? 1 : inverse(unit ^ data);
  });
}

/**
 * Computes the `wanted` units. Each result is as long as the longest known unit.
 * @param known at least `dataUnits` units by index; shorter units are padded with zeros
 */
export function restoreUnits(
  policy: ErasureCodingPolicy,
  known: ReadonlyMap<number, Uint8Array>,
  wanted: readonly number[],
): Uint8Array[] {
  const sources = [...known].slice(0, policy.dataUnits);
  const toData = invert(sources.map(([unit]) => rowOf(policy, unit)));
  const length = Math.max(0, ...sources.map(([, bytes]) => bytes.length));

  return wanted.map((unit) => {
    const weights = rowOf(policy, unit);
    const restored = new Uint8Array(length);
    for (const [at, [, bytes]] of sources.entries()) {
      const weight = weights.reduce(
        (sum, factor, data) => sum ^ times(factor, toData[data]![at]!),
        0,
      );
      addTimes(restored, bytes, weight);
    }
    return restored;
  });
}

function addTimes(sum: Uint8Array, bytes: Uint8Array, weight: number): void {
  if (weight === 0) return;
  const products = Uint8Array.from({ length: 256 }, (_, byte) => times(byte, weight));
  for (let at = 0; at < bytes.length; at += 1) sum[at]! ^= products[bytes[at]!]!;
}

/** Gauss-Jordan elimination. */
function invert(matrix: readonly Row[]): readonly Row[] {
  const size = matrix.length;
  const rows = matrix.map((row, at) => [
    ...row,
    ...Array.from({ length: size }, (_, column) => (column === at ? 1 : 0)),
  ]);

  for (let column = 0; column < size; column += 1) {
    const pivot = rows.findIndex((row, at) => at >= column && row[column] !== 0);
    [rows[column], rows[pivot]] = [rows[pivot]!, rows[column]!];
    const scale = inverse(rows[column]![column]!);
    rows[column] = rows[column]!.map((value) => times(value, scale));
    for (let at = 0; at < size; at += 1) {
      const factor = rows[at]![column]!;
      if (at === column || factor === 0) continue;
      rows[at] = rows[at]!.map((value, index) => value ^ times(rows[column]![index]!, factor));
    }
  }

  return rows.map((row) => row.slice(size));
}
