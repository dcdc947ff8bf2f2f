/** The tutorials about real services run as they are written, and the examples beside them are valid. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { missing } from '../features/serve/clients/missing.ts';
import { quorate } from '../support/cli.ts';
import { blocksOf, playPage } from './pages.ts';

const reason = missing('python3-kazoo', '/usr/bin/python3', '-c', 'import kazoo');

const lacksEtcd = missing('etcd', 'sh', '-c', 'etcd --version && etcdctl version') !== undefined;

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-services-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.skipIf(reason !== undefined)(
  'the tutorial finds and fixes a split brain',
  async () => {
    const folder = createFolder();
    const environment = { PATH: `/usr/bin:${process.env.PATH}` };
    expect(await playPage('docs/services.md', folder, { environment, mayBeSlow: true })).toEqual(
      [],
    );
  },
  240_000,
);

test.skipIf(lacksEtcd)('the tutorial on partitions finds a stale read', async () => {
  expect(await playPage('docs/partitions.md', createFolder(), { mayBeSlow: true })).toEqual([]);
});

test.skipIf(lacksEtcd)('the etcd scenario in the README passes', async () => {
  const folder = createFolder();
  for (const block of blocksOf('README.md'))
    if (block.kind === 'file') writeFileSync(join(folder, block.name), block.text);
  expect(await quorate(['run', 'etcd.yaml', '--allow-commands'], {}, folder)).toMatchObject({
    code: 0,
  });
});

test('the example suites are valid', async () => {
  expect(await quorate(['validate', 'examples/services'])).toMatchObject({ code: 0 });
});
