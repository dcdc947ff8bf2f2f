/** The page about a cluster of one's own is typed along: its files are written, its commands run. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { blocksOf, playPage } from './pages.ts';

const PAGE = resolve('docs/your-cluster.md');
const folder = mkdtempSync(join(tmpdir(), 'quorate-your-cluster-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('the output in your-cluster.md matches a real run', async () => {
  expect(blocksOf(PAGE).length).toBeGreaterThan(10);
  const environment = { QUORATE_EXECUTOR: 'inline' };
  expect(await playPage(PAGE, folder, { environment })).toEqual([]);
}, 600_000);
