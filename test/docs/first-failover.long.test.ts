/**
 * The tutorials are typed along by a test, in a folder as their reader has it: a clone. In English and in
 * Chinese each is one tutorial: the same files, the same commands, the same output.
 */

import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Block, blocksOf, playPage } from './pages.ts';

/** Page -> how many blocks it has at least. */
const PAGES = {
  'first-failover': 15,
  'first-yarn-failover': 2,
  'first-hbase-crash': 3,
} as const;
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-failover-'));
  for (const name of ['clusters', 'schemas']) symlinkSync(resolve(name), join(folder, name));
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.each(Object.entries(PAGES))('the tutorial %s', (name, blocks) => {
  const page = resolve(`docs/course/${name}.md`);

  test('has the output of a real run', async () => {
    expect(blocksOf(page).length).toBeGreaterThanOrEqual(blocks);
    const inline = { QUORATE_EXECUTOR: 'inline' }; // the same trace, in a third of the time
    const wrong = await playPage(page, folder, {
      ignoring: 'times',
      environment: inline,
      runsInProcess: true,
    });
    expect(wrong).toEqual([]);
  });

  test('has the same files, commands and output in Chinese', () => {
    const played = (of: string) => blocksOf(of).map(({ line, ...block }: Block) => block);
    expect(played(resolve(`docs/course/${name}.zh.md`))).toEqual(played(page));
  });
});
