/** Which code of a plugin rules out that its thread runs anything afterwards. */

import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readPluginCode } from '../../../core/plugin/loading/plugin-code.ts';

function reachesSharedState(text: string): boolean {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'quorate-'));
  const file = join(directory.path, 'plugin.ts');
  writeFileSync(file, text);
  return readPluginCode(file, [file]).reachesSharedState;
}

test.each([
  'Uint8Array.prototype.sum = sum;',
  '[].constructor.of = of;',
  "process.env.MODE = 'test';",
  "import path from 'node:path';",
  "import util from 'util';",
  "import { word } from '#words';",
  "import 'polyfill';",
  "module.exports = require ('./late.mjs');",
  "void import('./late.mjs');",
])('`%s` may reach shared state', (text) => {
  expect(reachesSharedState(text)).toBe(true);
});

test.each([
  "import { definePlugin } from 'quorate/plugin';",
  "export { word } from '../words.ts';",
  'const ids = words.map(Number);',
  'const errors: Error[] = [];',
  'if (Math.PI === value || Number.EPSILON >= value) return JSON.stringify(value);',
  '// Restarts the process. It is required after an import.',
])('`%s` does not', (text) => {
  expect(reachesSharedState(text)).toBe(false);
});
