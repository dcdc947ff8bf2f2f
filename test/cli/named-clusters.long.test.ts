/** What the command line says about a cluster: that it is tuned, its hosts and keys, and only measures of its systems. */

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

test('a run on a tuned cluster shows the line that gives the defaults', async () => {
  const tuned = await outputOn('{ extends: quorate/hdfs-ha }');
  expect(tuned).toContain('10000');
  const [, name = ''] = /for the defaults, use `cluster: (\S+)`/.exec(tuned) ?? [];
  const plain = await outputOn(name);
  expect(plain).toContain('60000');
  expect(plain).not.toContain('tuned');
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
