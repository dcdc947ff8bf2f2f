import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { File } from '../../../../core/simulator/host/disk/file.ts';
import { NEVER_US } from '../../../../core/simulator/host/disk/write-back.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { BlobStore } from '../../../../features/machine/disk/server/blob-store.ts';
import { Extents } from '../../../../features/machine/disk/server/extents.ts';
import { StoredContent } from '../../../../features/machine/disk/server/stored-content.ts';
import { StoredFile } from '../../../../features/machine/disk/server/stored-file.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-blobs-'));
afterAll(() => rmSync(directory, { recursive: true }));
const store = new BlobStore(directory);

const position = fc.integer({ min: 0, max: 3_000 });
const operation = fc.record({
  kind: fc.constantFrom(
    'write',
    'write',
    'append',
    'append',
    'size',
    'sync',
    'fail',
    'cut',
    'tear',
  ),
  offset: position,
  length: fc.integer({ min: 1, max: 1_500 }),
  seed: fc.integer({ min: 1, max: 255 }),
});

function change(
  file: File | StoredFile,
  kind: string,
  { offset, bytes, count }: { offset: number; bytes: Uint8Array; count: number },
): void {
  if (kind === 'write') file.write({ kind: 'data', offset, bytes }, NEVER_US);
  if (kind === 'append') file.write({ kind: 'data', offset: file.size, bytes }, NEVER_US);
  if (kind === 'size') file.write({ kind: 'size', size: offset }, NEVER_US);
  if (kind === 'sync') file.sync(count);
  if (kind === 'fail') file.discardDirty(count);
}

function countChangedBytes(before: Uint8Array, after: Uint8Array): number {
  const length = Math.max(before.length, after.length);
  return Array.from({ length }).filter((_, at) => (before[at] ?? 0) !== (after[at] ?? 0)).length;
}

test('a stored file behaves like a simulated one, and counts the bytes that it loses', async () => {
  const property = fc.property(fc.array(operation, { size: 'medium' }), (operations) => {
    const simulated = new File();
    const stored = new StoredFile(new StoredContent(store));

    for (const { kind, offset, length, seed } of operations) {
      const before = simulated.read();
      const count = Math.min(seed % 8, simulated.dirtyCount);
      const bytes = new Uint8Array(length).fill(seed);
      const drawer = () => {
        const random = new RandomStream(seed, 'loss');
        return (max: number) => random.int(0, max);
      };

      for (const file of [simulated, stored]) change(file, kind, { offset, bytes, count });
      if (kind === 'cut' || kind === 'tear') {
        const { tear } = simulated.losePower(drawer(), 0, kind === 'tear');
        const lostBytes = countChangedBytes(before, simulated.read());
        expect(stored.cut(drawer(), 0, kind === 'tear')).toMatchObject({ tear, lostBytes });
      }
      expect(Buffer.compare(stored.read(), simulated.read())).toBe(0);
    }

    stored.content.remove();
  });

  await fc.assert(property, { seed: 1, numRuns: 200 });
  expect(readdirSync(directory)).toEqual([]);
});

test('an fsync covers only the writes before its start', () => {
  const file = new StoredFile(new StoredContent(store));
  const append = () =>
    file.write({ kind: 'data', offset: file.size, bytes: new Uint8Array([1]) }, NEVER_US);

  append();
  append();
  const { writeCount } = file;
  append();
  file.sync(1);

  expect(file.dirtyCountAt(writeCount)).toBe(1);
  file.content.remove();
});

test('a file with more than 256 MiB of unsynced data writes the older half back', () => {
  const file = new StoredFile(new StoredContent(store));
  const bytes = new Uint8Array(16 * 2 ** 20);
  const dirtyCounts = Array.from({ length: 18 }, () => {
    file.write({ kind: 'data', offset: 0, bytes }, NEVER_US);
    file.limitUnsyncedData();
    return file.dirtyCount;
  });

  expect(dirtyCounts.slice(-3)).toEqual([16, 8, 9]);
  file.content.remove();
});

test('extents agree with a set of bytes', async () => {
  const small = fc.integer({ min: 0, max: 40 });
  const step = fc.record({
    start: small,
    end: small,
    kind: fc.constantFrom('add', 'add', 'clip', 'remove'),
  });

  const property = fc.property(fc.array(step), step, (steps, range) => {
    const extents = new Extents();
    let bytes = new Set<number>();
    const bytesOf = ({ start, end }: { start: number; end: number }) =>
      Array.from({ length: Math.max(0, end - start) }, (_, at) => start + at);

    for (const { kind, ...extent } of steps) {
      if (kind === 'clip') extents.clip(extent.end);
      else extents[kind](extent);

      if (kind === 'clip') bytes = new Set([...bytes].filter((at) => at < extent.end));
      if (kind === 'add') bytes = bytes.union(new Set(bytesOf(extent)));
      if (kind === 'remove') bytes = bytes.difference(new Set(bytesOf(extent)));
    }

    expect(extents.totalBytes).toBe(bytes.size);
    expect(extents.within(range).flatMap(bytesOf)).toEqual(
      bytesOf(range).filter((at) => bytes.has(at)),
    );
    expect(extents.gaps(range).flatMap(bytesOf)).toEqual(
      bytesOf(range).filter((at) => !bytes.has(at)),
    );
  });

  await fc.assert(property, { seed: 1, numRuns: 500 });
});
