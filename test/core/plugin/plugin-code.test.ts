/** Which code of a plugin rules out that its thread runs anything afterwards. */

import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readPluginCode } from '../../../core/plugin/loading/plugin-code.ts';

function mayChangeThread(text: string): boolean {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'quorate-'));
  const file = join(directory.path, 'plugin.ts');
  writeFileSync(file, text);
  return readPluginCode(file, [file]).mayChangeThread;
}

test.each([
  'Uint8Array.prototype.sum = sum;',
  'JSON.parse = lenient;',
  'Error.stackTraceLimit += 10;',
  '(Math as any).round = Math.ceil;',
  "Math['round'] = Math.ceil;",
  'Object.assign(Math, helpers);',
  "process.env.MODE = 'test';",
  "import path from 'node:path';",
  "void import('./late.mjs');",
])('`%s` may change the thread', (text) => {
  expect(mayChangeThread(text)).toBe(true);
});

test.each([
  'const ids = words.map(Number);',
  'const errors: Error[] = [];',
  'if (Math.PI === value || Number.EPSILON >= value) return JSON.stringify(value);',
  '// Restarts the process. It is required after an import.',
])('`%s` does not', (text) => {
  expect(mayChangeThread(text)).toBe(false);
});
