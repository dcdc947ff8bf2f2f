/** Which scenarios `play` runs with the project's configuration file, and what overrides it. */

import { once } from 'node:events';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import { type PlayOptions, play } from '../../../features/test-api/index.ts';
import { tempProject } from '../../support/temp-project.ts';

/** It checks nothing, which only a scenario that is written inside a test may do. */
const TIMELINE = 'timeline: [{ wait: 1s }]\n';
const SCENARIO = `cluster: { hosts: [m1] }\n${TIMELINE}`;
const CONFIG = 'strict: false\nuptime: 7s\nseed: 5\n';

const APPLIED = { passed: true, uptimeMs: 7_000, seed: 5 };
const IGNORED = { passed: false, uptimeMs: undefined, seed: 1 };

const extra = definePlugin({ name: 'extra', summary: 'Adds nothing' });

test.each<[string, string, PlayOptions<readonly (typeof extra)[]>, object]>([
  ['a file', 's.yaml', {}, APPLIED],
  ['a file with `config: false`', 's.yaml', { config: false }, IGNORED],
  [
    'a file with another configuration',
    's.yaml',
    { config: 'other.yaml' },
    { ...IGNORED, seed: 8 },
  ],
  ['a file with `strict: true`', 's.yaml', { strict: true }, { ...APPLIED, passed: false }],
  [
    'a file with options',
    's.yaml',
    { seed: 2, uptime: '1s' },
    { ...APPLIED, seed: 2, uptimeMs: 1_000 },
  ],
  ['a file with a plugin object', 's.yaml', { plugins: [extra] }, IGNORED],
  ['a file without a cluster', 'bare.yaml', { cluster: { hosts: ['m1'] } }, IGNORED],
  ['text', SCENARIO, {}, { ...IGNORED, passed: true }],
  ['text with `config: true`', SCENARIO, { config: true }, APPLIED],
])('the settings of %s', async (_, source, options, expected) => {
  const { root } = tempProject({
    'quorate.config.yaml': CONFIG,
    'other.yaml': 'seed: 8\n',
    's.yaml': SCENARIO,
    'bare.yaml': TIMELINE,
  });
  const { passed, uptimeMs, seed } = (await play(source, { ...options, folder: root })).result;
  expect({ passed, uptimeMs, seed }).toEqual(expected);
});

test.each(['false', 'FALSE'])('`applyToPlay: %s` gives `play` no settings', async (value) => {
  const config = `${CONFIG}applyToPlay: ${value}\n`;
  const { root } = tempProject({ 'quorate.config.yaml': config, 's.yaml': SCENARIO });
  const { passed, uptimeMs, seed } = (await play('s.yaml', { folder: root })).result;
  expect({ passed, uptimeMs, seed }).toEqual(IGNORED);
});

test('a configuration file with a syntax error is rejected', async () => {
  const { root } = tempProject({ 'quorate.config.yaml': 'seed: [', 's.yaml': SCENARIO });
  await expect(play('s.yaml', { folder: root })).rejects.toThrow('quorate.config.yaml');
});

test("a configuration and a scenario may have YAML's other spellings of a boolean", async () => {
  const { root } = tempProject({
    'quorate.config.yaml': 'applyToPlay: True\nstrict: TRUE\n',
    's.yaml': `cluster: { hosts: [m1], network: { isolated: FALSE } }\n${TIMELINE}`,
  });
  const { result } = await play('s.yaml', { folder: root });
  expect(result.failure?.by).toBe('check/no-checks');
});

test('a misspelt setting is rejected', async () => {
  const { root } = tempProject({
    'quorate.config.yaml': `${CONFIG}uptme: 4s\n`,
    's.yaml': SCENARIO,
  });
  await expect(play('s.yaml', { folder: root })).rejects.toThrow('`uptime`');
});

test.each([
  ['quorate.config.mjs', 'export default'],
  ['quorate.config.cjs', 'module.exports ='],
  ['quorate.config.ts', 'export default'],
])('an edit of %s takes effect in the same process', async (name, start) => {
  const { root, write } = tempProject({ 's.yaml': SCENARIO });
  for (const seed of [3, 4]) {
    write(name, `${start} { seed: ${seed} };`);
    expect((await play('s.yaml', { folder: root })).seed).toBe(seed);
  }
});

test('the configuration is also read in a worker thread, as test runners use them', async () => {
  const { root } = tempProject({ 'quorate.config.yaml': CONFIG, 's.yaml': SCENARIO });
  const code = `const { parentPort, workerData: { url, folder } } = require('node:worker_threads');
    import(url).then(({ play }) => play('s.yaml', { folder })).then((run) => parentPort.postMessage(run.seed));`;
  const url = pathToFileURL(resolve('dist/features/test-api/index.js')).href;
  const worker = new Worker(code, { eval: true, workerData: { url, folder: root } });
  expect(await once(worker, 'message').finally(() => worker.terminate())).toEqual([5]);
});

test('`strictLevel` means `strict`', async () => {
  const { root } = tempProject({ 'quorate.config.yaml': CONFIG, 's.yaml': SCENARIO });
  expect((await play('s.yaml', { folder: root, strictLevel: 1 })).passed).toBe(false);
});
