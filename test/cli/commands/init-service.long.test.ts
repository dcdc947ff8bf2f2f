/** The service of `quorate init --plugin NAME --template service`, through every command that judges it. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-service-'));
const cluster = join(folder, 'clusters/small.yaml');
const [before, after] = [join(folder, 'before.yaml'), join(folder, 'after.yaml')];

/** A rehearsal takes many runs, so its ZooKeeper and HDFS have one host. */
const tinyCluster = (timeout: string) => `
plugins: [./src/index.ts]
hosts:
  m1: { roles: [QuorumPeerMain, NameNode, DataNode] }
  s1: { roles: MyNews }
  s2: { roles: MyNews }
  c1: {}
conf:
  hdfs-site.xml: { dfs.replication: 1 }
  my-news.properties: { session.timeout: ${timeout} }
`;

beforeAll(async () => {
  await quorate(['init', folder, '--plugin', 'my-news', '--template', 'service']);
  writeFileSync(before, tinyCluster('6s'));
  writeFileSync(after, tinyCluster('9s'));
});
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['run', [join(folder, 'scenarios'), '--strict', '--executor', 'inline'], 'my-news/edit'],
  ['explore', [cluster, '--no-opening', '--runs', '1'], 'MyNews'],
  ['assess', [cluster, '--only', 'MyNews is killed'], 'MyNews is killed'],
  ['rehearse', [before, after, '--no-faults'], 'MyNews on s2'],
])('a new service passes `quorate %s`', async (command, words, subject) => {
  const { code, stdout, stderr } = await quorate([
    command,
    ...words,
    '-j',
    '1',
    '--reporter',
    'json',
  ]);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toContain(subject);
});

test('its scenario catches a server that takes a lost answer for a failure', async () => {
  const broken = join(folder, 'broken');
  await quorate(['init', broken, '--plugin', 'news', '--template', 'service']);
  const store = join(broken, 'src/store.ts');
  writeFileSync(store, readFileSync(store, 'utf8').replace("return 'unknown';", 'throw error;'));
  const scenario = join(broken, 'scenarios/lost-answer.yaml');
  const { code, stdout } = await quorate(['run', scenario, '--executor', 'inline']);
  expect([code, stdout]).toEqual([1, expect.stringContaining('ConnectionLoss')]);
});
