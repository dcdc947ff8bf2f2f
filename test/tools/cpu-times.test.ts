/** The order and the shards that follow from the stored CPU times, and which files a run names as slow. */

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isUnexpectedlySlow } from '../support/cpu/reporter.ts';
import { readStoredTimes } from '../support/cpu/stored-times.ts';
import { runOrder, splitIntoShards } from '../support/order.ts';

test('the longest file starts first, a new one early, and those with a browser last', () => {
  const [slow, added, quick, browser] = [
    'test/tidy.test.ts',
    'test/tools/cpu-times.test.ts',
    'test/systems.test.ts',
    'test/ui/page/page.long.test.ts',
  ];
  const times = { [slow]: 500, [quick]: 1, [browser]: 900 };
  expect(runOrder([browser, quick, added, slow], times)).toEqual([slow, added, quick, browser]);
});

test('shards have equal times, whatever the order in which the files were found', () => {
  const times = { a: 6, b: 3, c: 2, d: 2, e: 1 };
  const expected = [
    ['a', 'e'],
    ['b', 'c', 'd'],
  ];
  expect(splitIntoShards(['a', 'b', 'c', 'd', 'e'], 2, times)).toEqual(expected);
  expect(splitIntoShards(['e', 'd', 'c', 'b', 'a'], 2, times)).toEqual(expected);
});

test('every stored file is in exactly one shard', () => {
  const files = Object.keys(readStoredTimes()).filter((file) => existsSync(file));
  expect(files.length).toBeGreaterThan(500);
  expect(splitIntoShards(files, 3, readStoredTimes()).flat().sort()).toEqual(files.sort());
});

test.each([
  ['a new expensive file', 3_000, false, undefined, true],
  ['a new cheap file', 1_000, false, undefined, false],
  ['a new file that also warms up its process', 3_000, true, undefined, false],
  ['a file that takes three times as long', 30_000, false, 200, true],
  ['a file that takes half as long again', 15_000, false, 200, false],
  ['a tiny file that takes ten times as long', 500, false, 1, false],
])('only an unexpected cost is named: %s', (_, ms, isCold, stored, isNamed) => {
  expect(isUnexpectedlySlow({ ms, isCold }, stored, 50)).toBe(isNamed);
  expect(isUnexpectedlySlow({ ms: 4 * ms, isCold }, stored, 200), 'slow machine').toBe(isNamed);
});
