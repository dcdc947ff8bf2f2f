/** Which long tests CI runs early, which an ordinary run may leave out, and that a release runs them all. */

import { existsSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import {
  isNamedBy,
  kindOf,
  LONG_KINDS,
  LONG_TESTS,
  longTests,
  NEVER_SAMPLED,
  NOT_GOLDEN,
  OTHER_GOLDEN,
  WAITING,
} from '../support/long-kinds.ts';
import { subjectsOf } from '../support/subjects.ts';

const FILES = globSync(LONG_TESTS).sort();
const SNAPSHOT = "await expect(text).toMatchFileSnapshot('new.txt');";

test('each long test file is of exactly one kind', () => {
  expect(LONG_KINDS.flatMap((kind) => longTests(kind)).sort()).toEqual(FILES);
});

test('each listed name stands for a file', () => {
  const names = [...OTHER_GOLDEN, ...NOT_GOLDEN, ...WAITING, ...NEVER_SAMPLED];
  expect(names.filter((name) => !FILES.some((file) => isNamedBy(name, file)))).toEqual([]);
});

test.each([
  SNAPSHOT,
  'expect(lines).toMatchInlineSnapshot(`[]`);',
  'expect(run).toThrowErrorMatchingInlineSnapshot();',
  "const GOLDEN = '../../golden/keys';",
  "const page = readFileSync('docs/reference/errors.md', 'utf8');",
  'expect(await playPage(PAGE, folder)).toEqual([]);',
  "import { ZNODES } from '../../tools/docs/znodes.ts';",
])('a new file is golden if it contains: %s', (text) => {
  expect(kindOf('test/cli/new.long.test.ts', text)).toBe('golden');
});

test('a new file among the waiting ones waits, unless it is golden', () => {
  const file = 'test/features/services/new.long.test.ts';
  expect([kindOf(file, ''), kindOf(file, SNAPSHOT)]).toEqual(['waiting', 'golden']);
});

test('the lists overrule the text of a file', () => {
  expect(kindOf('test/ui/language.long.test.ts', '')).toBe('golden');
  expect(kindOf('test/package/package.long.test.ts', SNAPSHOT)).toBe('computing');
});

test('a recording of the real software does not make a file golden', () => {
  const text = "new URL('./golden/balancer.json', import.meta.url)";
  expect(kindOf('test/plugins/new.long.test.ts', text)).toBe('computing');
});

test('a misspelt kind is rejected', () => {
  expect(() => longTests('goldne')).toThrow('must be one of: golden, waiting, computing');
});

const ALL_EXPENSIVE = Object.fromEntries(FILES.map((file) => [file, 1_000]));

function playedAfter(changedFiles: readonly string[], times = ALL_EXPENSIVE): string[] {
  return longTests(undefined, { seed: 'abc', changedFiles }, times);
}

const UNTOUCHED = playedAfter([]);
const LEFT_OUT = FILES.filter((file) => !UNTOUCHED.includes(file));

function addedBy(changedFile: string): string[] {
  const played = playedAfter([changedFile]);
  return LEFT_OUT.filter((file) => played.includes(file));
}

test('an ordinary run leaves out most expensive files, but no golden file, package test or collection', () => {
  const kept = [
    ...longTests('golden'),
    'test/package/package.long.test.ts',
    'test/docs/guide.long.test.ts',
    'test/clusters/clusters.long.test.ts',
    'test/apache/apache.long.test.ts',
    'test/features/compare/damages.long.test.ts',
    'test/features/compare/partial.long.test.ts',
    'test/features/compare/releases.long.test.ts',
  ];
  expect(LEFT_OUT.length).toBeGreaterThan(FILES.length / 2);
  expect(kept.filter((file) => !UNTOUCHED.includes(file))).toEqual([]);
});

test('an ordinary run has every cheap file, and every new one', () => {
  const cheapOrNew = Object.fromEntries(FILES.slice(10).map((file) => [file, 1]));
  expect(playedAfter([], cheapOrNew).sort()).toEqual(FILES);
});

test.each([
  ['features/explore/finding/shrink.ts', 'test/features/explore/'],
  ['test/features/explore/support.ts', 'test/features/explore/'],
  ['plugins/hbase/index.ts', /^test\/plugins\/(hbase\/|bad-values|keys|operator-commands|[^/]+$)/],
  ['templates/assess/github-actions.yml', 'test/package/'],
  ['cli/commands/run/action.ts', 'test/cli/'],
])('a change to %s adds the tests of %s', (changedFile, pattern) => {
  const expected = LEFT_OUT.filter((file) => file.match(pattern));
  expect(expected).not.toEqual([]);
  expect(addedBy(changedFile)).toEqual(expected);
});

test('a change to a test file adds only that file', () => {
  const file = LEFT_OUT.find((path) => path.startsWith('test/features/explore/'))!;
  expect(addedBy(file)).toEqual([file]);
});

test('every long test file has sources whose change touches it', () => {
  const sources = FILES.flatMap(subjectsOf).filter((path) => !path.startsWith('test/'));
  expect([...new Set(sources)].filter((path) => !existsSync(path))).toEqual([]);
});
