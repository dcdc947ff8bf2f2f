/** `quorate run` with several real scenarios, on a machine that is said to be idle. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { start } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { IDLE, ONE } from '../support.ts';

const IDLE_MACHINE = `
const fs = require('node:fs');
const { readFileSync } = fs;
fs.readFileSync = (path, ...rest) =>
  String(path).includes('pressure') ? 'some avg10=0 total=0' : readFileSync(path, ...rest);
require('node:os').cpus = () => [{ times: { idle: performance.now() } }];
require('node:module').syncBuiltinESMExports();`;

/**
 * `ask` succeeds only if `answer` runs while it waits, and fails when it is repeated. Neither command shows that they
 * share a file, and nobody reads it.
 */
const MEETING = `
const fs = require('node:fs');
const [answer, isAsking] = [['ans', 'wer'].join(''), process.argv[2] === 'ask'];
if (fs.existsSync(answer)) process.exit(isAsking ? 1 : 0);
if (isAsking) setInterval(() => fs.existsSync(answer) && process.exit(0), 50);
else fs.writeFileSync(answer, 'yes');`;

const UP = { expect: { count: 'up Member', is: 1 } };
const FOR_EVER = { wait: '10m' };
const PATIENTLY = { timeout: 60_000 };

function startRuns(timelines: Record<string, object[]>, ...flags: string[]) {
  const programs = {
    Member: { ...IDLE, env: { DATA: '${{ data }}' } },
    Meet: { command: 'node meet.cjs' },
  };
  const cluster = { plugins: [], programs, hosts: ONE };
  const scenarios = Object.entries(timelines).map(([name, timeline]) => [
    `${name}.yaml`,
    JSON.stringify({ name, cluster, timeline }),
  ]);
  const { root } = tempProject({ ...Object.fromEntries(scenarios), 'meet.cjs': MEETING });
  const scratch = tempProject({ 'idle.cjs': IDLE_MACHINE }).root;

  const environment = { TMPDIR: scratch, NODE_OPTIONS: `--require ${join(scratch, 'idle.cjs')}` };
  const run = start(['run', '--allow-commands', ...flags], environment, root);
  const runDirectories = () =>
    readdirSync(scratch).filter((name) => name.startsWith('quorate-real'));
  return { run, runDirectories };
}

test('a pass that another run has made possible does not count', async () => {
  const { run } = startRuns(
    {
      first: [{ host: 's1', run: 'Meet ask' }],
      second: [{ host: 's1', run: 'Meet answer' }],
    },
    '--no-strict',
  );

  const { code, stdout } = await run.ended;
  expect(stdout).toMatch(/could\s+reach\s+answer\s+too.*FAIL {2}first.*PASS.* second/s);
  expect(code).toBe(1);
});

test('a watch says what it waits for, and Ctrl-C ends all runs and removes their files', async () => {
  const { run, runDirectories } = startRuns({
    first: [{ host: 's1', run: 'touch a' }, UP],
    second: [FOR_EVER],
  });
  await run.heard('first: watching for up to 30 s (`for` sets this time) that `count: up Member');
  await vi.waitFor(() => expect(runDirectories()).toHaveLength(2), PATIENTLY);

  run.child.kill('SIGINT');
  expect((await run.ended).stdout).toMatch(/STOP {2}first.*STOP {2}second/s);
  expect(runDirectories()).toEqual([]);
});
