/** The cache of `strip-types.mjs` never serves the code of an older source. */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

/** The hook takes only files of the project. */
const SOURCE = resolve('.cache/strip-types-test/source.ts');
const HOOKS = pathToFileURL('tools/build/strip-types-hooks.mjs').href;

test('an edit of the same length is noticed', async () => {
  const { load } = await import(HOOKS);
  mkdirSync(dirname(SOURCE), { recursive: true });
  onTestFinished(() => rmSync(dirname(SOURCE), { recursive: true }));

  const loaded = [1, 1, 2, 1].map((value) => {
    writeFileSync(SOURCE, `let a: number = ${value};`);
    return load(pathToFileURL(SOURCE).href).source;
  });

  expect(loaded).toEqual(['let a = 1;', 'let a = 1;', 'let a = 2;', 'let a = 1;']);
});
