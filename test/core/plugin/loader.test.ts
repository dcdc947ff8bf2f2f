/** Resolving plugins: packages by their long and short names, from the folder of the cluster file. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { importPlugin, resolveSpecifier } from '../../../core/plugin/loading/loader.ts';
import { STEP_KEYS } from '../../../core/plugin/loading/reserved.ts';
import { VERB_NAMES, verbModifiers } from '../../../core/scenario/verbs/index.ts';

let folder = '';

function write(path: string, text: string): void {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function writePackage(name: string, manifest: object, file: string, text: string): void {
  write(`node_modules/${name}/package.json`, JSON.stringify({ name, ...manifest }));
  write(`node_modules/${name}/${file}`, text);
}

const plugin = (name: string) => `export default { name: '${name}', summary: '${name}' };\n`;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-packages-'));
  const modern = { type: 'module', exports: { '.': { import: './dist/index.js' } } };
  writePackage('quorate-plugin-jobs', modern, 'dist/index.js', plugin('jobs'));
  writePackage('quorate-plugin-old', { main: 'lib' }, 'lib/index.js', plugin('old'));
  writePackage('@me/quorate-plugin-mine', { exports: './mine.ts' }, 'mine.ts', plugin('mine'));
  writePackage('other-name', { type: 'module' }, 'index.js', plugin('other'));
  writePackage('quorate-plugin-empty', { main: 'gone.js' }, 'x.js', '');
  write('deep/down/mine.ts', plugin('mine'));
});
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['jobs', 'jobs'],
  ['quorate-plugin-jobs', 'jobs'],
  ['old', 'old'],
  ['@me/mine', 'mine'],
  ['@me/quorate-plugin-mine', 'mine'],
  ['other-name', 'other'],
])('the plugin `%s` is resolved from a subdirectory', async (specifier, name) => {
  const resolved = resolveSpecifier(specifier, join(folder, 'deep/down'));
  expect((await importPlugin(resolved)).name).toBe(name);
});

test.each([
  ['empty', /has no file that it exports/],
  ['mine', /to load a file, use a path: `\.\/mine\.ts`/],
  ['zokeeper', /did you mean `zookeeper`\?/],
])('resolving the plugin `%s` fails with a specific error', (specifier, detail) => {
  const from = join(folder, 'deep/down');
  const unknown = expect.objectContaining({
    code: 'plugin/unknown',
    detail: expect.stringMatching(detail),
  });
  expect(() => resolveSpecifier(specifier, from)).toThrow(unknown);
});

test('a fault option cannot have the same name as a step key', () => {
  const words = [...VERB_NAMES, ...Object.keys(verbModifiers('fault'))];
  expect([...STEP_KEYS].sort()).toEqual([...new Set(words)].sort());
});
