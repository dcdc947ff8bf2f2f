/** A file whose older pages have left memory reads and changes as any other. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import '../../../../support/seed.ts';
import { File } from '../../../../../core/simulator/host/disk/file.ts';
import { RESIDENT_BYTES } from '../../../../../core/simulator/kernel/page-store.ts';

const CHUNK_BYTES = 100_000;

function evictedFile(chunks: number) {
  const file = new File();
  const expected = Buffer.alloc(chunks * CHUNK_BYTES);
  const stored: Uint8Array[] = [];
  const store = (page: Uint8Array) => {
    stored.push(page);
    return { length: page.length, subarray: (start, end) => page.slice(start, end) };
  };

  for (let at = 0; at < chunks; at++) {
    const bytes = new Uint8Array(CHUNK_BYTES).fill(1 + at);
    expected.set(bytes, file.size);
    file.write({ kind: 'data', offset: file.size, bytes });
    file.evict({ store });
  }
  return { file, expected, storedBytes: stored.reduce((sum, { length }) => sum + length, 0) };
}

test('only the tail stays in memory', () => {
  const { file, storedBytes } = evictedFile(100);

  expect(file.size - storedBytes).toBeLessThanOrEqual(RESIDENT_BYTES);
  expect(evictedFile(40).storedBytes).toBe(0);
});

test('it can be overwritten and cut anywhere, and a snapshot stays as it was', async () => {
  const offset = fc.noBias(fc.nat(50 * CHUNK_BYTES));
  const property = fc.property(offset, offset, (at, size) => {
    const { file, expected } = evictedFile(60);
    const before = file.snapshot();
    file.write({ kind: 'data', offset: at, bytes: Uint8Array.of(0, 255) });
    file.write({ kind: 'size', size });

    expect(expected.equals(before.subarray())).toBe(true);
    expected.set([0, 255], at);
    expect(expected.subarray(0, size).equals(file.read())).toBe(true);
  });
  await fc.assert(property, { numRuns: 10 });
});
