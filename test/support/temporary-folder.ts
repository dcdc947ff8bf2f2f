/**
 * Vitest's global setup: gives the run a temporary folder of its own, and removes it at the end.
 * That alone would hide the directories that Quorate forgets, so leftovers fail the run.
 */

import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { TestProject } from 'vitest/node';

/** Short, since the path of a Unix socket in the folder may have only about 100 bytes. */
const FOLDER_PREFIX = 'qtest-';

/** Like `/tmp`, since some tests run commands as another user. */
const OPEN_TO_ALL_USERS = 0o1777;

/** Of the directories that Quorate and its tools make. Browsers, npm and Java leave others, which we cannot help. */
const OWN_NAME = /^(quorate|mutation)-/;

export default function setup(project: TestProject): (() => void) | undefined {
  // Every project inherits this setup.
  if (!project.isRootProject()) return undefined;

  const folder = mkdtempSync(join(tmpdir(), FOLDER_PREFIX));
  chmodSync(folder, OPEN_TO_ALL_USERS);
  keepCompiledPlugins(folder);
  Object.assign(process.env, { TMPDIR: folder, TEMP: folder });
  // Tests share the equal runs of `assess`, but only with this run of the tests. `.ci/run` names a folder for all its steps.
  process.env.QUORATE_RUN_CACHE = process.env.TEST_RUN_CACHE ?? join(folder, 'runs');

  // Ctrl-C skips the teardown.
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));

  return () => {
    // A test that failed or was skipped may not have reached its cleanup.
    if (haveAllTestsPassed(project)) failOnLeftovers(folder);
  };
}

/** jiti caches in the temporary folder, and would otherwise compile every plugin again in each run. */
function keepCompiledPlugins(folder: string): void {
  const cache = resolve('.cache/jiti');
  mkdirSync(cache, { recursive: true });
  // On Windows, only a junction needs no privileges.
  symlinkSync(cache, join(folder, 'jiti'), 'junction');
}

function haveAllTestsPassed({ vitest }: TestProject): boolean {
  const tests = vitest.state.getTestModules().flatMap(({ children }) => [...children.allTests()]);
  return tests.length > 0 && tests.every((test) => test.result().state === 'passed');
}

function failOnLeftovers(folder: string): void {
  const leftovers = readdirSync(folder).filter((name) => OWN_NAME.test(name));
  if (leftovers.length === 0) return;

  process.stderr.write(
    `Left in the temporary folder: ${leftovers.join(', ')}\n` +
      'Whatever makes a directory must remove it. A test can use `scratchDirectory` instead.\n',
  );
  process.exitCode = 1;
}
