/** The build exports constants as plain properties. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const getterOf = (name: string) => `Object.defineProperty(exports, '${name}', {
  enumerable: true,
  get: function () {
    return ${name};
  }
});`;

test('functions, classes and constants lose their getters, and variables stay live', async () => {
  const plugin = pathToFileURL(resolve('tools/build/plain-exports.mjs')).href;
  const { withPlainExports } = await import(plugin);
  const code = [
    'let count = 0;',
    'var last;',
    'function add() { last = ++count; }',
    'const LIMIT = 3;',
    'var Thing = class {};',
    ...['count', 'last', 'add', 'LIMIT', 'Thing'].map(getterOf),
  ].join('\n');
  const exported = {} as { add(): void };
  new Function('exports', withPlainExports(code))(exported);
  exported.add();
  expect(exported).toMatchObject({ count: 1, last: 1, LIMIT: 3 });
  const properties = Object.entries(Object.getOwnPropertyDescriptors(exported));
  expect(properties.filter(([, { get }]) => get).map(([name]) => name)).toEqual(['count', 'last']);
});

test('the script with the lanes has no getter left, so the bundler still writes them as expected', () => {
  const scripts = globSync('dist/core/shared/*.cjs').map((file) => readFileSync(file, 'utf8'));
  const ofLanes = scripts.find((code) => code.includes('the time of an event is a number'))!;
  expect(ofLanes.includes('Object.defineProperty(exports')).toBe(false);
});
