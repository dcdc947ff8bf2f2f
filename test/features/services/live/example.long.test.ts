/** The example's own tests, in Vitest, against the correct API and each of its bugs. */

import { cpSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { start } from '../../../support/cli.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { buildImage } from '../members/containers/support.ts';

const root = scratchDirectory();
beforeAll(() => {
  cpSync('examples/services/orders', root, { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  buildImage('node', join(root, 'images/node_26-slim.tar'));
  buildImage('redis', join(root, 'images/redis_8.tar'));
});

test.skipIf(lacksDisks).each([
  ['', 0, /3 passed/],
  ['never-reconnects', 1, /FAIL.*reconnects after the database was killed/],
  ['no-timeout', 1, /FAIL.*answers while the database is cut off/],
])('BUG=%s', async (BUG, code, said) => {
  const words = ['compose.yaml', '--allow-commands', '--', 'node_modules/.bin/vitest', 'run'];
  const ended = await start(
    ['serve', ...words],
    { BUG, XDG_CACHE_HOME: join(root, '.cache') },
    root,
  ).ended;
  expect(ended.stdout + ended.stderr).toMatch(said);
  expect(ended.code).toBe(code);
});
