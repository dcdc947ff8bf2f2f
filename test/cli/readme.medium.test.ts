/** The README's examples run as they stand, in an empty folder. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageVersion } from '../../core/scenario/version.ts';
import { blocksOf, playPage } from '../docs/pages.ts';
import { quorate } from '../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('the plugin in the README passes, and so does its first scenario without `conf`', async () => {
  for (const block of blocksOf('README.md')) {
    if (block.kind === 'file')
      writeFileSync(join(folder, block.name), block.text.replace(/^ {2}conf: .*\n/m, ''));
  }
  const { code, stdout } = await quorate(
    ['run', 'hdfs.yaml', 'beacon.yaml', '--strict'],
    {},
    folder,
  );
  expect(stdout).toContain('2 passed');
  expect(code).toBe(0);
});

test('the failure in the README is reported as shown', async () => {
  expect(blocksOf('README.md').map(({ kind }) => kind)).toContain('command');
  expect(await playPage('README.md', folder, { ignoring: 'times', runsInProcess: true })).toEqual(
    [],
  );
});

test('the latest release in the changelog is this one', () => {
  const [, latest] = /^## (\d.+)$/m.exec(readFileSync('CHANGELOG.md', 'utf8'))!;
  expect(latest).toBe(packageVersion());
});
