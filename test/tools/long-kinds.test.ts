/** Which long tests CI runs early, and that its three runs together are all long tests. */

import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import {
  isNamedBy,
  kindOf,
  LONG_KINDS,
  LONG_TESTS,
  longTestsOfKind,
  NOT_GOLDEN,
  OTHER_GOLDEN,
  WAITING,
} from '../support/long-kinds.ts';

const FILES = globSync(LONG_TESTS).sort();
const SNAPSHOT = "await expect(text).toMatchFileSnapshot('new.txt');";

test('each long test file is of exactly one kind', () => {
  expect(LONG_KINDS.flatMap(longTestsOfKind).sort()).toEqual(FILES);
});

test('each listed name stands for a file', () => {
  const names = [...OTHER_GOLDEN, ...NOT_GOLDEN, ...WAITING];
  expect(names.filter((name) => !FILES.some((file) => isNamedBy(name, file)))).toEqual([]);
});

test.each([
  SNAPSHOT,
  'expect(lines).toMatchInlineSnapshot(`[]`);',
  'expect(run).toThrowErrorMatchingInlineSnapshot();',
  "const GOLDEN = '../../golden/keys';",
  "import { readLastRelease } from './last-release.ts';",
  "import { readRecords } from '../../tools/release/surface/records.ts';",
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
  expect(() => longTestsOfKind('goldne')).toThrow('must be one of: golden, waiting, computing');
});
