/** The tutorial about real services runs as it is written, and the examples are valid. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { lacksDisks } from '../features/machine/disk/support.ts';
import { missing } from '../features/serve/clients/missing.ts';
import { quorate } from '../support/cli.ts';
import { blocksOf, playPage } from './pages.ts';

const lacksRedis = missing('redis-server', 'redis-server', '--version') !== undefined;

const TUTORIAL = 'docs/services.md';
/** On a busy machine, this note would fail strict level 4. */
const TOLERATE_LAG = 'without: { warning: check/machine-too-slow, because: other tests run too }\n';

const root = mkdtempSync(join(tmpdir(), 'quorate-services-'));
afterAll(() => rmSync(root, { recursive: true }));
const createFolder = () => mkdtempSync(join(root, 'run-'));

const files = blocksOf(TUTORIAL)
  .filter((block) => block.kind === 'file')
  .map((file) =>
    file.name === 'cluster.yaml' ? { ...file, text: file.text + TOLERATE_LAG } : file,
  );
const commands = blocksOf(TUTORIAL).filter((block) => block.kind === 'command');
/** Read in advance, since a concurrent run changes the working directory. */
const readmeBlocks = blocksOf('README.md');

// The runs are independent, and mostly wait.
test.skipIf(lacksRedis || lacksDisks).concurrent.each(commands)(
  'the tutorial, line $line',
  async (command) => {
    const playing = { blocks: [...files, command], hasStallWaiver: true };
    expect(await playPage(TUTORIAL, createFolder(), playing)).toEqual([]);
  },
  240_000,
);

test.skipIf(lacksRedis || lacksDisks).concurrent.each([
  ['no', 1, 'lost unsynced data'],
  ['always', 0, 'PASS'],
])('the Redis scenario in the README, with `--appendfsync %s`', async (setting, code, text) => {
  const folder = createFolder();
  for (const block of readmeBlocks) {
    if (block.kind !== 'file' || block.name !== 'redis.yaml') continue;
    const text = block.text.replace('fsync no', `fsync ${setting}`);
    writeFileSync(join(folder, block.name), text + TOLERATE_LAG);
  }

  expect(await quorate(['run', 'redis.yaml', '--allow-commands'], {}, folder)).toMatchObject({
    code,
    stdout: expect.stringContaining(text),
  });
});

test('the example suites are valid', async () => {
  expect(await quorate(['validate', 'examples/services'])).toMatchObject({ code: 0 });
});
