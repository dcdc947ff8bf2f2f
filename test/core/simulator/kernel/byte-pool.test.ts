/** Byte arrays from a shared pool. */

import { expect, test } from 'vitest';
import { allocateBytes } from '../../../../core/simulator/kernel/byte-pool.ts';

test('each array begins as zeros and shares no byte with another, across pools and sizes', () => {
  const lengths = Array.from({ length: 200 }, (_, at) => (at * 37) % 1_200);
  const arrays = lengths.map((length, at) => {
    const bytes = allocateBytes(length);
    expect(bytes.some((byte) => byte !== 0)).toBe(false);
    return bytes.fill(at + 1);
  });
  expect(arrays.map(({ length }) => length)).toEqual(lengths);
  expect(arrays.every((bytes, at) => bytes.every((byte) => byte === at + 1))).toBe(true);
});
