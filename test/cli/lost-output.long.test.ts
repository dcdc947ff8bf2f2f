/** A closed pipe does not change the exit code, but a full disk is an error. Neither stops a run. */

import { spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, describe, expect, test } from 'vitest';
import { quorate, start, withoutSlowRunNote } from '../support/cli.ts';
import { ask } from '../support/http.ts';
import { CLUSTER, waitForStdout } from '../support/serve.ts';

const PASSES = 'test/fixtures/scenarios/passes.yaml';
const FAILS = 'test/fixtures/scenarios/fails.yaml';

const folder = mkdtempSync(join(tmpdir(), 'quorate-lost-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** How many scenarios the JSON report has. */
const reported = (file: string) => JSON.parse(readFileSync(file, 'utf8')).scenarios.length;

test('if stdout is closed, all scenarios still run and determine the exit code', async () => {
  const file = join(folder, 'unread.json');
  const flags = ['--reporter', 'pretty', '--reporter', `json=${file}`];
  const run = start(['run', FAILS, PASSES, ...flags]);
  run.child.stdout!.destroy();
  expect(await run.ended).toMatchObject({ code: 1, stderr: '' });
  expect(reported(file)).toBe(2);
});

/** Plays a step on a served cluster. */
async function type(control: string): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const body = '{"host":"m1","run":"echo heard"}';
  expect((await ask(`${control}/step`, { headers, body })).status).toBe(200);
}

test('`serve` keeps running if stdout is closed', async () => {
  const serving = start(['serve', CLUSTER]);
  const opening = await waitForStdout(serving, /http:.*\n/);
  serving.child.stdout!.destroy();
  const [control = ''] = /http:\S+/.exec(opening) ?? [];
  await type(control);
  await type(control);
  serving.child.kill('SIGTERM');
  expect(await serving.ended).toMatchObject({ code: 0, stderr: '' });
});

describe.skipIf(process.platform !== 'linux')('a full disk', () => {
  const full = '/dev/full';
  const error = expect.stringContaining(`\`${full}\` cannot be written: no space left on device`);

  test('for stdout', async () => {
    const file = join(folder, 'full.json');
    const flags = ['--reporter', 'pretty', '--reporter', `json=${file}`];
    const stdout = openSync(full, 'w');
    const main = 'dist/cli/main.js';
    const run = spawn(process.execPath, [main, 'run', FAILS, PASSES, ...flags], {
      stdio: ['ignore', stdout, 'pipe'],
    });
    closeSync(stdout);
    const [stderr, code] = await Promise.all([
      text(run.stderr!),
      new Promise((resolve) => run.on('close', resolve)),
    ]);
    expect({ code, stderr: withoutSlowRunNote(stderr) }).toEqual({
      code: 2,
      stderr: 'warning: stdout cannot be written: no space left on device\n',
    });
    expect(reported(file)).toBe(2);
  });

  test.each(['json', 'pretty', 'tap'])('for a report: %s', async (name) => {
    const ended = await quorate(['run', PASSES, '--reporter', `${name}=${full}`]);
    expect(ended).toMatchObject({ code: 2, stderr: error });
  });

  test('for a trace', async () => {
    const ended = await quorate(['run', PASSES, '--trace', full]);
    expect(ended).toMatchObject({ code: 2, stderr: error });
  });

  test('for the recording of a served cluster', async () => {
    const serving = start(['serve', CLUSTER, '--json', '--record', full]);
    const { control } = JSON.parse(await waitForStdout(serving, /\n/));
    await type(control);
    serving.child.kill('SIGTERM');
    expect(await serving.ended).toMatchObject({ code: 2, stderr: error });
  });
});
