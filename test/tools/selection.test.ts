/** What an ordinary CI run plays of a large collection. */

import { expect, test } from 'vitest';
import { type Entry, readSelection, select } from '../support/selection.ts';

const ENTRIES = Array.from({ length: 50 }, (_, at) => ({
  name: `entry ${at}`,
  paths: [`clusters/${at}`],
}));
const SEEDS = Array.from({ length: 40 }, (_, at) => `seed ${at}`);

function selected(seed: string, changedFiles: string[] = [], entries: readonly Entry[] = ENTRIES) {
  return select(entries, (entry) => entry, { seed, changedFiles });
}

test('without a seed, everything is played', () => {
  expect(select(ENTRIES, (entry) => entry, readSelection({}))).toEqual(ENTRIES);
});

test('a seed always draws the same eighth, and every entry has its turn', () => {
  expect(selected('a')).toHaveLength(7);
  expect(selected('a', [], ENTRIES.toReversed())).toEqual(selected('a').toReversed());
  expect(new Set(SEEDS.flatMap((seed) => selected(seed)))).toEqual(new Set(ENTRIES));
});

test('the sample is an eighth of the cost, but has room for an entry that costs more', () => {
  const huge = { name: 'huge', paths: [], cost: 50 };
  const samples = SEEDS.map((seed) => selected(seed, [], [huge, ...ENTRIES]));
  const others = samples.filter((sample) => !sample.includes(huge));

  expect(others.length).toBeLessThan(samples.length);
  expect(new Set(others.map(({ length }) => length))).toEqual(new Set([13]));
});

test('a change to a helper of all tests touches every entry', () => {
  expect(selected('a', ['test/support/cli.ts'])).toEqual(ENTRIES);
});

test.each([
  ['clusters/1/real/a.json', ['entry 1']],
  ['clusters/1', ['entry 1']],
  ['clusters/12/cluster.yaml', ['entry 12']],
  ['core/clusters/1/a.ts', []],
])('a change to %s adds %j to the sample', (changedFile, added) => {
  const seed = SEEDS.find((one) => !selected(one).some(({ name }) => / 12?$/.test(name)))!;
  const expected = ENTRIES.filter(
    (entry) => selected(seed).includes(entry) || (added as string[]).includes(entry.name),
  );
  expect(selected(seed, [changedFile])).toEqual(expected);
});
