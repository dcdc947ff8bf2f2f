/** The key-value store with which docs/node.md begins. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { project } from '../../../plugins/node/support.ts';
import { quorate } from '../../../support/cli.ts';

const EXAMPLE = 'examples/node-kv';

function copyOfExample(): string {
  const folder = project({});
  cpSync(EXAMPLE, folder, { recursive: true });
  return folder;
}

test("the docs page contains the example's cluster file", () => {
  const cluster = readFileSync(join(EXAMPLE, 'cluster.yaml'), 'utf8');
  expect(readFileSync('docs/node.md', 'utf8')).toContain(cluster);
});

test('`explore` shrinks the stale read to one fault, and its page shows the history diagram', async () => {
  const folder = copyOfExample();
  const flags = ['--bail', '-j', '1', '--reporter', 'json'];
  const { code, stdout } = await quorate(['explore', 'cluster.yaml', ...flags], {}, folder);
  const [{ cause, faults, scenario }] = JSON.parse(stdout).findings;
  expect([code, cause, faults.length]).toEqual([1, 'linearizability', 1]);
  const replay = await quorate(['run', scenario.file, '--reporter', 'html'], {}, folder);
  expect(replay.stdout).toMatch(/<text[^>]*>client\/\d: get k\d at m\d → .*\n.*\n.*>impossible</);
  writeFileSync(join(folder, scenario.file), scenario.text.replace('cluster.yaml', 'fixed.yaml'));
  const fixed = await quorate(['run', scenario.file, '--executor', 'inline'], {}, folder);
  expect(fixed.code, fixed.stdout).toBe(0);
});

test('with majority reads, the example passes storms and gives the same traces in threads', async () => {
  const flags = ['--no-opening', '--runs', '2', '-j', '1', '--verify-determinism'];
  const { code, stdout } = await quorate(['explore', 'fixed.yaml', ...flags], {}, copyOfExample());
  expect(code, stdout).toBe(0);
});
