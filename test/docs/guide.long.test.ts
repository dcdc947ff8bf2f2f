/** Follows the tutorials and examples as a reader would: writes each file shown and runs each command. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf, playPage } from './pages.ts';

test.each(['docs/guide.md', 'docs/writing-a-plugin.md', 'docs/examples.md'])(
  'the output in %s matches a real run',
  async (page) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-guide-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    expect(blocksOf(page).length).toBeGreaterThan(5);
    expect(blocksOf(page).map(({ kind }) => kind)).toContain('command');
    const environment = { QUORATE_EXECUTOR: 'inline' };
    expect(await playPage(page, folder, { environment, runsInProcess: true })).toEqual([]);
  },
);
