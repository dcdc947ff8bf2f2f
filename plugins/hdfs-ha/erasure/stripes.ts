/** `StripedBlockUtil`: maps the bytes of a block group to its internal blocks. */

import { restoreUnits } from './codec.ts';
import { type ErasureCodingPolicy, unitLength } from './policies.ts';

export interface UnitRange {
  readonly unit: number;
  /** The offset within the internal block. */
  readonly offset: number;
  readonly length: number;
}

/** Maps the group's bytes from `at` up to `end`, or to the end of that cell, to an internal block. */
export function cellRange(
  { cellBytes, dataUnits }: ErasureCodingPolicy,
  at: number,
  end: number,
): UnitRange {
  const cell = Math.floor(at / cellBytes);
  const inCell = at % cellBytes;
  return {
    unit: cell % dataUnits,
    offset: Math.floor(cell / dataUnits) * cellBytes + inCell,
    length: Math.min(cellBytes - inCell, end - at),
  };
}

/** Reads a range of an internal block. Returns undefined if that block is unreadable. */
export type ReadUnit = (range: UnitRange) => Promise<Uint8Array | undefined>;

/** Reconstructs a range from the same range of the other units. Returns undefined if too few are readable. */
export async function restoreRange(
  policy: ErasureCodingPolicy,
  groupBytes: number,
  { unit: wanted, offset, length }: UnitRange,
  read: ReadUnit,
): Promise<Uint8Array | undefined> {
  const known = new Map<number, Uint8Array>();
  for (let unit = 0; unit < policy.dataUnits + policy.parityUnits; unit += 1) {
    if (unit === wanted || known.size === policy.dataUnits) continue;
    const rest = unitLength(policy, groupBytes, unit) - offset;
    // Data beyond the end of a short stripe counts as zeros.
    const bytes =
      rest > 0 ? await read({ unit, offset, length: Math.min(rest, length) }) : new Uint8Array(0);
    if (bytes) known.set(unit, bytes);
  }

  if (known.size < policy.dataUnits) return undefined;
  return restoreUnits(policy, known, [wanted])[0]!.subarray(0, length);
}
