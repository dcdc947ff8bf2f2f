/** A run of the tests leaves nothing in the temporary folder, and fails if Quorate would have. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { tempProject } from '../support/temp-project.ts';

const SETUP = resolve('test/support/temporary-folder.ts');
const VITEST = resolve('node_modules/vitest/vitest.mjs');

/** Runs a file that makes a directory while it loads, and never removes it. */
function runLeakingFile(directory: string, moreTests = '') {
  const projects = [{ extends: true, test: { name: 'only' } }];
  const config = { test: { globals: true, globalSetup: [SETUP], projects } };
  const { root } = tempProject({
    'vitest.config.mjs': `export default ${JSON.stringify(config)};`,
    'a.test.js': `
      import { mkdirSync } from 'node:fs';
      import { tmpdir } from 'node:os';
      mkdirSync(tmpdir() + '/${directory}');
      test('passes', () => {});
      ${moreTests}`,
  });
  const temporaryFolder = join(root, 'tmp');
  mkdirSync(temporaryFolder);

  const env = { TMPDIR: temporaryFolder, NODE_DISABLE_COMPILE_CACHE: '1', QUORATE_RUN_CACHE: root };
  const options = { cwd: root, env, encoding: 'utf8' } as const;
  const { status, stderr } = spawnSync(process.execPath, [VITEST, 'run'], options);
  return { status, stderr, leftovers: readdirSync(temporaryFolder) };
}

test('a directory of Quorate fails the run, and is named and removed', () => {
  expect(runLeakingFile('quorate-tls-1')).toEqual({
    status: 1,
    stderr: expect.stringContaining('Left in the temporary folder: quorate-tls-1\n'),
    leftovers: [],
  });
});

test('any other directory is only removed', () => {
  expect(runLeakingFile('scratch-1')).toMatchObject({ status: 0, leftovers: [] });
});

test('a run with a skipped test is not blamed, since a cleanup may have been skipped too', () => {
  const run = runLeakingFile('quorate-tls-1', "test.skip('is skipped', () => {});");
  expect(run).toMatchObject({ status: 0, leftovers: [] });
});

test("the tests do not use the developer's cache of runs", () => {
  const isTemporary = "expect(process.env.QUORATE_RUN_CACHE).toBe(tmpdir() + '/runs')";
  const run = runLeakingFile('scratch-1', `test('has its own cache', () => ${isTemporary});`);
  expect(run.status, run.stderr).toBe(0);
});
