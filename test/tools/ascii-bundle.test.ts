/** The loader decodes the bundled scripts as Latin-1, so they must be ASCII. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

test('every bundled script decodes to the same text as Latin-1 and as UTF-8', () => {
  const scripts = globSync('dist/core/shared/*.cjs');
  const isGarbled = (file: string) => readFileSync(file, 'latin1') !== readFileSync(file, 'utf8');
  expect(scripts).not.toEqual([]);
  expect(scripts.filter(isGarbled)).toEqual([]);
});
