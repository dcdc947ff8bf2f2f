/** A run of Vitest measures each file with its child processes, names a slow one, and stores the times on request. */

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { tempProject } from '../support/temp-project.ts';

const VITEST = resolve('node_modules/vitest/vitest.mjs');
const CPU = resolve('test/support/cpu');
const TIMES = 'test/cpu-times.json';

const CONFIG = `import { CpuTimeReporter } from '${CPU}/reporter.ts';
export default { test: {
  globals: true, isolate: false, maxWorkers: 1,
  setupFiles: ['${CPU}/meter.ts', './pretend.js'],
  reporters: [new CpuTimeReporter(process.env.ACTION)],
} };`;

/** Lets a file use an hour of CPU time at no cost. */
const PRETEND = `globalThis.useAnHour = () => {
  const { user, system } = process.cpuUsage();
  process.cpuUsage = () => ({ user: user + 3.6e9, system });
};`;

const SPIN = 'while (process.cpuUsage().user < 3e5);';

function runVitest(action: 'compare' | 'store', files: Record<string, string>) {
  const { root, read } = tempProject({
    'vitest.config.mjs': CONFIG,
    'pretend.js': PRETEND,
    'test/quick.test.js': "test('passes', () => {});",
    ...files,
  });
  const options = { cwd: root, env: { ACTION: action }, encoding: 'utf8' } as const;
  const { status, stdout } = spawnSync(process.execPath, [VITEST, 'run'], options);
  return { status, stdout, times: JSON.parse(read(TIMES)) };
}

test('a run names the new and the slower files, and still passes', () => {
  const slow = "test('is slow', useAnHour);";
  const times = { 'test/slower.test.js': 1, 'test/known.test.js': 1e9 };
  const run = runVitest('compare', {
    'test/new.test.js': slow,
    'test/slower.test.js': slow,
    'test/known.test.js': slow,
    [TIMES]: JSON.stringify(times),
  });

  expect(run.stdout.match(/test\/\S+ \((new|stored)/g)?.sort()).toEqual([
    'test/new.test.js (new',
    'test/slower.test.js (stored',
  ]);
  expect(run).toMatchObject({ status: 0, times });
});

test('storing counts child processes, drops deleted files, and keeps the time of an incomplete one', () => {
  const { times } = runVitest('store', {
    'test/child.test.js': `import { execFileSync } from 'node:child_process';
      test('spins', () => { execFileSync(process.execPath, ['-e', '${SPIN}']); }, 0);`,
    'test/skips.test.js': "test('passes', () => {}); test.skip('is skipped', () => {});",
    [TIMES]: JSON.stringify({ 'test/deleted.test.js': 5, 'test/skips.test.js': 780 }),
  });

  expect(Object.keys(times)).toEqual(
    ['child', 'quick', 'skips'].map((name) => `test/${name}.test.js`),
  );
  expect(times['test/child.test.js']).toBeGreaterThan(times['test/quick.test.js']);
  expect(times['test/skips.test.js']).toBe(780);
});
