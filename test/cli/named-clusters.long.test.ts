/** What the command line says about a cluster: its hosts and keys, and only measures of its systems. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';

async function outputOn(cluster: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  const file = join(folder, 'a.yaml');
  const step = '{ host: c1, run: hdfs getconf -confKey dfs.client.socket-timeout }';
  const workloads = '{ users: { workload: hdfs-ha/append, host: c1 } }';
  writeFileSync(file, `cluster: ${cluster}\nworkloads: ${workloads}\ntimeline: [${step}]`);
  const { stdout } = await quorate(['run', file, '-v', '--executor', 'inline']);
  rmSync(folder, { recursive: true });
  return stdout;
}

test.each([
  ['quorate/hdfs-ha', '60000'],
  ['quorate/hdfs-ha-defaults', '60000'],
  ['quorate/hdfs-ha-tuned', '10000'],
])('the socket timeout of %s is %s', async (name, timeoutMs) => {
  expect(await outputOn(name)).toContain(timeoutMs);
});

test('a system that does not run has no measure', async () => {
  const output = await outputOn('{ hosts: { c1: { roles: [NameNode, DataNode] } } }');
  expect(output).toContain('without-active');
  expect(output).not.toContain('without-leader');
});

test('`explain` starts with hosts and keys', async () => {
  const { stdout } = await quorate(['explain', 'quorate/zookeeper']);
  expect(stdout).toMatch(/HOSTS.*tickTime.*INVARIANTS/s);
});
