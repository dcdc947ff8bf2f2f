/** Runs a script in this machine's bash, in a directory of its own. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DUMP_FILES, ENVIRONMENT, type Observed, type ScriptCase, textOf } from './case.ts';

const LIMIT_MS = 20_000;

/** Undefined if a signal or the time limit has ended it. */
export function runReal(script: ScriptCase): Observed | undefined {
  const root = mkdtempSync(join(tmpdir(), 'quorate-differential-'));
  const cwd = join(root, 'work');
  const bash = (...args: string[]) =>
    spawnSync('bash', ['--norc', ...args], {
      cwd,
      env: ENVIRONMENT,
      input: '',
      encoding: 'utf8',
      timeout: LIMIT_MS,
    });

  try {
    mkdirSync(cwd);
    writeFileSync(join(root, 'script'), textOf(script));
    for (const [path, content] of Object.entries(script.files)) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), content);
    }

    const { stdout, status } = bash('../script');
    return status === null ? undefined : { stdout, status, files: bash('-c', DUMP_FILES).stdout };
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
